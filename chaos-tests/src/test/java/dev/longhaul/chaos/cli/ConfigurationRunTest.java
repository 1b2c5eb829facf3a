package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.input.Differences;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.runner.Experiment;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.text.Warnings;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigurationRunTest {
    private static final String ETCD = "initial-cluster: a=http://hunter2:2380\nelection-timeout: 900\n";

    @TempDir
    private Path folder;

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("etcd.conf.yml"), text);
    }

    @Test
    void theFileBecomesASystemAndTimeouts() throws IOException {
        Map<String, String> given = new TreeMap<>(Map.of("timeouts", "default"));
        List<String> console = new ArrayList<>();

        ConfigurationRun.apply(ConfigurationFile.read(file(ETCD)), given, console::add);

        assertThat(given).isEqualTo(Map.of("systems", "etcd", "timeouts", "election-timeout=900,default"));
        assertThat(String.join(" ", console)).contains("line 2: election-timeout: 900", "Not used: initial-cluster")
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "bootstrap: {dcs: {pause: true}} | | pause is true in your file, but false in patroni",
            "loop_wait: 10 | options=strict-database | use_pg_rewind is false by default, but true in",
            "bootstrap: {dcs: {postgresql: {parameters: {wal_sender_timeout: hunter2}}}} | | wal_sender_timeout is "
                    + "set in your file, but 60s in patroni",
            "storage raft {} seal awskms { a = \"hunter2\" } | | seal is set in your file, but shamir in vault",
            "ETCD_ELECTION_TIMEOUT=900 ETCD_UNSAFE_NO_FSYNC=1 | cluster=simulated | the simulation "
                    + "ignores it",
            "docker run etcd:v3.4.15 etcd --election-timeout=900 | | Version 3.4.15 runs without pre-vote, but etcd",
            "bootstrap_expect = 5 | | The cluster size is 5 in your file, but 3",
            "tickTime=2000 | | ZooKeeper runs standalone",
            "election-timeout: 900 | systems=etcd,vault | vault takes no setting from your file"})
    void eachDifferenceIsPrintedAndKeptForTheReport(String text, String property, String expected) throws IOException {
        Map<String, String> given = new TreeMap<>();
        if (property != null) {
            given.put(property.split("=")[0], property.split("=")[1]);
        }
        ConfigurationFile file = ConfigurationFile.read(file(text));
        List<String> console = new ArrayList<>();
        ConfigurationRun.apply(file, given, console::add);
        RunConfig run = config(given, Optional.of(file));

        ConfigurationRun.compare(file, run, console::add);

        assertThat(String.join(" ", console).replaceAll(" +", " ")).contains(expected).doesNotContain("hunter2");
        assertThat(run.warnings())
                .anyMatch(note -> note.startsWith(RunEvent.Note.DIFFERENCE) && note.contains(expected))
                .anyMatch(note -> note.startsWith("The settings of "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "bootstrap: {dcs: {synchronous_mode: quorum}} | | patroni.synchronous_mode | quorum",
            "bootstrap: {dcs: {postgresql: {parameters: {wal_sender_timeout: 5s}}}} | | "
                    + "postgresql.wal_sender_timeout | 5s",
            "loop_wait: 10 | systems=patroni-strict | patroni.synchronous_mode_strict | false",
            "loop_wait: 10 | options=strict-database | patroni.synchronous_mode | false",
            "storage raft { path = \"/var/lib/bao\" } | systems=openbao | openbao.disable_standby_reads | false",
            "etcd --election-timeout=900 --pre-vote=false | | etcd.pre-vote | false"})
    void aRunOfAFileHasItsSettings(String text, String property, String key, String value) throws IOException {
        Map<String, String> given = new TreeMap<>();
        if (property != null) {
            given.put(property.split("=")[0], property.split("=")[1]);
        }
        ConfigurationFile file = ConfigurationFile.read(file(text));
        ConfigurationRun.apply(file, given, line -> {});

        RunConfig run = config(given, Optional.of(file));

        SystemDescriptor system = run.others().getFirst().descriptor();
        assertThat(system.settings().listed()).anyMatch(one -> one.key().equals(key) && one.value().equals(value));
        assertThat(system.title()).isEqualTo(system.name() + " with the settings of etcd.conf.yml");
        assertThat(Differences.of(run, file.reading())).noneMatch(one -> one.startsWith(key.split("\\.")[1] + " "));
        assertThat(run.command()).contains(file.file().toString());
    }

    @Test
    void onlyTheFilesOwnConfigurationCountsAsCurrent() throws IOException {
        PrintStream quiet = new PrintStream(OutputStream.nullOutputStream());
        Map<String, String> given = new TreeMap<>(Map.of("cluster", "simulated", "suites", "TimeToLeader", "faults",
                "kill", "trials", "1", "client.rate", "1", "probe.rate", "1", "regions", "three-az", "systems",
                "openbao", "timeouts", "1000-2000"));
        Path earlier = new Experiment(new RunProperties(given).run(1), quiet).run(folder).directory();
        given.keySet().removeAll(List.of("systems", "timeouts"));
        given.put("add", earlier.toString());
        ConfigurationFile file = ConfigurationFile.read(file(ETCD));
        ConfigurationRun.apply(file, given, quiet::println);
        RunConfig run = new RunProperties(given).run(2);
        ConfigurationRun.compare(file, run, quiet::println);

        assertThat(new Experiment(run, quiet).run(folder).analysis().evaluation().assessments()).hasSize(2)
                .filteredOn(one -> one.baseline().current()).extracting(one -> one.cell().system())
                .containsExactly("timers-of-etcd");
    }

    private static RunConfig config(Map<String, String> given) {
        return config(given, Optional.empty());
    }

    private static RunConfig config(Map<String, String> given, Optional<ConfigurationFile> file) {
        Map<String, String> all = new TreeMap<>(given);
        all.put("regions", "us-eu-ap");
        return new RunCommand().config(new RunProperties(all).configuredBy(file), 1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"consul | all | true", "consul | checkquorum,stickiness | false",
            "vault | all | false"})
    void thePlanSaysIfOnlyTheSimulationHasPreVote(String system, String protection, boolean differs) {
        List<String> warnings = new ArrayList<>();
        Warnings.collecting(warnings::add,
                () -> config(Map.of("systems", system, "cluster", "simulated", "protection", protection)));

        assertThat(warnings.stream().anyMatch(text -> text.contains("The simulation has pre-vote"))).isEqualTo(differs);
    }

    @Test
    void aRunThatMatchesTheFileHasNoDifferences() throws IOException {
        ConfigurationFile file = ConfigurationFile.read(file("initial-cluster: a=x,b=y,c=z\npre-vote: true"));

        assertThat(Differences.of(config(Map.of("systems", "etcd")), file.reading())).isEmpty();
    }

    @Test
    @Tag("long")
    void theRunRecordsTheTermsAndNothingElseFromTheFile() throws IOException {
        Path runs = folder.resolve("runs");

        Main.execute("run", file(ETCD).toString(), "--cluster=simulated", "--regions=three-az", "--suites=TimeToLeader",
                "--faults=kill", "--trials=1", "--runs=" + runs);

        try (Stream<Path> all = Files.walk(runs)) {
            for (Path written : all.filter(Files::isRegularFile).toList()) {
                String text = Files.readString(written, StandardCharsets.ISO_8859_1);
                assertThat(text).doesNotContain("hunter2");
                if (written.endsWith("report.html")) {
                    assertThat(text).contains("Not used: initial-cluster");
                    assertThat(text.substring(0, text.indexOf("<details"))).contains("The cluster size is 1 in your");
                }
                if (List.of("trials.ndjson", "report.html", "metrics.json")
                        .contains(written.getFileName().toString())) {
                    assertThat(text).contains("election-timeout=900");
                }
            }
        }
        try (Stream<Path> all = Files.walk(runs)) {
            assertThat(all).anyMatch(written -> written.endsWith("report.html"));
        }
    }

    @Test
    void aFileThatTheProductRefusesIsNotRun() throws IOException {
        assertThat(BadUsageTest.errors("decision", file(ETCD + "heartbeat-interval: 200").toString())).singleElement()
                .asString().contains("etcd does not start", "etcd.conf.yml:2: election-timeout: 2000");
    }

    @Test
    void otherCommandsPointToAdviseAndRun() throws IOException {
        String file = file(ETCD).toString();

        assertThat(BadUsageTest.errors("init", file)).singleElement().asString().contains("longhaul advise " + file);
        assertThatThrownBy(() -> SystemFiles.load(file)).hasMessageContaining("longhaul run " + file);
    }
}
