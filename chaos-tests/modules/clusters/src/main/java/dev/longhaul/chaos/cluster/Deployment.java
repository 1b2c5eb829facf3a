package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Login;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Wires;
import dev.longhaul.chaos.client.probe.DeclaredKeys;
import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunEvent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * One cluster of a {@link SystemUnderTest}, from before its start to its end. Whatever was agreed at its set-up stays in here. Methods may be called
 * by several threads.
 */
public interface Deployment {
    /**
     * Once, before any node is started or asked: begins what asks them, where that is a program of its own.
     *
     * @param notes for what it has to tell
     * @throws RuntimeException if it cannot be had
     */
    default void begin(RunNotes notes) {
    }

    /**
     * Once, before any process starts: has the output of the processes kept, if the system supports that.
     *
     * @param run the run directory; empty if there is none
     */
    default void keepLogs(Optional<Path> run, String cluster) {
    }

    /** Takes what a deployment learns about its cluster as a whole. */
    interface Observer {
        /** Records a text without secrets for the report. */
        void note(RunEvent.Note.Kind kind, Reason text, List<RunEvent.Resource> resources);

        /** Records what Longhaul has just done in an operator's place, to bring a restarted node back. */
        default void manualStep(String text, long nanos) {
        }

        /** Ends the cluster for a reason that does not count against the system. */
        void failed(ClusterFailure why);
    }

    /** Called once, before any process starts. */
    default void reportTo(Observer observer) {
    }

    /** Takes the output of the next start of a process, line by line. */
    default Consumer<String> log(int process) {
        return line -> {};
    }

    /** Lines to append to the failure of a process: its errors, and the path of its log. Empty if no log is kept. */
    default Optional<String> explain(int process) {
        return Optional.empty();
    }

    /** The line that best explains the exit of a process, without secrets. Empty if no log is kept. */
    default String lastError(int process) {
        return "";
    }

    /** Whether {@link #begin} and {@link #clients} start processes. */
    default boolean asksByPrograms() {
        return false;
    }

    /** How a node, or what is beside them, is started, also again after its end. */
    Launch launch(int process);

    /** Starts a node that is an object in the harness's JVM, and has no {@link #launch}. Closing it ends it. Empty where nodes are processes. */
    default Optional<AutoCloseable> startInHarness(int node) {
        return Optional.empty();
    }

    /** Whether a process beside the nodes says with this line that it can be used. */
    default boolean isReady(int companion, String line) {
        return true;
    }

    /** Finds out what the next life of a node does; one for each life. */
    Watch watch(int node);

    /** Whether the node first starts after {@link #admit()}, because the running cluster has to add it. */
    default boolean joinsLater(int node) {
        return false;
    }

    /** Adds the nodes that join later to the cluster. Called once, when all other nodes run. */
    default void admit() {
    }

    /**
     * Once, when every node has said that it runs: whatever has to be done before the cluster can be used. Returns when it can.
     *
     * @throws ClusterFailure if it cannot
     */
    default void setUp() {
    }

    /**
     * Once, when the cluster can be used: sees whether what is going to be read of it is what it says.
     *
     * @throws RuntimeException naming what would be read wrongly, for nothing may be held against the system then
     */
    default void rehearse() {
    }

    /** Runs {@link #setUp} and {@link #rehearse}. Returns false if they failed, and the user keeps the cluster. */
    default boolean becomesUsable() {
        setUp();
        rehearse();
        return true;
    }

    /** The same for who leads alone, after a fault that is over: that a leader has changed can be seen no earlier. */
    default void compareLeaders() {
    }

    /**
     * Returns when a node that has just answered for the first time in a life has become steady, or may be taken for that: before, no fault that
     * is to be measured may begin. Called beside {@link #setUp()}.
     */
    default void settle(int node, Watch.Running life) throws InterruptedException {
    }

    /** Nanoseconds that a node which has been started has until it answers. */
    default long startsWithin() {
        return 30_000_000_000L;
    }

    /** Whether a node answers within that time, whatever it says. */
    boolean answers(int node, Duration patience);

    /** Whether a node says that it began without data and does not vote yet. */
    default boolean waitsToVote(int node) {
        return false;
    }

    /** What a node says of who leads; empty if it does not answer. Needed of systems that already run, which have no {@link #watch}. */
    default Optional<Answer> status(int node, Duration patience) throws InterruptedException {
        return Optional.empty();
    }

    /** What people use at any of its nodes until somebody withdraws it. */
    default List<Withdrawable> withdrawables() {
        return List.of();
    }

    /**
     * What whoever runs the system has to do, in this order, that it does not do by itself.
     *
     * @param fault in effect, or healed
     * @param purpose {@link ManualStep.Purpose#RECOVERY}: after the fault, so that somebody is served again; {@link ManualStep.Purpose#RETURN}: after
     *            its end, so that all is as before
     */
    default List<Step> steps(Effect fault, ManualStep.Purpose purpose) {
        return List.of();
    }

    /** Asks the node that leads to hand its leadership to another; whether it was asked, and will. */
    default boolean handOver(int leader, int to) {
        return false;
    }

    /** Empty if the system takes no operator steps. */
    default Optional<OperatorRequests> operatorRequests() {
        return Optional.empty();
    }

    /** How to fill the cluster and move its data; empty if Longhaul cannot. */
    default Optional<DataStore> store() {
        return Optional.empty();
    }

    /** When a fault is over: waits until all is as it was before it. What is missing then, or empty. */
    default Optional<Reason> restored() {
        return Optional.empty();
    }

    /** Runs the health checks of the supporting processes once, and describes the first failure. */
    default Optional<Reason> unhealthy() throws InterruptedException {
        return Optional.empty();
    }

    /** See {@link Cluster#placement()}. */
    default Optional<CompanionPlacement> placement() {
        return Optional.empty();
    }

    /** After a health check times out: throws {@link ClusterFailure} if a component of Longhaul caused that. */
    default void requireOwnParts() {
    }

    /** What a node has printed, as people may see it: without what was agreed at the set-up. */
    default String shown(String printed) {
        return printed;
    }

    /** The secrets that requests can use, such as a token that the setup has kept, by name. Never print them. */
    default Map<String, String> secrets() {
        return Map.of();
    }

    /** Nanoseconds that clients wait for an answer where they stay with the node nearest to them; empty: they ask the leader. */
    default OptionalLong stay() {
        return OptionalLong.empty();
    }

    /**
     * The nodes to which a region's clients connect, in the order in which they try them. Empty if any node will do.
     *
     * @param nearest all nodes, by their distance from that region
     */
    default Optional<List<Integer>> endpoints(int client, List<Integer> nearest) {
        return Optional.empty();
    }

    /** Whether an answer may take longer than the distance between clients and nodes explains: clients wait until their time-out then. */
    default boolean answersLate() {
        return false;
    }

    /** Returns whether clients try every node while their first choice fails. */
    default boolean takesDetours() {
        return false;
    }

    /** Whether clients can delete a key. */
    default boolean canDelete() {
        return false;
    }

    /** Returns how clients log in, if they do. The first call may send requests. */
    default Optional<Login> login() {
        return Optional.empty();
    }

    /**
     * Sets the application's login up, if the system has one. Only the first call sends requests.
     *
     * @param required whether a failed setup is an error, instead of a warning
     */
    default void prepareLogin(boolean required) {
    }

    /** Returns whether {@link #prepareLogin} has succeeded, so that later {@link #clients} can log in. */
    default boolean logsIn() {
        return false;
    }

    /** Returns the keys that {@link #clients} use, if the system must know a key before its first value. */
    default Optional<DeclaredKeys> declaredKeys() {
        return Optional.empty();
    }

    /** Whether a read may be old by all that the system promises. */
    default boolean readsLocally() {
        return false;
    }

    /** Sets up named operations, so that later {@link #clients} can send them. The cap applies to their cleanup. */
    default void prepare(List<String> operations, long rateCap) throws InterruptedException {
    }

    /** How clients reach it. Called once for each load, after {@link #setUp()}. */
    Transport.Maker clients(Wires wires);

    /** Last of all, when the cluster ends: gives up what was opened to ask its nodes. */
    default void end() {
    }
}
