package dev.longhaul.chaos.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.client.Answer.Kind;
import dev.longhaul.chaos.client.LoadSite.ClientSite;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Operation.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A client that stays with the node nearest to it, which is node 1; node 0 leads. */
class NearestAimTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000_000_000;
    private static final Answer DONE = new Answer(Kind.DONE, 1, 0, 7, "");

    private final VirtualNodes nodes = new VirtualNodes();
    private final List<Operation> history = new ArrayList<>();
    private boolean local;
    private boolean leaderless;

    private ClientGroup start(long stay) {
        ClientSite client = new ClientSite("here", List.of(90 * MILLI, MILLI, 50 * MILLI));
        LoadSite site = new LoadSite("c1", List.of(client), nodes::now, () -> "t1", () -> 0, line -> {
            if (line instanceof Operation operation) {
                history.add(operation);
            }
        }, OptionalLong.of(stay), false, local, leaderless);
        ClientGroup group = new ClientGroup("c1-l1", site, new Workload(20, local ? 0.5 : 1, 0, 2, 0, 5 * SECOND, "k"),
                SplittableRandom::new, nodes);
        group.start();
        return group;
    }

    private Set<Integer> asked(long from, long to) {
        return history.stream().filter(op -> op.t() >= from && op.t() < to).map(Operation::node)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void theNearestNodeIsAskedWhoeverLeads() {
        nodes.behaviour = (node, call) -> DONE;
        start(60 * SECOND);
        nodes.runTo(2 * SECOND);
        assertEquals(40, history.size());
        assertEquals(Set.of(1), asked(0, 2 * SECOND));
    }

    @Test
    void theNextOneStandsInWhileTheNearestKnowsNoLeader() {
        nodes.behaviour = (node, call) -> node == 1 && nodes.now() > SECOND && nodes.now() < 3 * SECOND
                ? new Answer(call instanceof Call.Status ? Kind.DONE : Kind.NOT_LEADER, 1, Belief.NOBODY, 0, "")
                : DONE;
        start(60 * SECOND);
        nodes.runTo(5 * SECOND);
        assertEquals(Set.of(1), asked(0, SECOND - 50 * MILLI));
        assertEquals(Set.of(2), asked(SECOND + 50 * MILLI, 3 * SECOND - 50 * MILLI));
        assertEquals(Set.of(1), asked(3 * SECOND + 300 * MILLI, 5 * SECOND));
        assertTrue(history.stream().allMatch(op -> op.outcome() == Outcome.OK), history::toString);
    }

    /** As at an installation, whose nodes call each other by addresses of their own network. */
    @Test
    void aClientReturnsToItsNodeWhoeverThatNamesAsLeader() {
        nodes.behaviour = (node, call) -> failsForAWhile(node)
                ? new Answer(Kind.UNKNOWN, 0, Belief.NOBODY, 0, "")
                : new Answer(Kind.DONE, 1, Belief.SOMEBODY, 7, "");
        start(60 * SECOND);
        nodes.runTo(4 * SECOND);
        assertEquals(Set.of(2), asked(SECOND + 100 * MILLI, 2 * SECOND - 100 * MILLI));
        assertEquals(Set.of(1), asked(2 * SECOND + 300 * MILLI, 4 * SECOND));
    }

    @Test
    void aClientReturnsToANodeThatAnswersAndNeverNamesALeader() {
        nodes.behaviour = (node, call) -> new Answer(failsForAWhile(node) ? Kind.UNKNOWN : Kind.DONE, 0,
                Belief.NOBODY, 0, "");
        start(60 * SECOND);
        nodes.runTo(6 * SECOND);
        assertEquals(Set.of(1), asked(5 * SECOND, 6 * SECOND));
    }

    /** Nobody could ever be named. */
    @Test
    void whereNobodyLeadsAClientReturnsToItsNodeAtTheFirstAnswer() {
        leaderless = true;
        nodes.behaviour = (node, call) -> new Answer(failsForAWhile(node) ? Kind.UNKNOWN : Kind.DONE, 0,
                Belief.NOBODY, 0, "");
        start(60 * SECOND);
        nodes.runTo(4 * SECOND);
        assertEquals(Set.of(2), asked(SECOND + 100 * MILLI, 2 * SECOND - 100 * MILLI));
        assertEquals(Set.of(1), asked(2 * SECOND + 300 * MILLI, 4 * SECOND));
    }

    private boolean failsForAWhile(int node) {
        return node == 1 && nodes.now() > SECOND && nodes.now() < 2 * SECOND;
    }

    @Test
    void readsOfWhichNothingIsPromisedAreToldAsSuch() {
        local = true;
        nodes.behaviour = (node, call) -> DONE;
        ClientGroup clients = start(60 * SECOND);
        nodes.runTo(2 * SECOND);
        assertEquals(Set.of("put", "stale_get"), history.stream().map(Operation::op).collect(Collectors.toSet()));

        history.clear();
        clients.readBack(() -> {});
        nodes.runTo(2 * SECOND + 10 * MILLI);
        assertEquals(Set.of("get"), history.stream().filter(op -> !op.writes()).map(Operation::op)
                .collect(Collectors.toSet()), "what was acknowledged is there");
    }

    /** Writes wait for a leader, and nobody needs one for such reads. */
    @Test
    void readsOfWhichNothingIsPromisedGoOnWithoutALeader() {
        local = true;
        nodes.behaviour = (node, call) -> nodes.now() < SECOND || nodes.now() > 3 * SECOND
                ? DONE
                : new Answer(call instanceof Call.Put ? Kind.NOT_LEADER : Kind.DONE, 0, Belief.NOBODY, 0, "");
        start(60 * SECOND);
        nodes.runTo(6 * SECOND);
        List<Operation> unled = history.stream().filter(op -> op.t() > SECOND && op.t() < 3 * SECOND - 100 * MILLI)
                .toList();
        assertTrue(unled.stream().filter(Operation::writes).allMatch(op -> op.end() > 3 * SECOND), unled::toString);
        assertTrue(unled.stream().anyMatch(op -> !op.writes()));
        assertTrue(unled.stream().filter(op -> !op.writes())
                .allMatch(op -> op.node() == 1 && op.end() < op.t() + 20 * MILLI), unled::toString);
    }

    /** As an application that has given up on a request has a library that still waits for it. */
    @Test
    void requestsOutliveTheirOperations() {
        nodes.behaviour = (node, call) -> node == 1 && nodes.now() < SECOND ? null : DONE;
        start(8 * SECOND);
        nodes.runTo(7 * SECOND);
        assertEquals(Set.of(Outcome.UNKNOWN), history.stream().filter(op -> op.t() < SECOND - 50 * MILLI)
                .map(Operation::outcome).collect(Collectors.toSet()));
        assertEquals(Set.of(1), asked(0, 7 * SECOND));
        nodes.runTo(10 * SECOND);
        assertTrue(asked(8 * SECOND + 100 * MILLI, 9 * SECOND).contains(2), history::toString);
    }

    /** An election that outlasts the timeout must not strand clients at a node that they cannot reach. */
    @Test
    void aClientLeavesAtItsTimeoutAndReturnsOnceTheStatusIsGood() {
        nodes.behaviour = (node, call) -> {
            if (node == 1 && nodes.now() > 9 * SECOND) {
                return new Answer(Kind.DONE, 1, Belief.NOBODY, 7, "");
            }
            return call instanceof Call.Status ? new Answer(Kind.NOT_LEADER, 1, Belief.NOBODY, 0, "") : null;
        };
        start(LoadSite.WHILE_HEALTHY);
        nodes.runTo(20 * SECOND);

        assertEquals(Set.of(1), asked(0, 5 * SECOND));
        assertEquals(Set.of(2), asked(5100 * MILLI, 9 * SECOND));
        assertEquals(Set.of(1), asked(9200 * MILLI, 15 * SECOND));
    }
}
