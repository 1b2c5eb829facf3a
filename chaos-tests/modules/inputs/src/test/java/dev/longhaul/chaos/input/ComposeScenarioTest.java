package dev.longhaul.chaos.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.compose.ComposeCli;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.schedule.ScheduleChoice;
import dev.longhaul.regions.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Schedules for a project with four services in a topology with three nodes. No container starts. */
class ComposeScenarioTest {
    @TempDir
    private Path folder;
    private Path project;

    @BeforeEach
    void writeProject() throws IOException {
        try {
            ComposeCli.find();
        } catch (EngineException missing) {
            Assumptions.abort(missing.getMessage());
        }
        Files.writeString(folder.resolve("compose.yaml"),
                "services: {a: {image: x}, b: {image: x}, c: {image: x}, lb: {image: x}}");
        project = Files.writeString(folder.resolve("shop.yaml"), """
                compose: compose.yaml
                topology: us-eu-ap
                regions: {us-east-1: [a], eu-west-1: [b], ap-northeast-1: [c, lb]}
                clients: {connect: "lb:80"}
                write: {ask: "PUT /${key}", body: "${value}"}
                read: {ask: "GET /${key}"}
                """);
    }

    private Path scenario(String head, String target) throws IOException {
        return Files.writeString(folder.resolve("scenario.yaml"),
                head + "\nschedule: [{at: 1s, fault: kill, target: " + target + ", for: 1s}]");
    }

    private static Target target(RunConfig config) {
        return ((ScheduleChoice.Given) config.schedules().get(0)).schedule().steps().get(0).fault().target();
    }

    @Test
    void aScenarioTakesTheTopologyAndTheServicesOfItsProject() throws IOException {
        RunConfig config = new RunProperties(Map.of()).scenario(scenario("system: shop.yaml", "service lb"), 1);

        assertThat(config.worlds()).extracting(World::name).containsExactly("us-eu-ap");
        assertThat(target(config)).isEqualTo(Target.node(3));
    }

    @Test
    void theScenariosTopologyOverridesTheProjects() throws IOException {
        RunConfig config = new RunProperties(Map.of("systems", project.toString()))
                .scenario(scenario("topology: three-az", "node 3"), 1);

        assertThat(config.worlds()).extracting(World::name).containsExactly("three-az");
        assertThat(target(config)).isEqualTo(Target.node(3));
    }

    @Tag("long")
    @Test
    void aScheduleFileNamesServicesToo() throws IOException {
        String schedule = scenario("", "service b").toString();

        assertThat(target(new RunProperties(Map.of("faults", schedule)).scenario(project, 1)))
                .isEqualTo(Target.node(1));
    }

    @Test
    void anAbsentTargetIsRefusedAtItsPlace() throws IOException {
        for (List<String> wrong : List.of(List.of("node 4", "has nodes 0 to 3"),
                List.of("service d", "(valid services: a, b, c, lb)"))) {
            Path file = scenario("system: shop.yaml", wrong.get(0));
            assertThatThrownBy(() -> new RunProperties(Map.of()).scenario(file, 1))
                    .hasMessageContainingAll("scenario.yaml:2:", wrong.get(1));
        }
    }
}
