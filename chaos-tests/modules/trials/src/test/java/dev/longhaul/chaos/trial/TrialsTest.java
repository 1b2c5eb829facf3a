package dev.longhaul.chaos.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.input.Traits;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TrialsTest {
    private static final World TWO_REGIONS = World.load("us-eu-ap").placed("two", List.of("1", "1", "2"));
    private static final Trials LED = new Trials(new Timeouts(1_000_000_000, 2_000_000_000, 100_000_000), TWO_REGIONS,
            false);

    private static List<Target> targets(Trials trials, TrialKind kind) {
        return IntStream.range(0, 4).mapToObj(before -> FaultTrial.target(kind, trials, before)).toList();
    }

    @Test
    void whereNobodyLeadsEachNodeAndEachRegionIsHitInTurn() {
        Trials equal = LED.of(new Traits(Traits.Nodes.PRODUCT, false, false, false, false, true, false, true, 0,
                Traits.Processes.UNKNOWN));

        assertEquals(List.of(Target.node(0), Target.node(1), Target.node(2), Target.node(0)),
                targets(equal, TrialKind.KILL));
        assertEquals(List.of(Target.node(0), Target.node(2), Target.node(0), Target.node(2)),
                targets(equal, TrialKind.REGION_LOSS));
        assertEquals(Clients.WORKING, equal.clients(), "nobody else tells when it serves");
    }

    @Test
    void aKillIsExpectedToTakeItsCapWhereTheOthersAreTooFarApartToWrite() {
        Timeouts timeouts = new Timeouts(150_000_000, 300_000_000, 75_000_000);
        Trials far = new Trials(timeouts, World.load("us-eu-ap"), true);
        Trials near = new Trials(timeouts, World.load("three-az"), true);
        assertTrue(LeaderFault.KILL.estimate(far) > far.cap(TrialKind.KILL));
        assertTrue(LeaderFault.KILL.estimate(near) < near.cap(TrialKind.KILL) / 2);
    }

    @Test
    void theLeaderOfAProductStaysCutOffUntilEachOtherRegionHasWritten() {
        World world = World.load("us-eu-ap");
        Trials product = new Trials(LED.timeouts(), world, true)
                .of(new Traits(Traits.Nodes.PRODUCT, true, false, false, false, true, false, false, 0,
                        Traits.Processes.UNKNOWN));
        List<RunLine> lines = new ArrayList<>();
        try (Backend backend = BackendFactory.open("simulated", ImageNames.DEFAULTS);
                Cluster cluster = Cluster.open(backend, world, new NodeOptions(LED.timeouts(), "all"), new Streams(1),
                        lines::add)) {
            for (int trial = 0; trial < 10; trial++) {
                TrialResult result = product.fault(TrialKind.CUT_OFF, "t" + trial).run(cluster, new Streams(trial));
                Set<String> waiting = new HashSet<>(world.clients());
                waiting.remove(world.nodes().get(result.leader()));
                for (RunLine line : lines) {
                    if (line instanceof Operation done && done.writes() && done.outcome() == Operation.Outcome.OK
                            && done.t() >= result.phases().from() && done.end() <= result.phases().to()) {
                        waiting.remove(done.client());
                    }
                }
                assertEquals(Set.of(), waiting, "trial " + trial);
            }
        }
    }

    @Test
    void elseItIsTheLeader() {
        assertEquals(List.of(Target.LEADER), targets(LED, TrialKind.KILL).stream().distinct().toList());
        assertEquals(Clients.RESTING, LED.clients());
    }
}
