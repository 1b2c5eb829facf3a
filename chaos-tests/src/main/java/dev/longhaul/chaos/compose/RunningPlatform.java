package dev.longhaul.chaos.compose;

import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.results.record.RunEvent;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import org.apiguardian.api.API;

/** The {@link Platform} of one cluster. Its methods throw {@link EngineException}, and texts may contain secrets. */
@API(status = API.Status.INTERNAL)
public interface RunningPlatform {
    /** Is called on the platform's threads. */
    interface Listener {
        void note(RunEvent.Note.Kind kind, String text);

        /** No output may show this value from now on. */
        void secret(String value);

        /** A container of the pod has started. */
        void started(String pod);

        /** The platform itself has failed, so no figure counts. */
        void failed(String why);
    }

    /** Waits until the platform is ready, for as long as {@code goesOn} holds. */
    void start(Listener listener, BooleanSupplier goesOn) throws InterruptedException;

    /** Installs the system, without waiting for its pods. */
    void install() throws InterruptedException;

    /** Notes where the pods run, and every change from now on. */
    void beginNotes();

    /** The node on which a pod is running. */
    OptionalInt nodeOf(String pod);

    /** Returns the shell command with which a pod's node runs a script inside the pod. */
    String inPod(String pod, String script);

    /** The pods of a restarted node are not ready, whatever the platform still believes. */
    void restarted(int node);

    /** Whether a running node is ready to forward connections. Never waits. */
    boolean forwards(int node);

    /** Names a node or pod that is not ready. */
    Optional<String> unready();

    /** Like {@link #unready()}, without the product's own pods. */
    Optional<String> broken();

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
