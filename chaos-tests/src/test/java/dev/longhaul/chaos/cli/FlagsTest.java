package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.Setting;
import dev.longhaul.chaos.input.Settings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.CommandSpec;

class FlagsTest {
    private static CommandSpec parsed(String arguments) {
        return Main.line().parseArgs(arguments.split(" ")).subcommand().commandSpec();
    }

    private static Map<String, String> properties(String arguments) {
        return RunProperties.withReleasedNames(parsed(arguments).findOption("-D").<Map<String, String>>getValue());
    }

    @Test
    void everyPropertyIsAFlagUnderEachOfItsNames() {
        StringBuilder line = new StringBuilder("run");
        Settings.all().forEach(property -> property.spellings().forEach(name -> line.append(" --" + name + "=x")));

        assertThat(properties(line.toString())).containsOnlyKeys(Settings.all().stream().map(Setting::name).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"run --regions us-eu-ap", "decision --regions=us-eu-ap", "chaos --topology us-eu-ap",
            "advise -Dtopologies=us-eu-ap", "systems --topology us-eu-ap", "agree --regions us-eu-ap"})
    void allSpellingsSetTheSameProperty(String arguments) {
        assertThat(properties(arguments)).isEqualTo(Map.of("regions", "us-eu-ap"));
    }

    @Test
    void aSwitchTakesNoValueAndANumberMayBeNegative() {
        String arguments = "run --verbose mine.yaml --seed -5 --objective.rto 60s";

        assertThat(properties(arguments)).isEqualTo(Map.of("verbose", "", "seed", "-5", "objective.rto", "60s"));
        assertThat(parsed(arguments).positionalParameters().get(0).<Path>getValue()).hasFileName("mine.yaml");
    }

    @Test
    void argumentsAfterTwoDashesAreNoFlags() {
        assertThat(parsed("run -- --regions").positionalParameters().get(0).<Path>getValue()).hasFileName("--regions");
    }

    @Test
    void flagsOfOneCommandHaveAliasesToo() {
        assertThat(properties("distance --measured none --proxy longhaul"))
                .isEqualTo(Map.of("measured", "none", "links", "longhaul"));
        assertThat(parsed("agree --proxy none").findOption("--links").<List<String>>getValue()).containsExactly("none");
        for (String flag : List.of("--stories", "--animations")) {
            assertThat(parsed("play run " + flag + " out").findOption("--stories").<Optional<Path>>getValue().get())
                    .hasFileName("out");
        }
    }

    @ParameterizedTest
    @CsvSource({"run -Dtwin=off, simulation", "decision --options all, deployments",
            "decision --installation=trial.yaml, existing-cluster"})
    void aNameThatOnlyStoredFilesHaveIsRefusedWithTheRightOne(String arguments, String right) {
        assertThatThrownBy(() -> parsed(arguments)).hasMessageContaining("did you mean -D" + right + "?");
    }

    @Test
    void twoNamesWithDifferentValuesAreRefused() {
        assertThat(BadUsageTest.errors("run", "--regions", "three-az", "--topology", "us-eu-ap")).singleElement()
                .asString().contains("-Dtopology=us-eu-ap: conflicts with -Dregions=three-az");
    }
}
