package dev.longhaul.chaos.advice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.advice.Screening.Effort;
import dev.longhaul.chaos.system.ConfigurationFile;
import dev.longhaul.regions.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigurationAdviceTest {
    private static final Effort LITTLE = new Effort(20, 2000);

    @TempDir
    private Path folder;

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("own"), text);
    }

    private World world() {
        return TimeoutAdviceTest.topology(folder, "[a, b, c]", "{a: {b: 41, c: 48}, b: {c: 44}}");
    }

    /** The console's text on one line, followed by the page. */
    private String advice(String text) throws IOException {
        List<String> lines = new ArrayList<>();
        CurrentSettings settings = CurrentSettings.of(Optional.of(ConfigurationFile.read(file(text))), List.of())
                .orElseThrow();
        String page = new ConfigurationAdvice(settings, " --regions r.yaml")
                .give(world(), new Screening(world(), 1, LITTLE, LITTLE), 1, false, List.of(), lines::add).html();
        return String.join(" ", lines).replaceAll(" +", " ") + page;
    }

    @Test
    @Tag("long")
    void theUsersSettingStandsBesideTheDefaultAndTheRecommendation() throws IOException {
        assertThat(advice("api_addr = \"hunter2\"\nstorage \"raft\" {\n  performance_multiplier = 10\n}"))
                .contains("line 3: performance_multiplier = 10 (default: 5)", "Not used: api_addr",
                        "Yours multiplier 10", "Default multiplier 5", "own:3: performance_multiplier = 1 ",
                        "own --regions r.yaml --timeouts performance_multiplier=1", "simulated with your timeouts")
                // With the default multiplier, a site loss costs under 10 s.
                .containsPattern("(?i)yes [12]\\d(\\.\\d)?\\hs")
                .doesNotContain("hunter2", "Keep your existing keys", "default timeouts");
    }

    @ParameterizedTest
    @CsvSource({"Election_Timeout=2500, etcd, 2500", "performance_multiplier=2, openbao, 2000",
            "raft_multiplier=7, consul, 7000", "ttl=60, patroni, 50000", "syncLimit=2, zookeeper, 4000",
            "down-after-milliseconds=9000, valkey, 9000"})
    void aSettingsNameIdentifiesItsProduct(String word, String system, long millis) {
        CurrentSettings settings = CurrentSettings.of(Optional.empty(), List.of(word)).orElseThrow();

        assertThat(settings.command("", Optional.empty())).startsWith("longhaul run --systems " + system + " --timeo");
        assertThat(settings.timeouts().orElseThrow().min()).isEqualTo(millis * 1_000_000);
    }

    @ParameterizedTest
    @CsvSource({"election-timeout=4000, 4000-8000/200", "3000-6000/300, 3000-6000/300", "default, 1000-2000/100"})
    void givenTimeoutsReplaceThoseOfTheFile(String word, String range) throws IOException {
        ConfigurationFile file = ConfigurationFile.read(file("heartbeat-interval: 200\nelection-timeout: 2000"));

        assertThat(CurrentSettings.of(Optional.of(file), List.of(word)).orElseThrow().timeouts().orElseThrow().range()
                .label()).isEqualTo(range);
    }

    @Test
    void aProductThatCannotBeSimulatedGetsItsRulesAndTheRunCommand() throws IOException {
        assertThat(advice("loop_wait: 10\nttl: 30\nretry_timeout: 30")).contains("loop_wait + 2 * retry_timeout <= ttl",
                "own:2: ttl: 70", "cannot simulate Patroni", "longhaul run " + folder.resolve("own") + " --regions");
    }
}
