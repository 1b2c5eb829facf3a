package dev.longhaul.chaos.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.regions.World;
import dev.longhaul.text.yaml.ProfileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SitesPropertyTest {
    private static final String SITES = "aws:eu-central-1,gcp:europe-west4,azure:northeurope";

    @TempDir
    private Path folder;

    private Path scenario(String topology) throws IOException {
        return Files.writeString(folder.resolve("scenario.yaml"),
                "topology: " + topology + "\ntimeouts: 150-300\n"
                        + "schedule: [{at: 1s, fault: kill, target: leader, for: 1s}]\n");
    }

    @Test
    void everyKindOfRunTakesSites() throws IOException {
        RunProperties chosen = new RunProperties(Map.of("sites", SITES));

        assertThat(List.of(chosen.run(1), chosen.chaos(1), chosen.decision(1),
                chosen.scenario(scenario("us-eu-ap"), 1), new RunProperties(Map.of("regions", SITES)).run(1)))
                .allSatisfy(run -> assertThat(run.worlds()).containsExactly(World.load(SITES)));
    }

    @Test
    void aScenarioFileCanListSites() throws IOException {
        RunProperties none = new RunProperties(Map.of());

        for (String topology : List.of(SITES, "[" + SITES.replace(",", ", ") + "]")) {
            assertThat(none.scenario(scenario(topology), 1).worlds()).containsExactly(World.load(SITES));
        }
        assertThatThrownBy(() -> none.scenario(scenario("aws:eu-centrl-1"), 1)).isInstanceOf(ProfileException.class)
                .hasMessageContainingAll("scenario.yaml:1:", "did you mean 'aws:eu-central-1'?");
    }

    @Test
    void theCommandThatRepeatsTheRunNeedsNoQuotes() {
        assertThat(new RunProperties(Map.of("sites", "[aws:eu-west-1, azure:North Europe]")).run(7).command())
                .isEqualTo("mvn verify -Pcross-region -Dsites=aws:eu-west-1,azure:NorthEurope -Dseed=7");
    }

    @ParameterizedTest
    @CsvSource({"regions,us-eu-ap,cannot be combined with -Dregions", "topology,us-eu-ap,Remove one of the two",
            "existing-cluster,mine.yaml,cannot be combined with -Dexisting-cluster", "proxy,none,cannot add latency"})
    void conflictingPropertiesAreRefused(String name, String value, String error) {
        assertThatThrownBy(() -> new RunProperties(Map.of("sites", SITES, name, value)).run(1))
                .isInstanceOf(BadChoice.class).hasMessageStartingWith("-Dsites=").hasMessageContaining(error);
    }

    @Test
    void helpListsTheSitesByCloud() {
        assertThat(new RunProperties(Map.of("sites", "help")).help().orElseThrow())
                .contains("tencent (16 regions)", " ca-central-1 ca-west-1* ");
    }
}
