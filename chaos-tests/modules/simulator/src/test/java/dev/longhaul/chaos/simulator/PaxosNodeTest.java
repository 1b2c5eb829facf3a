package dev.longhaul.chaos.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Answer.Kind;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.simulator.invariant.PaxosInvariants;
import dev.longhaul.paxos.Options;
import dev.longhaul.paxos.Options.OnConflict;
import dev.longhaul.raft.Event;
import dev.longhaul.regions.LinkId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three nodes as far apart as Virginia, Dublin and Singapore are, with a client that is at no distance from any. */
class PaxosNodeTest {
    private static final long MILLI = 1_000_000;
    private static final long SYNC = 2 * MILLI;
    /** Round trips, ms: 0 to 1, 0 to 2, 1 to 2. */
    private static final long[] APART = {70, 150, 202};

    private final Simulation simulation = new Simulation(Setup.ofPaxos(3, 1,
            new Options(OnConflict.HAND_ON, 200 * MILLI), DiskModel.steady(SYNC), LinkMode.STREAM, 0),
            purpose -> new Streams(1).named(purpose).generator(), new Observer() {
                @Override
                public void event(int node, Event event) {
                }

                @Override
                public void up(int node) {
                }
            });

    @BeforeEach
    void start() {
        for (int a = 0; a < 3; a++) {
            for (int b = a + 1; b < 3; b++) {
                simulation.delay(LinkId.nodes(a, b), APART[a + b - 1] * MILLI / 2, 0);
                simulation.delay(LinkId.nodes(b, a), APART[a + b - 1] * MILLI / 2, 0);
            }
        }
        simulation.checkPaxos(PaxosInvariants.all());
        simulation.hosts().forEach(Host::start);
        run(5000);
        assertTrue(simulation.hosts().stream().allMatch(Host::takesPart));
    }

    private void run(long millis) {
        simulation.runUntil(simulation.now() + millis * MILLI);
    }

    /** What became of a call, and how long it took, ms. */
    private record Told(Answer answer, long millis) {}

    private Told ask(int node, Call call) {
        long asked = simulation.now();
        List<Told> told = new ArrayList<>();
        simulation.client(0).ask(node, call, null, answer -> {
            told.add(new Told(answer, (simulation.now() - asked) / MILLI));
            simulation.stir();
        }, () -> {});
        simulation.runUntil(asked + 5000 * MILLI, () -> !told.isEmpty());
        return told.get(0);
    }

    private static Call put(String value) {
        return new Call.Put("k", value, 3000 * MILLI);
    }

    private static Call get() {
        return new Call.Get("k", false, 3000 * MILLI);
    }

    private static void assertBetween(long least, long most, long millis) {
        assertTrue(millis >= least && millis <= most, millis + " ms are not between " + least + " and " + most);
    }

    @Test
    void clientsGetTheResultsOfTheNodesStateMachine() {
        assertEquals(new Answer(Kind.ABSENT, 0, -1, 0, ""), ask(0, new Call.Delete("k", MILLI)).answer());
        assertEquals(new Answer(Kind.DONE, 0, -1, 1, "3"), ask(0, new Call.Add("k", "3", MILLI)).answer());
        assertEquals(new Answer(Kind.DONE, 0, -1, 2, ""), ask(0, new Call.Append("k", "x", MILLI)).answer());
        Answer conflict = new Answer(Kind.CONFLICT, 0, -1, 2, "");
        assertEquals(conflict, ask(0, new Call.Add("k", "1", MILLI)).answer());
        assertEquals(conflict, ask(0, new Call.PutIf("k", 1, "y", MILLI)).answer());
        assertEquals(conflict, ask(0, new Call.Append("k", "x".repeat(1 << 20), MILLI)).answer());
        assertEquals(Kind.REFUSED, ask(0, new Call.Put("k".repeat(513), "y", MILLI)).answer().kind());
        assertEquals(new Answer(Kind.DONE, 0, -1, 2, "3x"), ask(1, get()).answer());
    }

    @Test
    void whoWroteLastNeedsOneRoundTripToTheNearestAndItsOwnSyncAndThatOfTheOther() {
        assertEquals(Kind.DONE, ask(0, put("a")).answer().kind());
        Told again = ask(0, put("b"));
        assertEquals(2, again.answer().version());
        assertBetween(70, 76, again.millis());
        Told read = ask(1, get());
        assertEquals("b", read.answer().body());
        assertBetween(70, 76, read.millis());
    }

    @Test
    void aWriteFromElsewhereIsHandedOnToWhoWroteLast() {
        ask(0, put("a"));
        run(1000);
        assertBetween(150 + 70, 150 + 70 + 12, ask(2, put("b")).millis());
        assertBetween(70, 76, ask(0, put("c")).millis());
    }

    @Test
    void operationsDoAndAnswerWhatTheRealNodeDoes() {
        assertEquals(Kind.ABSENT, ask(0, get()).answer().kind());
        assertEquals(new Answer(Kind.CONFLICT, 0, -1, 0, ""), ask(0, new Call.PutIf("k", 3, "x", MILLI)).answer());
        assertEquals(new Answer(Kind.DONE, 0, -1, 1, "5"), ask(0, new Call.Add("k", "5", MILLI)).answer());
        assertEquals(new Answer(Kind.DONE, 0, -1, 2, ""), ask(0, new Call.Append("k", "1", MILLI)).answer());
        assertEquals(new Answer(Kind.DONE, 0, -1, 2, "51"), ask(1, get()).answer());
        assertEquals(new Answer(Kind.DONE, 0, -1, 3, ""), ask(0, new Call.Delete("k", MILLI)).answer());
        assertEquals(Kind.ABSENT, ask(0, new Call.Delete("k", MILLI)).answer().kind());
        assertEquals(4, ask(0, put("new")).answer().version(), "versions go on over a deletion");
    }

    @Test
    void nothingLeavesBeforeItIsDurable() {
        ask(0, put("a"));
        run(1000);
        simulation.hosts().get(0).diskStalls(true);
        long sent = simulation.messages(0, 1);
        simulation.client(0).ask(0, put("b"), null, answer -> {}, () -> {});
        run(3000);
        assertEquals(sent, simulation.messages(0, 1));
        simulation.hosts().get(0).diskStalls(false);
        run(1000);
        assertTrue(simulation.messages(0, 1) > sent);
        assertEquals("b", ask(1, get()).answer().body());
    }

    @Test
    void whatWasAcknowledgedSurvivesAPowerCutOfAll() {
        ask(1, put("a"));
        simulation.hosts().forEach(Host::powerCut);
        assertFalse(simulation.hosts().get(0).isUp());
        simulation.hosts().forEach(Host::start);
        run(1000);
        assertEquals("a", ask(2, get()).answer().body());
    }

    @Test
    void theOthersServeWhileOneIsGone() {
        ask(0, put("a"));
        simulation.hosts().get(0).kill();
        assertEquals(Kind.DONE, ask(1, put("b")).answer().kind());
        assertEquals("b", ask(2, get()).answer().body());
        simulation.hosts().get(0).start();
        run(1000);
        assertEquals("b", ask(0, get()).answer().body());
    }
}
