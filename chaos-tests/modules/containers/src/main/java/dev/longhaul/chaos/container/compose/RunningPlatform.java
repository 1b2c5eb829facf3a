package dev.longhaul.chaos.container.compose;

import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunEvent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The {@link Platform} of one cluster. Its methods throw {@link EngineException}, and texts may contain secrets. */
public interface RunningPlatform {
    /** Is called on the platform's threads. */
    interface Listener {
        void note(RunEvent.Note.Kind kind, Reason text, List<RunEvent.Resource> resources);

        /** Tells the user at once. */
        void warn(String text);

        /** No output may show this value from now on. */
        void secret(String value);

        /** A container of the pod has started. */
        void started(String pod);

        /** The platform itself has failed, so no figure counts. */
        void failed(String why);
    }

    /** @param node the node on which it runs; -1 if it does not run */
    record Pod(String name, int node) {}

    /** @param values files that override the release's earlier values */
    record Upgrade(String release, Optional<String> chart, Optional<String> version, List<Path> values) {}

    /** Waits until the platform is ready, for as long as {@code goesOn} holds. */
    void start(Listener listener, BooleanSupplier goesOn) throws InterruptedException;

    /** Installs the system, without waiting for its pods. */
    void install() throws InterruptedException;

    /** Notes where the pods run, and every change from now on. */
    void beginNotes();

    /** Waits until the system has all its pods, and they are ready. */
    void awaitReady() throws InterruptedException;

    /** Changes a release, without waiting for its pods. */
    void upgrade(Upgrade upgrade, Duration timeout) throws InterruptedException;

    /** The latest value that the cluster has had for {@code ${secret.NAME}}. */
    Optional<String> secret(String name);

    /** The pod with this name, or else the pods of the workload with this name. */
    List<Pod> pods(String target);

    /** How many {@link #pods} a target should have. */
    int replicas(String target);

    /** The pods of the workloads to which the clients' Service has led. */
    List<Pod> backends();

    /** Returns the port of a pod's node that leads to this port of the pod. */
    int entry(String pod, int port);

    /**
     * Returns the command with which a pod's node runs a command inside the pod.
     *
     * @param container empty for the pod's default
     */
    List<String> inPod(String pod, String container, List<String> command);

    /** A Perl pattern for the cgroups of the system's present and future pods on a node. */
    String cgroups(int node);

    /** Ends the system's pods on a node cleanly, keeps new ones away until {@link #resume}, and says what it did. */
    String stop(int node, Duration grace);

    void resume(int node);

    boolean isStopped(int node);

    /** The pods of a restarted node are not ready, whatever the platform still believes. */
    void restarted(int node);

    /** Whether a running node is ready to forward connections. Never waits. */
    boolean forwards(int node);

    /** Names a node or pod that is not ready. */
    Optional<Reason> unready();

    /** Like {@link #unready()}, without the product's own pods. */
    Optional<Reason> broken();

    /** Gives the platform's reason why a pod will never start. */
    Optional<String> stuck();

    /** Possible reasons why the system does not work. */
    List<String> hints();

    /** Injects a fault into the pods of these nodes, and returns the proof. */
    String inject(FaultKind kind, List<Integer> nodes);

    void heal(FaultKind kind, List<Integer> nodes);

    /** Ends the platform's helper processes on this host. */
    void close();
}
