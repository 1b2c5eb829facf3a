package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Info;
import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.container.Engine;
import dev.longhaul.chaos.container.Host;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.DockerClientFactory;

/** Treats the engine as one in a VM, as on macOS. The host must otherwise be idle. */
@Timeout(600)
class RemoteEngineAcceptance {
    private final DockerClient engine = DockerClientFactory.lazyClient();
    @TempDir
    private Path runs;
    private String linux;
    private String image;

    @BeforeEach
    void leaveLinux() {
        linux = System.setProperty(Host.LINUX, "false");
        Containers.system("etcd");
        image = Containers.setup().images().node().name();
    }

    @AfterEach
    void returnToLinux() {
        System.setProperty(Host.LINUX, Objects.requireNonNullElse(linux, "true"));
    }

    private Finished kills() throws IOException {
        return new Experiment(new RunProperties(Map.of("systems", "etcd", "regions", "single-zone", "suites",
                "TimeToLeader", "faults", "kill", "trials", "2", "twin", "off")).run(1), System.out).run(runs);
    }

    @Test
    void anIdleEngineKeepsItsTrialsAndItsSizeIsRecorded() throws IOException {
        Finished finished = kills();

        Info info = engine.infoCmd().exec();
        String memory = info.getMemTotal() / 1024 / 1024 + " MiB";
        assertThat(finished.analysis().run().header().backendFacts())
                .containsEntry("engine_cores", info.getNCPU().toString()).containsEntry("engine_memory", memory);
        assertThat(finished.report()).content().contains(memory, "in a VM or on another machine");
        assertThat(finished.analysis().run().trials()).hasSize(2).allMatch(TrialRecord::valid);
    }

    @Test
    void anOverloadedEngineDoesNotCountAgainstTheProduct() throws IOException {
        String loops = "for i in $(seq $((2 * $(nproc)))); do while :; do :; done & done; sleep 300";
        String load = engine.createContainerCmd(image).withLabels(Map.of(Engine.LABEL, "load"))
                .withEntrypoint("/bin/sh", "-c", loops)
                .withHostConfig(HostConfig.newHostConfig().withNetworkMode("none")).exec().getId();
        try {
            engine.startContainerCmd(load).exec();
            Finished finished = kills();

            assertThat(finished.analysis().run().trials()).isNotEmpty().last().extracting(TrialRecord::cause)
                    .isEqualTo(TrialCause.HOST_BUSY);
            assertThat(finished.report()).content().contains("The container engine or the host was overloaded");
        } finally {
            engine.removeContainerCmd(load).withForce(true).exec();
        }
    }
}
