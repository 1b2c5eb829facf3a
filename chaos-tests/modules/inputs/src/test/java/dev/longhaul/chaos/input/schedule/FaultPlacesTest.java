package dev.longhaul.chaos.input.schedule;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.longhaul.chaos.cluster.aim.BentNode;
import dev.longhaul.chaos.cluster.aim.LinkMoves;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.Timeouts;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Who adds a fault is told of each place that was forgotten. */
class FaultPlacesTest {
    private static final World WORLD = World.load("three-az");
    private static final Timeouts TIMEOUTS = new Timeouts(400_000_000, 800_000_000, 100_000_000);

    private static void assertNoneMissing(String place, Stream<? extends Enum<?>> all,
            Stream<? extends Enum<?>> there) {
        Set<String> missing = all.map(Enum::name).collect(Collectors.toCollection(TreeSet::new));
        there.map(Enum::name).forEach(missing::remove);
        assertEquals(Set.of(), missing, "missing in " + place);
    }

    @Test
    void whatItDoesAndHowItIsSpelled() {
        assertNoneMissing("FaultNature, which says what a fault does", Stream.of(FaultKind.values()),
                Stream.of(FaultNature.values()));
        assertNoneMissing("FaultKind", Stream.of(FaultNature.values()).filter(nature -> nature != FaultNature.OTHER),
                Stream.of(FaultKind.values()));
        assertNoneMissing("FaultForm.all(), by which schedules spell faults",
                Stream.of(FaultKind.values()).filter(kind -> kind != FaultKind.RESTART),
                FaultForm.ALL.values().stream().map(FaultForm::kind));
        assertNoneMissing("Usual.values()", Stream.of(Parameter.values()), Usual.values(TIMEOUTS).keySet().stream());
    }

    static Stream<FaultForm> forms() {
        return FaultForm.ALL.values().stream().filter(form -> !form.word().equals(FaultForm.ROLLING));
    }

    @ParameterizedTest
    @MethodSource("forms")
    void whatItIsMadeOfAndWhoBringsItAbout(FaultForm form) {
        Fault fault = Usual.of(form.word(), TIMEOUTS, 5).steps().get(0).fault();
        assertEquals(Set.copyOf(form.parameters()), ScheduleWriter.values(fault).keySet(),
                "ScheduleWriter.values() of " + form.word());
        boolean lasts = fault.kind() != FaultKind.CLOCK_STEP && !fault.kind().needsProduct();
        assertFalse(BentNode.bends(fault) && lasts && BentNode.of(0, List.of(fault)).isSound(),
                "BentNode.of() does not know " + form.word());
        if (fault instanceof Fault.OnLinks links) {
            assertDoesNotThrow(() -> LinkMoves.of(links.trouble(), List.of(0), WORLD.nodeLinks(), WORLD,
                    new Streams(1).generator()), "LinkMoves.of() does not know " + form.word());
        }
    }
}
