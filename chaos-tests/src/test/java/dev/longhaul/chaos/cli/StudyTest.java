package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.SystemChoice;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.runner.PlanText;
import dev.longhaul.chaos.workload.Mix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A study file supplies the same settings as properties do. */
class StudyTest {
    @TempDir
    private Path folder;
    private Path file;

    @BeforeEach
    void init() {
        file = folder.resolve("study.yaml");
        assertThat(Main.line().execute("init", "--study", "--output", file.toString())).isZero();
    }

    private void edit(String from, String to) throws IOException {
        assertThat(file).content().contains(from);
        Files.writeString(file, Files.readString(file).replace(from, to));
    }

    private RunConfig read(Map<String, String> properties) {
        return RunProperties.ofCommandLine(properties).scenario(file, 1);
    }

    @Test
    void theWrittenFileGivesTheSitesTheLoadTheObjectivesAndTheCandidates() {
        RunConfig run = read(Map.of());

        assertThat(run.worlds().get(0).nodes()).containsExactly("dc1", "dc2", "site3");
        assertThat(run.worlds().get(0).sources().get("local")).contains("assumed");
        assertThat(run.workload().rate()).isEqualTo(21);
        assertThat(run.workload().mix()).isEqualTo(Mix.ofPuts(1 / 21.0, 0));
        assertThat(run.objectives()).isEqualTo(Map.of("rto", 30_000_000_000L, "rpo", 0L, "load", 42L));
        assertThat(run.systems()).extracting(SystemChoice::name).containsExactly("openbao-on-raft",
                "openbao-on-raft-short-timeouts", "openbao-on-postgresql");
        assertThat(run.command()).isEqualTo("longhaul run -Dstudy=" + file + " -Dseed=1");
    }

    @Test
    void aBurstIsAnObjectiveWithOrWithoutRates() throws IOException {
        edit("writes: 2/s}", "writes: 2/s, burst: 200}");
        assertThat(read(Map.of()).objectives()).containsEntry("burst", 200L).containsEntry("load", 42L);

        edit("reads: 40/s, writes: 2/s, ", "");
        assertThat(read(Map.of()).objectives()).containsEntry("burst", 200L).doesNotContainKey("load");
        assertThat(read(Map.of()).workload().rate()).isEqualTo(5);

        edit("{burst: 200}", "{burst: 200/s}");
        assertThatThrownBy(() -> read(Map.of())).hasMessageContainingAll("study.yaml:14", "200/s");
    }

    @Test
    void aStudyPlansWhatTheSameDecisionDoes() {
        RunConfig decision = new RunProperties(Map.of("regions", file.toString(), "deployments",
                "stretched,stretched-tuned,two-region-database")).decision(1);
        RunConfig underMaven = new RunProperties(Map.of("study", file.toString())).run(1);

        assertThat(Plan.of(underMaven).cells()).extracting(Plan.CellPlan::trials)
                .isEqualTo(Plan.of(decision).cells().stream().map(Plan.CellPlan::trials).toList());
    }

    @Test
    void propertiesOverrideTheFile() {
        RunConfig run = read(Map.of("objective.rto", "5s", "topology", "three-az", "deployments", "stretched",
                "client.rate", "3"));

        assertThat(run.objectives()).containsEntry("rto", 5_000_000_000L).containsEntry("rpo", 0L);
        assertThat(run.worlds().get(0).name()).isEqualTo("three-az");
        assertThat(run.systems()).extracting(SystemChoice::name).containsExactly("stretched");
        assertThat(run.workload().rate()).isEqualTo(3);
    }

    @Test
    void anyNameWillDoAndWritesAreOptional() throws IOException {
        edit("OpenBao on Raft:", "Москва 1:");
        edit("OpenBao on Raft, short timeouts", "Zürich");
        edit("OpenBao on PostgreSQL: two-region-database", "zurich: far-replica");
        edit(", writes: 2/s", "");

        assertThat(read(Map.of()).systems()).extracting(SystemChoice::name).containsExactly("candidate-1", "zurich",
                "candidate-3");
        assertThat(new PlanText(read(Map.of())).whole()).contains("Москва 1", "Objectives: load 40, rpo 0, rto 30s");
        assertThat(Main.line().execute("decision", file.toString(), "--plan")).isZero();
    }

    @Test
    void candidatesCanBeProductsAndFilesBesideTheStudy() throws IOException {
        Files.writeString(folder.resolve("bao.hcl"), "storage \"raft\" {\n  performance_multiplier = 2\n}\n");
        Files.writeString(folder.resolve("ours.yaml"), "title: Ours\nsystem: etcd\ntimeouts: 2000-4000/200\n");
        Files.writeString(folder.resolve("store.yaml"), "like: etcd\ntitle: A store\n");
        edit("  # Our own settings: bao.hcl", "  Config: bao.hcl\n  Deployment: ours.yaml\n  Descriptor: store.yaml\n"
                + "  Product: etcd\n  Keys: {config: bao.hcl, nodes: [dc1, dc1, dc2]}");

        RunConfig run = read(Map.of());

        assertThat(run.systems().subList(3, 8)).extracting(system -> system.timeouts().get(0).min() / 1_000_000)
                .containsExactly(2000L, 2000L, 1000L, 1000L, 2000L);
        assertThat(Plan.of(run).cells()).filteredOn(cell -> run.isCurrent(cell.cell()))
                .extracting(cell -> cell.cell().system()).containsExactlyInAnyOrder("config", "keys");
        assertThat(run.warnings()).anyMatch(text -> text.contains("The settings of bao.hcl were tested"));
    }

    @Test
    void aFileFromAWindowsEditorIsTheSameStudy() throws IOException {
        String plan = new PlanText(read(Map.of())).whole();
        Files.writeString(file, "\uFEFF" + Files.readString(file).replace("\n", "\r\n"));

        assertThat(new PlanText(read(Map.of())).whole()).isEqualTo(plan).contains("OpenBao on PostgreSQL",
                "6  leader kill", "in 3 configurations, about");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"rto: 30s | rto: soon | 17 | Use a number and a unit",
            "rto: 30s | rot: 30s | 17 | did you mean 'rto'?", "40/s | 40 | 14 | Write 40/s",
            "40/s | 1.000/s | 14 | without thousands separators", "40/s | 9000/s | 14 | Lower the load",
            "dc2: 6 | dc9: 6 | 10 | no such region", "stretched-tuned | streched-tuned | 26 | did you mean",
            "two-region-database | {system: etdc} | 27 | did you mean 'etcd'?",
            "two-region-database | {system: etcd, nodes: [dc1, dc1, dc7]} | 27 | does not fit",
            "candidates: | canditates: | 24 | did you mean 'candidates'?"})
    void aMistakeGetsItsLineAndTheFix(String from, String to, int line, String fix) throws IOException {
        edit(from, to);

        assertThat(String.join(" ", BadUsageTest.errors("run", file.toString(), "--runs", folder + "/runs")))
                .contains(file + ":" + line + ":", fix);
        assertThat(folder.resolve("runs")).doesNotExist();
    }

    @Test
    void aPlanStartsNothingAndInitOverwritesNothing() throws IOException {
        assertThat(Main.line().execute("run", file.toString(), "--plan", "--runs", folder + "/runs")).isZero();
        assertThat(folder.resolve("runs")).doesNotExist();

        edit("30s", "20s");
        assertThat(BadUsageTest.errors("init", "--study", "--output", file.toString()).get(0)).contains("--force");
        assertThat(file).content().contains("rto: 20s");
    }
}
