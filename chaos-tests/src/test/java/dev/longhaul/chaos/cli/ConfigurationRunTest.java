package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.system.ConfigurationFile;
import dev.longhaul.chaos.system.SystemFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
