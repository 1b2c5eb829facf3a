package dev.longhaul.chaos.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.fault.Target;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TrialsTest {
    private static final World TWO_REGIONS = World.load("us-eu-ap").placed("two", List.of("1", "1", "2"));
    private static final Trials LED = new Trials(new Timeouts(1_000_000_000, 2_000_000_000, 100_000_000), TWO_REGIONS,
            false);

    private static List<Target> targets(Trials trials, TrialKind kind) {
        return IntStream.range(0, 4).mapToObj(before -> trials.target(kind, before)).toList();
    }

    @Test
    void whereNobodyLeadsEachNodeAndEachRegionIsHitInTurn() {
        Trials equal = LED.of(new Traits(false, false, false, false, true, false, true));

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
        assertTrue(far.estimate(TrialKind.KILL) > far.cap(TrialKind.KILL));
        assertTrue(near.estimate(TrialKind.KILL) < near.cap(TrialKind.KILL) / 2);
    }

    @Test
    void elseItIsTheLeader() {
        assertEquals(List.of(Target.LEADER), targets(LED, TrialKind.KILL).stream().distinct().toList());
        assertEquals(Clients.RESTING, LED.clients());
    }
}
