package dev.longhaul.results.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.longhaul.results.figure.cause.Explanation;
import dev.longhaul.results.figure.cause.OutageCause;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.section.Finding;
import dev.longhaul.results.page.section.FindingList.Baseline;
import dev.longhaul.results.page.section.RecordInputs;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.verdict.Assessment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The published study, in which a cut link stopped OpenBao on PostgreSQL for two reasons. */
class CausePagesTest {
    private static final Path STUDY = Path.of("src/test/resources/stored-runs/study");

    private static Analysis analysis;

    @TempDir
    private static Path folder;

    @BeforeAll
    static void write() throws IOException {
        analysis = Analysis.of(RunReader.read(STUDY));
        Report.write(analysis, folder);
    }

    @Test
    void theReportHasTheCausesAndThePhases() {
        assertThat(folder.resolve(PageFiles.REPORT)).content().contains(
                "Commits waited for the replica in eu-west-1, and eu-west-1 had no path to the leader",
                "waiting for a replica, ", " to promote, over ", " without a path to the leader");
    }

    @Test
    void theFindingHasTheCauseAsFields() throws IOException {
        Path file = folder.resolve("findings.json");
        JsonNode finding = new JsonMapper().readTree(file.toFile()).path("findings").valueStream()
                .filter(one -> one.path("id").asText().endsWith("/rto-role-fault")).findFirst().orElseThrow();

        assertThat(finding.at("/cause/cause").asText()).isEqualTo("replica");
        assertThat(finding.at("/cause/phases/0/process").asText()).isEqualTo("patroni");
        assertThat(finding.at("/cause/phases").findValuesAsText("cause")).containsExactly("replica", "election",
                "routing");
    }

    @Test
    void aBaselineKeepsItsCauses(@TempDir Path later) throws IOException {
        Baseline baseline = Baseline.of(new Facts(analysis));
        new RecordInputs("", "", List.of(baseline)).write(later);

        assertThat(baseline.findings().stream().map(Finding::cause)).anyMatch(Optional::isPresent);
        assertThat(RecordInputs.read(later).baseline()).contains(baseline);
    }

    @Test
    void eachMissAndTheWorstOutageAreExplained() {
        Assessment missed = analysis.evaluation().assessments().stream()
                .filter(one -> one.cell().system().equals("openbao-on-postgresql")).findFirst().orElseThrow();

        assertThat(missed.explainMisses()).extracting(Explanation::trial).containsExactly("h1p1-t5");
        assertThat(missed.explainWorst().map(Explanation::cause)).contains(OutageCause.REPLICA);
    }
}
