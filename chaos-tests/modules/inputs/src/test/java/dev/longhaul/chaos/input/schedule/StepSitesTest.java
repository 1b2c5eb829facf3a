package dev.longhaul.chaos.input.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.regions.World;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepSitesTest {
    private static final List<World> TOPOLOGY = List
            .of(World.load("src/test/resources/site-faults/two-and-a-witness.yaml"));

    @TempDir
    private Path folder;

    private Schedule read(String text) throws IOException {
        return ScheduleReader.read(Files.writeString(folder.resolve("own.yaml"), text), "simulated", TOPOLOGY,
                Settings.IN_FILES).schedule();
    }

    @Test
    void aSavedScheduleHasTheSameSteps() throws IOException {
        Schedule schedule = read("""
                length: 20s
                schedule:
                  - {at: 1s, fault: partition, between: [dc1, dc2], for: end}
                  - {at: 2s, fault: slow, from: cloud, to: dc2, delay: 50ms, for: 3s}
                  - {at: 3s, fault: kill, target: region dc1, for: end}
                """);
        assertThat(schedule.steps()).extracting(step -> step.fault().target())
                .containsExactly(Target.between("dc1", "dc2"), Target.oneWay("cloud", "dc2"), new Target.Region("dc1"));
        assertThat(schedule.steps().get(0).lasts()).isEqualTo(Schedule.TO_THE_END);
        assertThat(read(ScheduleWriter.text(schedule))).isEqualTo(schedule);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            fault: kill, between: [dc1, dc2], for: 1s                     | between: the fault 'kill' acts on nodes
            fault: deaf, between: [dc1, dc2], for: 1s                     | with 'from' and 'to' for one direction
            fault: refuse, between: [dc1, dc2], links: into, for: 1s      | Remove 'links: into'
            fault: partition, between: [dc1, clod], for: 1s               | no site 'clod'; did you mean 'cloud'?
            fault: partition, between: [dc1, dc1], for: 1s                | Name two different sites
            fault: partition, between: [dc1, dc2, cloud], for: 1s         | expected two sites
            fault: partition, between: [dc1, dc2], target: all, for: 1s   | Keep only one of
            fault: partition, from: dc1, for: 1s                          | to: required key is missing
            fault: partition, between: [dc1, dc2]                         | for: required key is missing
            fault: partition, between: [dc1, dc2], for: end               | Add 'length'
            """)
    void aWrongStepIsRefusedAtItsLine(String step, String message) {
        assertThatThrownBy(() -> read("schedule:\n  - {at: 1s, " + step + "}\n")).isInstanceOf(ProfileException.class)
                .hasMessageContainingAll("own.yaml:2:", message);
    }

    @Test
    void aSweepExpandsAListOfPairsButNotAPair() throws IOException {
        assertThat(swept("[dc1, dc2]")).containsExactly("cut_off, between dc1 and dc2, for 1s");
        assertThat(swept("[[dc1, dc2], [dc1, cloud]]")).containsExactly("cut_off, between dc1 and dc2, for 1s",
                "cut_off, between dc1 and cloud, for 1s");
    }

    private List<String> swept(String sites) throws IOException {
        Path file = Files.writeString(folder.resolve("grid.yaml"),
                "{fault: partition, between: " + sites + ", for: 1s}");
        return FaultGrid.read("grid.yaml", "faults", (Yaml.Mapping) Yaml.read(file), TOPOLOGY, "simulated").stream()
                .map(ScheduleChoice.Once::name).toList();
    }
}
