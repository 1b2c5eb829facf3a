package dev.longhaul.chaos.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.HostConfig;
import java.util.Map;
import java.util.Optional;

/**
 * The run and the cluster that a container or network belongs to. {@link Sweep} finds both by their labels.
 *
 * @param run the run's label
 * @param cluster a name that is unique within the engine
 */
record Owner(Engine engine, String run, String cluster) {
    /** How the name of each Compose project of a run begins. */
    static String projectPrefix(String run) {
        return "longhaul-%.8s-".formatted(run);
    }

    DockerClient client() {
        return engine.client();
    }

    CreateContainerCmd newContainer(String image, HostConfig host) {
        return engine.newContainer(image, labels(), host);
    }

    Optional<OpenFiles> openFiles(String image) {
        return engine.openFiles(image, labels());
    }

    Map<String, String> labels() {
        return Map.of(Engine.LABEL, run, Engine.CLUSTER_LABEL, cluster);
    }

    /** The environment entry by which the harness recognizes the run's processes on this kernel. */
    String mark() {
        return Engine.RUN + "=" + run;
    }
}
