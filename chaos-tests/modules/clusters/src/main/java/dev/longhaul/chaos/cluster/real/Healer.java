package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.ClusterView.NodeView;
import dev.longhaul.chaos.cluster.Journal;
import dev.longhaul.chaos.cluster.NodeRest;
import dev.longhaul.chaos.cluster.aim.BentNode;
import dev.longhaul.chaos.fault.DiskTrouble;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.links.LinkException;
import dev.longhaul.regions.LinkId;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunEvent.Resumed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Undoes faults and verifies that by probe. Used by the trial's thread alone. */
final class Healer {
    /** Some products wait half a minute after a start until their timing is the usual one. */
    private static final long UP_WITHIN = 90_000_000_000L;
    private static final long PROBE_PATIENCE = 3_000_000_000L;
    private static final int PROBE_TRIES = 3;

    private final String cluster;
    private final long origin;
    private final Journal journal;
    private final List<ClusterNode> nodes;
    private final EmulatedLinks links;
    private final Optional<NodeRest> rest;
    private final Injector injector;
    private final LinkFaults linkFaults;
    private final NodeFaults nodeFaults;
    private final Predicate<Effect> attended;
    private boolean defersSteady;

    /** @param attended whether people have something to do after the end of a fault */
    Healer(String cluster, long origin, Journal journal, List<ClusterNode> nodes, EmulatedLinks links,
            Optional<NodeRest> rest,
            Injector injector, LinkFaults linkFaults, NodeFaults nodeFaults, Predicate<Effect> attended) {
        this.cluster = cluster;
        this.origin = origin;
        this.journal = journal;
        this.nodes = nodes;
        this.links = links;
        this.rest = rest;
        this.injector = injector;
        this.linkFaults = linkFaults;
        this.nodeFaults = nodeFaults;
        this.attended = attended;
    }

    private long now() {
        return System.nanoTime() - origin;
    }

    void deferSteady() {
        defersSteady = true;
    }

    /** Ends {@link #deferSteady}, and returns whether every node is up and has its normal timeouts in time. */
    boolean awaitSteady() {
        defersSteady = false;
        long deadline = now() + UP_WITHIN;
        return nodes.stream().allMatch(node -> node.awaitSettled(deadline)) && journal.view().allUp();
    }

    /** After the manual steps that follow a heal, waits for the nodes that {@link #heal} did not wait for. */
    void stepsEnded(Effect effect, long deadline) {
        if (!defersSteady || attended.test(effect)) {
            effect.nodes().forEach(node -> nodes.get(node).awaitSettled(deadline));
        }
    }

    Effect heal(Effect effect) {
        if (!effect.tookEffect() || effect.healed() != 0) {
            return effect;
        }
        Fault fault = effect.fault();
        if (fault instanceof Fault.Pause) {
            return goOn(effect);
        }
        if (BentNode.bends(fault)) {
            return nodeFaults.productDisks.map(disks -> restartCrashed(disks.end(effect)))
                    .orElseGet(() -> straighten(effect));
        }
        if (!linkFaults.has(effect)) {
            return startAgain(effect, now());
        }
        Effect connected = reconnect(effect);
        return fault instanceof Fault.RegionLoss && connected.healed() != 0
                ? startAgain(effect, connected.healBegun())
                : connected;
    }

    /** A product may exit on any disk fault. A node that another fault has killed stays down. */
    private Effect restartCrashed(Effect ended) {
        List<Integer> crashed = ended.nodes().stream().filter(id -> nodes.get(id).exitedByItself()).toList();
        if (crashed.isEmpty()) {
            return ended;
        }
        long up = startAgain(Effect.none(ended.fault(), crashed, 0, Reason.NONE), now()).healed();
        return ended.healed(ended.healBegun(), up, up > 0 ? "restarted after an exit" : "the restart failed");
    }

    /** Those whose disk was full may have ended of it: there is room again. */
    private Effect straighten(Effect effect) {
        long begun = now();
        NodeFaults.Ended ended = nodeFaults.end(effect);
        boolean full = effect.fault() instanceof Fault.Disk disk && disk.trouble() instanceof DiskTrouble.Full;
        Effect healed = effect.healed(begun, ended.all() ? now() : 0, ended.how());
        if (!ended.all() || !full || effect.nodes().stream().allMatch(id -> nodes.get(id).life().isPresent())) {
            return healed;
        }
        String how = effect.nodes().stream().map(id -> nodes.get(id).printed(NodeFaults.NO_SPACE))
                .filter(line -> !line.isEmpty()).collect(Collectors.joining(", "));
        return startAgain(effect.healed(begun, 0, how), begun);
    }

    /** Whom people attend to next need not be steady: what they do may have to come before that. */
    private Effect startAgain(Effect effect, long begun) {
        List<Integer> wanted = effect.nodes().stream().filter(id -> !nodes.get(id).isHeld()).toList();
        if (wanted.isEmpty() && !effect.nodes().isEmpty()) {
            return effect.healed(begun, now(), "an operator step starts the nodes");
        }
        for (int id : wanted) {
            if (nodes.get(id).life().isEmpty()) {
                injector.lifeOver(id);
            }
            nodes.get(id).start();
        }
        // Waiting for a node that has exited would delay the rest of a schedule, and so prolong its other faults.
        boolean up = journal.await(begun + UP_WITHIN,
                view -> wanted.stream().allMatch(id -> view.node(id).up() || nodes.get(id).crashed()))
                && (defersSteady || attended.test(effect)
                        || wanted.stream().allMatch(id -> nodes.get(id).awaitSettled(begun + UP_WITHIN)));
        if (wanted.stream().anyMatch(id -> nodes.get(id).crashed())) {
            return effect.healed(begun, 0, "a node exited after its restart");
        }
        return effect.healed(begun, up ? now() : 0,
                up ? "the nodes respond again" : "a node did not respond in time after its restart");
    }

    /** A process that another fault has ended meanwhile stands still no more: whoever ended it starts it again. */
    private Effect goOn(Effect effect) {
        long begun = now();
        List<String> how = new ArrayList<>();
        boolean all = true;
        for (int id : effect.nodes()) {
            Optional<Life> life = nodes.get(id).life();
            if (injector.pausedStill(id, effect)) {
                how.add("another pause is still active");
                continue;
            }
            if (life.isPresent() && journal.view().node(id).paused()) {
                life.get().body().resume();
                journal.publish(new Resumed(now(), cluster, journal.trial(), id));
                // anybody else's node would take that for a client's request
                if (rest.isPresent()) {
                    nodeFaults.goesOn(id);
                }
            }
            if (life.isEmpty()) {
                how.add("the paused process has exited");
                continue;
            }
            boolean answers = nodeFaults.stalls(id)
                    ? nodeFaults.answers(id)
                    : nodes.get(id).answers(Duration.ofNanos(PROBE_PATIENCE));
            all &= answers;
            how.add(answers ? "the node resumed and responds" : "the node does not respond");
        }
        return effect.healed(begun, all ? now() : 0, String.join(", ", how));
    }

    private Effect reconnect(Effect effect) {
        long begun = now();
        try {
            LinkFaults.Ended ended = linkFaults.end(effect);
            return probed(effect, begun, ended.links(), ended.how());
        } catch (LinkException e) {
            return effect.healed(begun, 0, e.getMessage());
        }
    }

    private Effect probed(Effect effect, long begun, Collection<LinkId> healed, String how) {
        if (rest.isEmpty()) {
            return effect.healed(begun, now(), how);
        }
        Set<Set<Integer>> silent = pairs(healed);
        for (int tries = 0; tries < PROBE_TRIES && !silent.isEmpty(); tries++) {
            silent = stillSilent(silent);
        }
        // On packet links, a connection in TCP backoff stays silent although its link is up.
        return effect.healed(begun, silent.isEmpty() || links.dropsPackets() ? now() : 0,
                silent.isEmpty()
                        ? how + ", every node pair answers the probe"
                        : "node pairs " + silent
                                + " do not answer the probe");
    }

    /** Pairs of running nodes that these links join and no cut holds. */
    private Set<Set<Integer>> pairs(Collection<LinkId> healed) {
        Set<Set<Integer>> pairs = new LinkedHashSet<>();
        for (LinkId link : healed) {
            if (link.betweenNodes() && runs(link.from().index()) && runs(link.to().index())
                    && !links.isPartitioned(link.from().index(), link.to().index())) {
                pairs.add(new java.util.TreeSet<>(List.of(link.from().index(), link.to().index())));
            }
        }
        return pairs;
    }

    private boolean runs(int id) {
        NodeView node = journal.view().node(id);
        return node.up() && !node.paused();
    }

    private Set<Set<Integer>> stillSilent(Set<Set<Integer>> pairs) {
        List<Set<Integer>> order = List.copyOf(pairs);
        List<CompletableFuture<Long>> answers = order.stream().map(this::probe).toList();
        Set<Set<Integer>> silent = new LinkedHashSet<>();
        for (int i = 0; i < order.size(); i++) {
            if (answers.get(i).join() < 0) {
                silent.add(order.get(i));
            }
        }
        return silent;
    }

    private CompletableFuture<Long> probe(Set<Integer> pair) {
        List<Integer> ends = List.copyOf(pair);
        return rest.orElseThrow().probe(nodes.get(ends.get(0)).rest(), ends.get(1), new NodeRest.Echoes(1, 1, 1),
                PROBE_PATIENCE);
    }
}
