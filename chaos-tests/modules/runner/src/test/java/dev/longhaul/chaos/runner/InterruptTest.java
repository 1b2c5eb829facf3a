package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.runner.console.Console;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.chaos.runner.console.Progress;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.store.RunWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ctrl-C in the middle of a run that has already recorded two leaders in one term. */
class InterruptTest {
    private final RunConfig config = new RunProperties(
            Map.of("cluster", "simulated", "regions", "us-eu-ap", "timeouts", "800-1200")).run(1);
    private final Plan plan = Plan.of(config);
    private final Backend simulation = BackendFactory.open("simulated", ImageNames.DEFAULTS);
    private final Header header = new Header(config, plan, simulation, List.of(), "run", Instant.EPOCH);
    private RunWriter writer;

    @BeforeEach
    void recordViolation(@TempDir Path runs) throws IOException {
        writer = new RunWriter(runs.resolve("run"), header.running());
        writer.accept(new RunEvent.RoleChanged(1, "c9", "", 0, Role.Leader, 7));
        writer.accept(new RunEvent.RoleChanged(2, "c9", "", 1, Role.Leader, 7));
    }

    @Test
    void simulatedRequestsInFlightDoNotHideTheViolation() throws IOException {
        Cluster cluster = simulation.cluster(plan.worlds().get(0).world(),
                new NodeOptions(plan.cells().get(0).cell().timeouts(), "all"), new Streams(1), writer::accept);
        cluster.start(Workload.writes(100, "k"));
        cluster.advanceTo(cluster.now() + 1_000_000_000L);

        interrupt(simulation);

        assertUnsafeAndUnlocked();
    }

    @Test
    void aFailedCleanupDoesNotHideTheViolation() throws IOException {
        Backend broken = (Backend) Proxy.newProxyInstance(Backend.class.getClassLoader(),
                new Class<?>[]{Backend.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("now")) {
                        return 3L;
                    }
                    throw new IllegalStateException("the engine is gone");
                });

        assertThatThrownBy(() -> interrupt(broken)).hasMessage("the engine is gone");

        assertUnsafeAndUnlocked();
    }

    private void interrupt(Backend backend) {
        TrialLog log = new TrialLog(writer, new Console(new PrintStream(OutputStream.nullOutputStream())),
                config.suites(), () -> Progress.byPace("trials", 0, 0, 0));
        Experiment.interrupt(backend, writer, header, 0, log);
    }

    private void assertUnsafeAndUnlocked() throws IOException {
        assertThat(RunReader.header(writer.directory()).exitCode()).isEqualTo(ExitCode.UNSAFE.code());
        assertThat(writer.directory().resolve("run.lock")).doesNotExist();
    }
}
