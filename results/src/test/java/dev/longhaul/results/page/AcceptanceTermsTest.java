package dev.longhaul.results.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.run.AcceptanceFile;
import dev.longhaul.results.page.section.StoredStudy;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.SystemRecord.Setting;
import dev.longhaul.results.record.SystemRecord.Setting.Source;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Goals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The conditions of a recommendation reach the first side, the terms and {@code acceptance.yaml}. */
class AcceptanceTermsTest {
    private static final List<Setting> SETTINGS = List.of(
            new Setting("openbao", "disable_standby_reads", "true", "false", "", Source.SHIPPED),
            new Setting("openbao", "log_level", "trace", "info", "", Source.TESTBED),
            new Setting("postgresql", "wal_sender_timeout", "60s", "60s", "", Source.STUDY),
            new Setting("postgresql", "synchronous_standby_names", "ANY 1 (<a>, b)", "", "", Source.CONFIG));

    @TempDir
    private Path folder;

    @BeforeEach
    void storeStudy() throws IOException {
        new StoredStudy(TextNode.valueOf("us-eu-ap"), Map.of("reads", "40/s"), 40, "",
                Map.of("fast", new StoredStudy.Source("openbao", true, ""), "slow",
                        new StoredStudy.Source("/srv/offer/longhaul.yaml", false, "")))
                .write(folder);
    }

    private static Drill tested(Drill drill, String name, long downtime) {
        drill.system(name, "Offer " + name);
        for (long end = 1000 + downtime; end < 1300 + downtime; end += 100) {
            drill.trial(TrialKind.KILL).write("eu", 1100, end, Outcome.OK).readBack("eu", end + 10, end + 20);
        }
        return drill;
    }

    private static Drill offers(long rto) {
        return tested(tested(new Drill().objective(Goals.RTO, rto * Drill.MS), "slow", 5000), "fast", 1000);
    }

    private static Run changed(Drill drill, UnaryOperator<SystemRecord> change) {
        Run run = drill.run();
        return run.withHeader(run.header().withSystems(run.header().systems().stream().map(change).toList(), Map.of()));
    }

    private String report(Drill drill, UnaryOperator<SystemRecord> change) throws IOException {
        Report.write(Analysis.of(changed(drill, change)), folder);
        return new ReportParts(Files.readString(folder.resolve(PageFiles.DECISION))).visible().text();
    }

    @Test
    void theRecommendationNamesEachSettingThatDiffersFromTheDefault() throws IOException {
        String page = report(offers(7500),
                system -> system.withProductSettings(Map.of(system.shipped().label(), SETTINGS)));

        assertThat(page).contains("Settings openbao: disable_standby_reads = true; postgresql: "
                + "synchronous_standby_names = ANY 1 (&lt;a&gt;, b)", "Load Reads 40/s", "Limits RTO 7.5 s; RPO 0",
                "acceptance.yaml repeats these tests").doesNotContain("log_level", "wal_sender", "may differ");
        assertThat(folder.resolve(PageFiles.ACCEPTANCE)).content().endsWith("""
                title: Acceptance test of Offer fast
                topology: us-eu-ap
                load: {reads: 40/s}
                objectives: {rto: 7.5s, rpo: 0, enforce: on}
                candidates:
                  Offer fast:
                    system: openbao
                    version: 1.2
                    sites: {nodes: [us, eu, ap]}
                    settings:
                      openbao.disable_standby_reads: true
                      postgresql.wal_sender_timeout: 60s
                      postgresql.synchronous_standby_names: "ANY 1 (<a>, b)"
                """);
    }

    @Test
    void aWithdrawnRecommendationTakesItsFileWithIt() throws IOException {
        report(offers(7500), UnaryOperator.identity());
        assertThat(folder.resolve(PageFiles.ACCEPTANCE)).exists();

        assertThat(report(offers(500), UnaryOperator.identity())).doesNotContain("Contract", "acceptance.yaml");
        assertThat(folder.resolve(PageFiles.ACCEPTANCE)).doesNotExist();
    }

    @Test
    void productsOfDifferentKindsGetNoTerms() throws IOException {
        assertThat(report(offers(7500), system -> system.withCategory(system.name()))).doesNotContain("Contract");
        assertThat(folder.resolve(PageFiles.ACCEPTANCE)).doesNotExist();
    }

    @Test
    void aComposeProjectIsNamedByItsFileAlone() throws IOException {
        Run run = changed(tested(new Drill(), "slow", 5000), system -> system.withServices(List.of("a", "b", "c")));

        Optional<String> file = AcceptanceFile.of(new Facts(Analysis.of(run)), StoredStudy.read(folder).orElseThrow(),
                run.trials().getFirst().cell());

        assertThat(file.orElseThrow()).contains("a file of your own")
                .endsWith("  Offer slow: {system: /srv/offer/longhaul.yaml}\n");
    }

    @Test
    void aDamagedStudyIsNamedWithItsFix() throws IOException {
        Files.writeString(folder.resolve(StoredStudy.FILE), "{}");

        assertThatThrownBy(() -> report(offers(7500), UnaryOperator.identity())).hasMessageContainingAll("study.json",
                "delete it");
    }
}
