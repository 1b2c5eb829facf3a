package dev.longhaul.chaos.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.Altered;
import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.Traits;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Trials on clusters whose faults are late, wait for their moment, or do not heal. */
class AlteredTrialTest {
    private static final long MILLI = 1_000_000;
    private static final Timeouts TIMEOUTS = new Timeouts(800 * MILLI, 1200 * MILLI, 200 * MILLI);
    private static final World WORLD = World.load("us-eu-ap");
    private static final Trials TRIALS = new Trials(TIMEOUTS, WORLD, true);
    private static final Altered AS_IT_IS = new Altered() {
    };

    private static <T> T with(Altered altered, BiFunction<Cluster, Integer, T> use) {
        try (Backend backend = BackendFactory.open("simulated", ImageNames.DEFAULTS);
                Cluster cluster = altered.of(Cluster.open(backend, WORLD, new NodeOptions(TIMEOUTS, "all"),
                        new Streams(1), line -> {}))) {
            assertTrue(cluster.await(60_000 * MILLI, view -> view.recognisedLeader().isPresent()));
            return use.apply(cluster, cluster.view().leader());
        }
    }

    private static TrialResult cutOff(long smear) {
        return with(new Altered() {
            @Override
            public Effect apply(Cluster cluster, Fault fault) {
                return Altered.late(cluster, fault, smear);
            }
        }, (cluster, leader) -> TRIALS.fault(TrialKind.CUT_OFF, "t1").run(cluster, new Streams(9)));
    }

    @Test
    void aFaultThatTookLongToBeInEffectKeepsItsTimeToLeaderWhereThatErrorIsSmallBesideIt() {
        TrialResult near = cutOff(100 * MILLI);
        assertTrue(!near.late(TIMEOUTS) && near.valid(),
                "more than a tenth of the timeout, and less than one of the time");
        TrialResult late = cutOff(2_000 * MILLI);
        assertTrue(late.late(TIMEOUTS) && late.valid());
        assertEquals("", late.reason());
        assertEquals(Outcome.OK, late.outcome());
    }

    /** Where what people do is about regions, one node less of them would call for nothing. */
    @Test
    void theLeaderOfSomeSystemsIsCutOffWithItsWholeRegion() {
        World world = WORLD.placed("pairs", List.of("1", "1", "2", "2", "3", "3"));
        try (Backend backend = BackendFactory.open("simulated", ImageNames.DEFAULTS);
                Cluster cluster = Cluster.open(backend, world, new NodeOptions(TIMEOUTS, "all"), new Streams(1),
                        line -> {})) {
            TrialResult result = new Trials(TIMEOUTS, world, true)
                    .of(new Traits(Traits.Nodes.PRODUCT, true, false, false, true, true, false, false, 0,
                            Traits.Processes.UNKNOWN))
                    .fault(TrialKind.CUT_OFF, "t1").run(cluster, new Streams(9));

            String region = world.nodes().get(result.leader());
            Effect cut = result.effects().get(0);
            assertEquals("region " + region, cut.fault().target().text());
            assertEquals(2, cut.nodes().size());
            assertTrue(cut.nodes().stream().allMatch(node -> world.nodes().get(node).equals(region)), cut::toString);
            assertEquals(Outcome.OK, result.outcome(), result::reason);
        }
    }

    @Test
    void whoLedIsAskedWhenTheFaultBeginsThoughThatWasLongAfterItWasAskedFor() {
        List<Integer> first = new ArrayList<>();
        TrialResult result = with(new Altered() {
            @Override
            public Effect apply(Cluster cluster, Fault fault) {
                first.add(cluster.view().leader());
                long term = cluster.view().recognisedTerm();
                Effect meanwhile = cluster.apply(new Fault.CutOff(Target.LEADER));
                cluster.await(cluster.now() + 60_000 * MILLI, view -> view.recognisedTerm() > term);
                cluster.heal(meanwhile);
                cluster.await(cluster.now() + 60_000 * MILLI, view -> view.allFollow());
                return cluster.apply(fault);
            }
        }, (cluster, leader) -> TRIALS.fault(TrialKind.KILL, "t1").run(cluster, new Streams(9)));
        assertEquals(Outcome.OK, result.outcome(), result::reason);
        assertNotEquals(first.get(0), result.leader());
        assertEquals(result.effects().get(0).nodes(), List.of(result.leader()));
        assertTrue(result.phases().to() - result.phases().from() > TIMEOUTS.min() / 2,
                "it waited for the leader after that one: " + result.phases());
    }

    /** A leadership that nobody can hand over. */
    private static class ByCuts implements Altered {
        @Override
        public boolean handOver(Cluster cluster, int node) {
            return false;
        }
    }

    private static TrialResult writes(Altered altered, long until) {
        return with(altered,
                (cluster, leader) -> new WritesTrial(TRIALS, "t1", (leader + 1) % 3, until).run(cluster,
                        new Streams(9)));
    }

    @Test
    void theCutsThatPlaceTheLeaderForWritesAreKeptAndHealedBeforeItsWindow() {
        TrialResult result = null;
        for (int node = 1; node < 3 && (result == null || result.phases().from() == 0); node++) {
            int other = node;
            result = with(new ByCuts(), (cluster, leader) -> TRIALS.writes((leader + other) % 3, "t1").run(cluster,
                    new Streams(9)));
        }
        assertTrue(result.valid() && result.phases().from() > 0, result.reason());
        assertTrue(!result.effects().isEmpty());
        for (Effect cut : result.effects()) {
            assertEquals(FaultKind.CUT_OFF, cut.fault().kind());
            assertTrue(cut.healed() > 0 && cut.healed() < result.phases().from(), cut.toString());
        }
    }

    @Test
    void aCutThatDoesNotHealEndsTheTrialAsNotHealed() {
        TrialResult result = writes(new ByCuts() {
            @Override
            public Effect heal(Cluster cluster, Effect effect) {
                return effect.healed(cluster.now(), 0, "a link stays silent");
            }
        }, Long.MAX_VALUE);
        assertEquals(Outcome.NOT_HEALED, result.outcome());
        assertEquals(0, result.phases().from());
    }

    @ParameterizedTest
    @CsvSource({"KILL, a node did not recover in time", "POWER_CUT, a node did not recover in time",
            "CUT_OFF, a link was not restored"})
    void whatDidNotHealIsToldByWhatTheFaultHit(TrialKind kind, String reason) {
        TrialResult result = with(new Altered() {
            @Override
            public Effect heal(Cluster cluster, Effect effect) {
                cluster.heal(effect);
                return effect;
            }
        }, (cluster, leader) -> TRIALS.fault(kind, "t1").run(cluster, new Streams(9)));
        assertEquals(Outcome.NOT_HEALED, result.outcome());
        assertEquals(reason, result.reason());
    }

    @Test
    void aCutThatTakesNoEffectMakesTheTrialInvalid() {
        TrialResult result = writes(new ByCuts() {
            @Override
            public Effect apply(Cluster cluster, Fault fault) {
                return Effect.none(fault, List.of(), cluster.now(), Reason.own("no link obeys"));
            }
        }, Long.MAX_VALUE);
        assertTrue(!result.valid() && result.reason().contains("no link obeys"), result.reason());
    }

    @Test
    void aLeaderThatCannotBePlacedInItsTimeLeavesTheWindowUnmeasuredAndTheTrialValid() {
        TrialResult result = writes(AS_IT_IS, 0);
        assertTrue(result.valid());
        assertEquals(0, result.phases().from());
        assertTrue(result.reason().startsWith("not measured: node "), result.reason());
        assertEquals(List.of(), result.effects());
    }
}
