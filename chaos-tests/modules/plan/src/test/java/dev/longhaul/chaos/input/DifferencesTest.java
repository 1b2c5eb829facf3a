package dev.longhaul.chaos.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.workload.Mix.Share;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.text.Warnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DifferencesTest {
    @TempDir
    private Path folder;

    @AfterEach
    void forgetWarnings() {
        Warnings.clear();
    }

    /** Runs the keys as a scenario, unless there are none or a property names their FILE. */
    private RunConfig config(String keys, String properties) throws IOException {
        Path file = Files.writeString(folder.resolve("drill.yaml"), "{topology: three-az, length: 60s, schedule:"
                + " [{at: 2s, fault: partition, target: follower, for: 35s}], " + keys + "}");
        RunProperties given = new RunProperties(Stream.of(properties.split(" ")).map(one -> one.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1].replace("FILE", file.toString()))));
        return keys == null || properties.contains("FILE") ? given.run(1) : given.scenario(file, 1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            system: vault, protection: none | cluster=simulated
            system: vault                   | cluster=simulated protection=none
                                            | cluster=simulated protection=none systems=vault
            """)
    void imitatedTimersGetTheProtection(String keys, String properties) throws IOException {
        RunConfig config = config(keys, properties);

        assertThat(Plan.of(config).cells()).extracting(cell -> cell.cell().protection()).containsOnly("none");
        assertThat(config.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            system: vault, protection: none | seed=1 | 'protection' has no effect on vault
            system: vault | protection=none | 'protection' has no effect on vault
            timeouts: 150-300 | systems=etcd | 'timeouts' has no effect
            system: etcd | faults=kill | -Dfaults has no effect
            system: etcd, workload: {rate: 2} | client.rate=9 | 'client.rate' has no effect on
            system: vault, protection: none | faults=FILE regions=three-az | -Dprotection, -Dsystems
            | systems=longhaul,etcd node.reads=index | 'node.reads' has no effect on etcd
            | systems=longhaul,etcd sysctls=tcp_retries2=5 | no effect on longhaul
            | options=all regions=us-eu-ap timeouts=1000-2000 | -Dtimeouts has no effect
            | cluster=simulated budget=1m | 'budget' has no effect
            | cluster=processes image.node=a:1 | 'image.node' has no effect
            | twin=month node.reads=index | -Dsimulation has no effect
            """)
    void aSettingThatCannotApplyIsOneDifference(String keys, String properties, String warning) throws IOException {
        assertThat(config(keys, properties).warnings()).singleElement().asString()
                .startsWith(RunEvent.Note.DIFFERENCE).contains(warning);
    }

    @ParameterizedTest
    @CsvSource({"data, delete, false", "metadata, delete, false", "data, get, true", "plain, delete, true"})
    void compareAndSetRunsOnlyWhereAVersionIdentifiesAValue(String path, String other, boolean kept)
            throws IOException {
        Path own = Files.writeString(folder.resolve("mine.yaml"), Files.readString(Path.of("systems/vault.yaml"))
                .replace("DELETE /v1/kv/data/", "DELETE /v1/kv/" + path + "/"));
        RunConfig config = config("workload: {shares: {put: 1, cas: 2, " + other + ": 1}}", "systems=" + own);

        assertThat(Plan.of(config).cells().get(0).rounds().round(0)).singleElement().satisfies(schedule -> {
            assertThat(schedule.workload().orElseThrow().mix().share(Share.CAS)).isEqualTo(kept ? 2 : 0);
            assertThat(schedule.workload().orElseThrow().mix().share(Share.PUT)).isEqualTo(kept ? 1 : 3);
        });
        assertThat(config.warnings()).hasSize(kept ? 0 : 1).allMatch(text -> text.contains("'put' in place of 'cas'"));
    }

    @Test
    void onlyARunOfTheShippedConsulIsLabeledAsOld() throws IOException {
        assertThat(config(null, "systems=consul").systems().get(0).warnings()).singleElement().asString()
                .contains("1.7.3", "2020", "pre-vote");
        assertThat(config(null, "systems=consul cluster=simulated").systems().get(0).warnings()).isEmpty();
    }
}
