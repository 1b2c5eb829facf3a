package dev.longhaul.chaos.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.plan.Plan;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SettingsTest {
    @Test
    void everyNameIsUniqueAndEveryDefaultParses() {
        assertThat(Settings.all()).flatExtracting(Setting::spellings).doesNotHaveDuplicates();
        for (Mode mode : Mode.values()) {
            assertThat(Settings.in(mode)).filteredOn(setting -> !setting.defaultText().equals(Setting.UNSET))
                    .allSatisfy(setting -> assertThat(setting.read(Map.of())).isNotNull());
        }
    }

    @Test
    void everyPropertyHasHelpAndCatchesATypo() {
        for (Setting<?> setting : Settings.all()) {
            assertThat(new RunProperties(Map.of(setting.name(), "help")).help().orElseThrow())
                    .contains("Default: " + setting.shownDefault()).doesNotContain("`", "](");
            String typed = Settings.typedName(setting.name());
            if (typed.length() > 3) {
                assertThatThrownBy(() -> new RunProperties(Map.of(typed + "x", "1")))
                        .hasMessageContainingAll("did you mean", typed);
            }
        }
    }

    @Test
    void theDefaultOfTheCommandBeatsThatOfALaterMode() {
        for (Mode command : List.of(Mode.RUN, Mode.DECISION)) {
            SettingValues values = new SettingValues(Map.of());
            values.enter(command);
            values.enter(Mode.NO_PROXY);

            assertThat(values.text(Settings.REGIONS)).isEqualTo(command == Mode.RUN ? "single-zone" : "us-eu-ap");
        }
    }

    @Test
    void theEffectiveSettingsHaveTheValuesThatApply() {
        Map<String, String> given = Map.of("systems", "etcd", "topology", "three-az", "trials", "3", "verbose", "");

        assertThat(new RunProperties(given).run(7).settings())
                .containsAllEntriesOf(Map.of("regions", "three-az", "timeouts", "default", "cluster", "containers",
                        "client.rate", "5", "seed", "7"))
                .doesNotContainKeys("budget", "for", "protection", "verbose");
    }

    @Test
    void theTrialsOfEveryCellHaveTheSettingsOfTheRun() {
        RunConfig config = new RunProperties(Map.of("regions", "three-az", "client.rate", "5")).run(7);

        assertThat(Plan.of(config).cells()).hasSize(4).allSatisfy(cell -> assertThat(
                cell.with(Map.of()).in(config.worlds().get(0)).settings().get(Settings.CLIENT_RATE)).isEqualTo(5));
    }
}
