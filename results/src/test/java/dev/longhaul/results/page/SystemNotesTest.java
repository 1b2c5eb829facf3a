package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.run.RunReport;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunEvent.Note.Kind;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.testdata.ComposeRun;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SystemNotesTest {
    private final Run run = new ComposeRun().stops(TrialKind.KILL, "db2").run();
    private final long fault = run.faults().get(0).inEffect();

    private static RunReport report(Run shown) {
        return new RunReport(new Facts(Analysis.of(shown)), Optional.empty(), List.of());
    }

    @Test
    void eachKindOfNoteHasItsPlace() {
        RunReport report = report(run.withEvents(Stream.of(Kind.values()).<RunEvent>map(
                kind -> new RunEvent.Note(fault + 1, "s1", "s1", RunEvent.NO_NODE, kind, "a " + kind)).toList()));
        assertEquals(List.of(Kind.FACT, Kind.WARNING, Kind.UNCONFIRMED, Kind.INPUT), kindsIn(report.markdown()));
        assertEquals(List.of(Kind.CHANGE, Kind.FACT, Kind.WARNING, Kind.UNCONFIRMED, Kind.INPUT),
                kindsIn(report.page().markdown()));
    }

    private static List<Kind> kindsIn(String page) {
        return Stream.of(Kind.values()).filter(kind -> page.contains("a " + kind)).toList();
    }

    private String partialOutage(RunHeader header) {
        return report(run.withHeader(header).withProbes(IntStream.range(-10, 75).boxed().flatMap(index -> {
            long due = fault + index * 200 * ComposeRun.MS;
            return Stream.of(Probe.Kind.WRITE, Probe.Kind.READ)
                    .map(kind -> new Probe(due, "s1", "s1", "us", kind, "k" + index, index % 2 == 0,
                            index >= 0 && index % 4 == 0 ? Probe.Result.FAILED : Probe.Result.OK, due + ComposeRun.MS,
                            0));
        }).toList())).markdown();
    }

    @Test
    void theProbesOfACommandAreNotSplitByConnection() {
        RunHeader h = run.header();
        String page = partialOutage(new RunHeader(h.format(), h.id(), h.startedAt(), h.command(), 1, h.backend(), "",
                Map.of("added_by_client_programs", "other: 1 ms; shop: 7.0 ms per request to start the command"),
                h.worlds(), h.systems(), h.cells(), Map.of(), Map.of(), Map.of(), "complete", 0, 1, 1));
        assertFalse(page.contains("on new connections"), page);
    }

    @Test
    void aPartialOutageSaysWhichConnectionsFailed() {
        String page = partialOutage(run.header());
        // The last failure is probe 72, and probe 73 ends its wait.
        assertTrue(page.contains("19 of 37 probe writes failed on new connections, and 0 of 37 on the others"), page);
    }
}
