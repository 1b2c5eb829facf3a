package dev.longhaul.chaos.container.compose;

import dev.longhaul.chaos.container.ServicePods;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Software such as Kubernetes, which runs in a project's services and runs the system under test in its own pods. */
public interface Platform {
    /** A job that belongs to no region. It survives every fault, and reaches each node that is not isolated. */
    Optional<ComposeStack.Node> hub();

    /** A line that introduces the system. */
    String summary();

    /** Returns a digest of each input of the workload, by a name for messages. */
    Map<String, Digest> digests();

    /** The names of the releases that a step can upgrade. */
    List<String> charts();

    /** What needs {@code -Dprivileged}, with the reasons. */
    List<String> privileges();

    List<String> warnings();

    /** @throws EngineException if an image of the pods is unavailable */
    void pull();

    /** Starts nothing. */
    RunningPlatform attach(Host host);

    /**
     * The cluster in which the platform runs.
     *
     * @param sites the site of each node
     * @param label the run's label
     * @param folder a private directory that is removed with the run
     */
    record Host(ServicePods pods, List<String> sites, String label, Path folder) {}
}
