package dev.longhaul.results.page.animation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.testdata.GoldenRuns;
import dev.longhaul.results.testdata.SyntheticRun;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FilmPagesTest {
    private static final Run RUN = SyntheticRun.of(1);

    @Tag("long")
    @Test
    void everyTrialOfARunCanBeWatchedAndIsSmall() {
        for (TrialRecord trial : RUN.trials()) {
            String page = FilmPages.page(RUN, trial.trial());
            assertTrue(page.getBytes(StandardCharsets.UTF_8).length < 1_000_000, trial.trial());
            assertTrue(page.contains("<li data-t="), trial.trial());
        }
    }

    @Test
    void thePageLoadsNothing() {
        String page = FilmPages.page(RUN, RUN.trials().get(0).trial());
        assertFalse(Pattern.compile("https?://(?!www\\.w3\\.org/2000/svg)|@import|url\\(| src=| href=").matcher(page)
                .find());
    }

    @Test
    void whatUsersWroteStaysText() throws Exception {
        Run golden = RunReader.read(GoldenRuns.directory());
        String evil = "</script><img src=x onerror=alert(1)>";
        Run run = in(golden, w -> new WorldRecord(w.name(), w.title(), List.of(evil, "b", "c"), List.of(evil),
                w.links(), List.of(), w.sources(), List.of(), List.of()));
        TrialRecord trial = run.trials().get(0);
        long when = trial.phases().from() + 1;
        String page = FilmPages.page(run.withSteps(List.of(new ManualStep(when, trial.cluster(), trial.trial(), evil,
                ManualStep.Purpose.RECOVERY, ManualStep.By.HAND, when, true))), trial.trial());
        assertFalse(page.contains("<img"), "as text, in the map, in the list and in the script's data");
        assertTrue(page.contains("Manual step: &lt;/script&gt;&lt;img"));
        assertEquals(2, page.split("</script>", -1).length - 1);
    }

    private static Run in(Run run, UnaryOperator<WorldRecord> change) {
        RunHeader h = run.header();
        return run.withHeader(new RunHeader(h.format(), h.id(), h.startedAt(), h.command(), h.seed(), h.backend(),
                h.backendReason(), h.backendFacts(), h.worlds().stream().map(change).toList(), List.of(), h.cells(),
                h.objectives(), h.machine(), h.versions(), h.status(), h.exitCode(), h.wall(), h.insideTrials()));
    }

    @Test
    void whereNobodyKnowsTheLinksNoneHasATime() throws Exception {
        Run golden = RunReader.read(GoldenRuns.directory());
        assertTrue(FilmPages.page(golden, "t1").contains("class=\"ms\""));
        assertFalse(
                FilmPages.page(in(golden, w -> new WorldRecord(w.name(), w.title(), w.nodes(), w.clients(), List.of(),
                        List.of(), w.sources(), List.of(), List.of())), "t1").contains("class=\"ms\""));
    }

    @Test
    void ofAProductItTellsWhatItsLogsToldAndDrawsNoMessageBetweenItsNodes() throws Exception {
        Run golden = RunReader.read(GoldenRuns.directory());
        List<TrialRecord> trials = golden.trials().stream().map(t -> new TrialRecord(t.t(), t.cluster(), t.trial(),
                new Cell(t.cell().world(), "etcd", t.cell().timeouts(), t.cell().protection()), t.backend(), t.kind(),
                t.suites(), t.seed(), t.cap(), t.phases(), t.outcome(), t.valid(), t.reason(), t.leader(), t.before(),
                t.after(), t.traffic())).toList();
        Film film = Film.of(golden.withTrials(trials), trials.get(0));
        assertEquals(List.of(), film.messages());
        List<String> told = film.moments().stream().map(FilmMoment::text).toList();
        assertTrue(told.contains("c reports that it is leader in term 2, 238 ms after the kill."), told.toString());
        assertTrue(told.stream().noneMatch(text -> text.contains("its vote") || text.contains("quorum")),
                told.toString());
        assertFalse(Film.of(golden, golden.trials().get(0)).messages().isEmpty(),
                "its own nodes' messages are certain");
    }

    @Test
    void whereNoLeaderWasThereToBeLostTheTitleDoesNotSayThatOneWas() throws Exception {
        Run golden = RunReader.read(GoldenRuns.directory());
        TrialRecord t = golden.trials().get(0);
        TrialRecord unready = new TrialRecord(t.t(), t.cluster(), t.trial(), t.cell(), t.backend(), t.kind(),
                t.suites(), t.seed(), t.cap(), t.phases(), TrialRecord.Outcome.FAILED_TO_START, t.valid(), t.reason(),
                t.leader(), t.before(), t.after(), t.traffic());
        assertTrue(FilmPages.page(golden, "t1").contains("<h1>The leader is killed in w</h1>"));
        assertTrue(FilmPages.page(golden.withTrials(List.of(unready)).withFaults(List.of()), "t1")
                .contains("<h1>The cluster fails to start in w</h1>"));
    }

    @Test
    void aTrialThatIsNotThereIsNamedWithThoseThatAre() {
        assertEquals("missing",
                assertThrows(NothingToWatch.class, () -> FilmPages.page(RUN, "t9999")).getMessage()
                        .replaceFirst(".* has no trial t9999\\. Choose a trial from t\\d+ to t\\d+\\.", "missing"));
    }
}
