package dev.longhaul.results.page;

import static dev.longhaul.results.page.DecisionPageTest.assertHas;
import static dev.longhaul.results.page.DecisionPageTest.firstScreen;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.testdata.ComposeRun;
import dev.longhaul.results.verdict.Goals;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A chart whose Service keeps the pod of a killed leader. The services db1 to db3 stand for its workers. */
class DeadPodTest {
    private static final long MS = ComposeRun.MS;
    private static final String SETS = "The Service safe-active sets publishNotReadyAddresses.";
    private static final String BOTH = "Service safe-active leads to safe-OLD, safe-NEW";
    private static final String NOT_READY = "Pod safe-OLD is not ready on dbOLD";
    private static final String CAUSE = "stayed in the clients' Service safe-active until the heal";

    /** Kills the leader on each worker. The changes follow each kill a second apart, and every nth probe fails. */
    private static Map<String, String> files(int nth, String fact, String... changes) {
        ComposeRun kills = new ComposeRun();
        for (int old = 1; old <= 3; old++) {
            kills.stops(TrialKind.KILL, "db" + old).leads("db" + old, -1500, 0).leads("db" + (old % 3 + 1), 900,
                    16_000);
        }
        Run run = kills.run(Map.of(Goals.RTO, 10_000 * MS), 0);
        List<RunEvent> events = new ArrayList<>(run.events());
        List<Probe> probes = new ArrayList<>();
        for (FaultRecord fault : run.faults()) {
            int old = fault.nodes().get(0);
            Stream.of("Pods before the first fault: safe-1 on db1 (us), safe-2 on db2 (eu), safe-3 on db3 (ap).",
                    "Clients connect to the Service safe-active:8200. Images of the pods: vault.", fact)
                    .forEach(text -> events.add(note(fault, -1, RunEvent.Note.Kind.FACT, text)));
            for (int i = 0; i < changes.length; i++) {
                events.add(note(fault, i + 1, RunEvent.Note.Kind.CHANGE,
                        changes[i].replace("OLD", "" + old).replace("NEW", "" + (old % 3 + 1))));
            }
            for (int i = -10; i < 85; i++) {
                long due = fault.t() + i * 200 * MS;
                for (Probe.Kind kind : List.of(Probe.Kind.WRITE, Probe.Kind.READ)) {
                    probes.add(new Probe(due, fault.cluster(), fault.trial(), "us", kind, "k" + i, i % 2 == 0,
                            i >= 0 && i < 75 && i % nth == 0 ? Probe.Result.FAILED : Probe.Result.OK, due + MS, 0));
                }
            }
        }
        events.sort(Comparator.comparingLong(RunEvent::t));
        return Report.files(Analysis.of(run.withEvents(events).withProbes(probes).withOperations(List.of())));
    }

    private static RunEvent note(FaultRecord fault, int second, RunEvent.Note.Kind kind, String text) {
        return new RunEvent.Note(fault.t() + second * 1000 * MS, fault.cluster(), fault.trial(), RunEvent.NO_NODE,
                kind, text);
    }

    @Test
    void everySummaryNamesTheLeaderTheDeadPodAndTheRemedy() {
        Map<String, String> files = files(3, SETS, BOTH, NOT_READY);
        for (String text : List.of(files.get("report.md"), firstScreen(files.get(PageFiles.REPORT)),
                firstScreen(files.get(PageFiles.DECISION)))) {
            assertHas(text, "Some writes keep failing after a kill of the leader", "34% of writes failed", CAUSE,
                    "Set publishNotReadyAddresses to false");
        }
        assertHas(files.get("findings.json"), CAUSE, "Set publishNotReadyAddresses to false");
        files.forEach((name, text) -> Stream.of("stayed down", "Clients waited", "Writes stopped", "second instance",
                "of failure: db1", "quorum survives")
                .forEach(wrong -> assertFalse(text.contains(wrong), name + wrong)));
    }

    @Test
    void aRunThatDidNotRecordTheSettingStillNamesTheCause() {
        assertHas(files(3, "", BOTH, NOT_READY).get("report.md"), CAUSE, "Check whether it sets publishNotReady");
        assertHas(files(3, "", BOTH).get("report.md"), CAUSE, "had not yet marked");
    }

    @Test
    void aServiceThatNeverChangedIsNamedOnlyIfItKeepsUnreadyPods() {
        assertHas(files(3, SETS, NOT_READY).get("report.md"), "kept all its pods", "Set publishNotReadyAddresses");
        assertFalse(files(3, "", NOT_READY).get("report.md").contains("clients' Service"));
    }

    @Tag("long")
    @Test
    void theServiceIsNotBlamedForWhatItCannotExplain() {
        for (Map<String, String> files : List.of(files(1, SETS, BOTH, NOT_READY),
                files(3, "", BOTH.replace("active", "internal"), NOT_READY),
                files(3, SETS, BOTH, NOT_READY, "Service safe-active leads to safe-NEW"))) {
            assertFalse(files.get("report.md").contains("clients' Service"), files.get("report.md"));
        }
    }
}
