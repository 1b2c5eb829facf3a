package dev.longhaul.chaos.container.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment;
import dev.longhaul.chaos.runner.console.Summary;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunEvent.Exited;
import dev.longhaul.results.record.RunEvent.Recovered;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that fail to start after a kill. {@code .ci/full compose} runs this class. */
@Tag("acceptance")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class CrashLoopIT {
    private static final Path PROJECTS = Path.of("src/test/resources/compose");

    @TempDir
    private Path folder;

    private Analysis run(Path scenario) throws IOException {
        return new Experiment(new RunProperties(Map.of()).scenario(scenario, 1), System.out)
                .run(folder.resolve("runs")).analysis();
    }

    private Analysis restartNodeOne(String system) throws IOException {
        return run(Files.writeString(folder.resolve("scenario.yaml"), "system: " + system
                + "\ntopology: us-eu-ap\nlength: 8s\nschedule: [{at: 1s, fault: restart, target: node 1}]\n"));
    }

    private static <T extends RunEvent> List<T> events(Run run, Class<T> type, int node) {
        return run.events().stream().filter(type::isInstance).map(type::cast).filter(one -> one.node() == node)
                .toList();
    }

    @Test
    void serversServeOnlyAfterTheirUnsealServiceHasReturned() throws IOException {
        Containers.requireCompose();
        Containers.system("openbao");
        Analysis analysis = run(PROJECTS.resolve("crash-loop/scenario.yaml"));
        Run run = analysis.run();
        long returned = run.faults().get(0).healBegun();
        assertThat(run.steps()).singleElement().matches(step -> step.needed()
                && step.step().equals("unseal unsealer after its restart")
                && step.trial().equals(run.trials().get(0).trial()));
        for (int server : List.of(2, 3)) {
            assertThat(events(run, Exited.class, server)).isNotEmpty()
                    .allMatch(exit -> exit.status().equals("status 1") && exit.error().matches("(?i).*seal.*"));
            assertThat(events(run, Recovered.class, server)).singleElement()
                    .matches(back -> back.serves() && back.t() > returned);
        }
        for (String text : List.of(Files.readString(run.directory().resolve("report.md")), Summary.of(analysis))) {
            assertThat(text).doesNotContain("healed after").containsSubsequence(
                    "bao2 (us-east-2) exits with status 1", "bao2 (us-east-2) serves clients again");
        }
        assertThat(Summary.of(analysis).lines().filter(line -> line.matches("bao\\d in .*"))).hasSize(3);
        assertThat(run.directory().resolve("decision.html")).content()
                .doesNotContain("No valid trial measured a fault", "No failover was measured");
    }

    @Test
    void aClusterHasNotRecoveredWhileAServiceKeepsCrashing() throws IOException {
        Containers.requireCompose();
        Containers.system("valkey");
        Files.copy(PROJECTS.resolve("pair/longhaul.yaml"), folder.resolve("longhaul.yaml"));
        Files.writeString(folder.resolve("compose.yaml"), Files.readString(PROJECTS.resolve("pair/compose.yaml"))
                .replaceFirst("command: (.*replicaof.*)", """
                        command: [sh, -c, "mkdir /tmp/lock && exec $1"]
                            restart: always
                            healthcheck: {test: valkey-cli ping, interval: 1s}"""));
        Run run = restartNodeOne("longhaul.yaml").run();
        assertThat(run.trials().get(0).reason()).contains("replica did not stay up");
        assertThat(run.trials().get(0).recovery().orElseThrow().redundant()).isZero();
        assertThat(run.directory().resolve("report.md")).content()
                .containsSubsequence("container restarted after", "not seen to recover", "Last error: see ")
                .doesNotContain("File exists");
    }

    @Test
    void aDescribedNodeReportsItsExitWithoutSecrets() throws IOException {
        Containers.system("openbao");
        Files.writeString(folder.resolve("flaky.yaml"), Files.readString(Path.of("systems/openbao.yaml")).replace(
                "[bao, server, -config=/openbao.hcl]",
                "[sh, -c, 'if ! mkdir /tmp/first && mkdir /tmp/second; then sleep 1;"
                        + " echo FATAL bad key ${secret.seal}; echo bye; exit 7; fi;"
                        + " exec bao server -config=/openbao.hcl']"));
        Run run = restartNodeOne("flaky.yaml").run();
        assertThat(events(run, Exited.class, 1)).extracting(Exited::error).containsExactly("FATAL bad key (secret)");
        assertThat(run.faults().get(0).proof()).contains("a node exited after its restart");
        assertThat(run.directory().resolve("report.md")).content().doesNotContain("healed after")
                .containsSubsequence("exits with status 7", "is ready again");
    }
}
