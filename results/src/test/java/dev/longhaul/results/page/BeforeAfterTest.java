package dev.longhaul.results.page;

import static dev.longhaul.results.figure.Drill.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.figure.run.TestedFault;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.section.BeforeAfter;
import dev.longhaul.results.page.section.FindingList;
import dev.longhaul.results.page.section.FindingList.Baseline;
import dev.longhaul.results.page.section.RecordInputs;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.ResumeCommand;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.FaultResult;
import dev.longhaul.results.verdict.Goals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BeforeAfterTest {
    private static final Path STUDY = Path.of("src/test/resources/stored-runs/study");
    private static final int FIRST_SITE = 0;
    private static final int SECOND_SITE = 1;

    /** Adds losses of one site, with these write downtimes in ms. */
    private static Drill losses(Drill drill, int site, long... downtimes) {
        for (long downtime : downtimes) {
            drill.trial(TrialKind.REGION_LOSS, site).write("ap", 1100, 1000 + downtime, Outcome.OK);
        }
        return drill;
    }

    private static Drill strict() {
        return new Drill().objective(Goals.RTO, 2000 * MS);
    }

    private static Facts facts(Drill drill) {
        return new Facts(Analysis.of(drill.run()));
    }

    private static Optional<Baseline> missedFirstSite() {
        return Optional.of(Baseline.of(facts(losses(strict(), FIRST_SITE, 3000))));
    }

    private static String result(Drill now) {
        return BeforeAfter.of(facts(now), missedFirstSite()).getFirst().result();
    }

    private static FindingList.Status finding(Drill now) {
        return FindingList.of(facts(now), missedFirstSite()).entries().stream()
                .filter(entry -> entry.finding().id().endsWith("/rto-region-loss")).findFirst().orElseThrow().status();
    }

    @Test
    void onlyThreeTrialsOfTheMissedFaultFixIt() {
        assertEquals("Fixed (3 trials)", result(losses(strict(), FIRST_SITE, 500, 600, 700)));
        assertEquals("Met in 1 of the 3 trials needed", result(losses(strict(), FIRST_SITE, 500)));
        assertEquals("Still missed", result(losses(strict(), FIRST_SITE, 500, 600, 700, 2900)));
        assertEquals("Misses the earlier RTO of 2 s", result(losses(new Drill(), FIRST_SITE, 2500, 600, 700)));
        assertEquals("Not comparable: another network", result(losses(strict().packets(), FIRST_SITE, 5, 6, 7)));
    }

    @Test
    void trialsOfTheSameKindAtAnotherTargetFixNothing() {
        Drill elsewhere = losses(strict(), SECOND_SITE, 500, 600, 700);

        assertEquals("Not retested", result(elsewhere));
        assertEquals(FindingList.Status.NOT_RETESTED, finding(elsewhere));
        assertEquals(FindingList.Status.FIXED, finding(losses(strict(), FIRST_SITE, 500, 600, 700)));
    }

    @Test
    void theTableShowsBothOutages() {
        RecordInputs inputs = RecordInputs.NONE.with(Optional.empty(), missedFirstSite());

        String table = BeforeAfter.grid(facts(losses(strict(), FIRST_SITE, 500, 700)), inputs).orElseThrow().terminal();

        assertTrue(table.matches("(?s).*Loss of us +3 s +700 ms +Met in 2 of the 3 trials needed.*"), table);
    }

    @Test
    void theRunDirectoryKeepsTheMissedFaults(@TempDir Path folder) throws IOException {
        Baseline stored = Baseline.read(STUDY);
        RecordInputs.NONE.with(Optional.empty(), Optional.of(stored)).write(folder);

        Baseline read = RecordInputs.read(folder).baseline().orElseThrow();

        assertEquals(stored, read);
        assertEquals(List.of(TestedFault.ofLink(List.of("us-east-1", "eu-west-1"))),
                read.candidates().stream().flatMap(one -> one.missed().stream()).map(FaultResult::fault).toList());
    }

    @Test
    void theRetestOfARetestNamesOnlyItsOwnDirectory(@TempDir Path folder) throws IOException {
        Path copy = Files.createDirectory(folder.resolve("it's here"));
        try (Stream<Path> files = Files.list(STUDY)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
        Files.writeString(copy.resolve("run.json"),
                Files.readString(copy.resolve("run.json")).replace(" -Dseed=",
                        " -Dbaseline='o l d' -Dadd=old -Dseed="));
        String quoted = "'" + folder + "/it'\\''s here'";

        String command = ResumeCommand.retesting(RunReader.read(copy)).orElseThrow();

        assertTrue(command.endsWith("secrets-managers.yaml -Dadd=" + quoted + " -Dbaseline=" + quoted), command);
    }

    @Test
    void theRetestOfARunWithOneTrialIsNotLimitedToOne() throws IOException {
        Run oneKill = RunReader.read(Path.of("src/test/resources/causes/slow-checks"));

        assertTrue(oneKill.header().command().contains(" -Dtrials=1 "));
        assertFalse(ResumeCommand.retesting(oneKill).orElseThrow().contains("-Dtrials"));
    }

    @Test
    void aBaselineThatAnEarlierReleaseStoredStillOpens(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("record-inputs.json"), """
                {"author": "", "ended_at": "", "baselines": [{"run": "old", "started_at": "", "findings": [{
                  "id": "wide/store/rto-region-loss", "product": "A store", "title": "RTO missed", "evidence": "",
                  "remedy": "", "conditions": "%s", "trials": 1, "limit": 2000000000}]}]}
                """.formatted(missedFirstSite().orElseThrow().findings().getFirst().conditions()));

        FindingList findings = FindingList.of(facts(losses(strict(), FIRST_SITE, 500, 600, 700)),
                RecordInputs.read(folder).baseline());

        assertEquals(1, findings.count(FindingList.Status.FIXED));
    }
}
