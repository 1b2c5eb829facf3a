package dev.longhaul.chaos.junit;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Calibration;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.junit.service.ServiceSystem;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.chaos.trial.ProbeWatch;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.record.FailedTest;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.store.RunDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One test's backend, cluster and run directory, from before the test until nothing of it is left. */
final class TestSession implements AutoCloseable {
    private static final int CALIBRATIONS = 5;
    /** Processes in the history that Longhaul's own clients have. */
    private static final int LOADS = 1_000_000;

    private final ClusterChoice choice;
    private final Backend backend;
    private final Recording recording;
    private final Cluster cluster;
    private final Streams random;
    private final Thread hook;
    private TestTrials trials;
    private TestCluster nodes;
    private Loads loads;
    private Faults faults;
    private TestRun run;
    private Recorder recorder;
    private volatile boolean closed;

    private TestSession(ClusterChoice choice, Backend backend, TestSystem system, Recording recording)
            throws IOException {
        this.choice = choice;
        this.backend = backend;
        this.recording = recording;
        this.random = new Streams(choice.seed());
        this.cluster = cluster(system);
        this.hook = new Thread(this::interrupted, "longhaul-interrupted");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /**
     * Opens all and waits for a first leader.
     *
     * @param directory of the run; an earlier run in it is moved aside
     * @param command the line that repeats the test
     */
    static TestSession open(ClusterChoice choice, Path directory, String command) throws IOException {
        Backend backend = backend(choice);
        if (choice.backend().equals(Backend.AUTO) && backend.description().simulated()) {
            System.err.println("Longhaul: using the simulated backend (" + backend.reason() + ")");
        }
        TestSession session;
        long opened = backend.now();
        try {
            TestSystem system = system(choice, backend);
            RunDirectories.inPlace(directory);
            backend.keepIn(directory);
            session = new TestSession(choice, backend, system, Recording.begin(directory, choice, backend, system,
                    command + (backend.description().packets() ? " -Dlonghaul.links=packets" : "")));
        } catch (RuntimeException | IOException failed) {
            backend.close();
            throw failed;
        }
        try {
            session.begin(opened);
            return session;
        } catch (RuntimeException failed) {
            session.close();
            throw failed;
        }
    }

    private static TestSystem system(ClusterChoice choice, Backend backend) {
        try {
            return TestSystem.of(choice, backend);
        } catch (BadChoice missing) {
            throw choice.place().refused("system", '"' + missing.value() + '"', missing.cure(), missing);
        }
    }

    private Cluster cluster(TestSystem system) throws IOException {
        try {
            return system.start().open(random.named("cluster"), recording);
        } catch (RuntimeException failed) {
            recording.header("failed", ExitCode.HARNESS_FAILED);
            recording.close();
            throw failed;
        }
    }

    private static Backend backend(ClusterChoice choice) {
        try {
            return !choice.cell().own() && choice.backend().equals(Backend.PROCESSES)
                    ? BackendFactory.processesOfOthers()
                    : BackendFactory.open(choice.backend(), choice.images());
        } catch (EngineException | ClusterFailure missing) {
            boolean packets = choice.images().choosesPackets();
            throw choice.place().refused(packets ? "links" : "cluster",
                    '"' + (packets ? LinkServer.PACKETS.text() : choice.backend()) + '"',
                    missing.getMessage().replaceAll("-D(image\\.|links=)", "-Dlonghaul.$1"), missing);
        }
    }

    private void begin(long opened) {
        long cap = new Trials(choice.timeouts(), choice.world(), true).leaderWait();
        boolean led = !cluster.view().isLeaderless()
                && cluster.await(recording.lastUp() + cap, view -> view.recognisedLeader().isPresent());
        Calibration calibration = cluster.calibrate();
        for (int again = 1; !calibration.valid() && again < CALIBRATIONS; again++) {
            calibration = cluster.calibrate();
        }
        trials = new TestTrials(cluster, choice, recording, calibration);
        if (choice.cell().own()) {
            trials.coldStart(opened, led);
        }
        trials.next(TrialKind.QUIET);
        nodes = new TestCluster(cluster, cap, choice.takesLoads(), recording.directory(),
                choice.config().systems().get(0).services());
        // Probes would slow down a simulated test, which can span hours of virtual time.
        loads = new Loads(cluster, trials, nodes,
                backend.description().simulated() ? 0 : choice.config().get(Settings.PROBE_RATE));
        nodes.beforeGoingOn(loads::goOn);
        faults = new Faults(cluster, trials, nodes, loads, random.named("faults"), choice.timeouts());
        run = new TestRun(choice, trials, loads, recording);
        recorder = new Recorder(new Recorder.Site(cluster.id(), cluster.world().clients(), cluster::now, trials::name,
                () -> cluster.view().leader()), choice.takesLoads() ? LOADS : 0, recording::accept);
    }

    long seed() {
        return choice.seed();
    }

    TestCluster nodes() {
        return nodes;
    }

    Loads loads() {
        return loads;
    }

    Faults faults() {
        return faults;
    }

    TestRun run() {
        return run;
    }

    /** @throws IllegalStateException in virtual time, which stands still while a client of the test's own waits */
    Recorder recorder() {
        if (cluster.addresses().isEmpty()) {
            throw new IllegalStateException("a Recorder needs a cluster that runs in real time, but the backend is '"
                    + backend.name() + "'. Use cluster = \"processes\".");
        }
        return recorder;
    }

    /**
     * Heals all and ends all.
     *
     * @param test its name
     * @param failure of the test
     * @return the path of the report, which is written for a test that failed
     */
    Optional<Path> end(String test, Optional<Throwable> failure) throws IOException {
        boolean harness = failure.filter(ClusterFailure.class::isInstance).isPresent();
        List<String> printed = failure.isPresent() ? printed() : List.of();
        try {
            if (!harness) {
                faults.healAtTheEnd();
                loads.stop();
                trials.close();
                ProbeWatch.readAllBack(cluster);
            }
            trials.end();
        } catch (ClusterFailure lost) {
            harness = true;
            throw lost;
        } finally {
            close(harness);
        }
        if (failure.isEmpty()) {
            faults.requireEffects();
            return Optional.empty();
        }
        new FailedTest(test, Stream.of(List.of(failure.get().toString()), lastWords(), printed).flatMap(List::stream)
                .collect(Collectors.joining(System.lineSeparator()))).write(recording.directory());
        return Optional.of(Report.write(recording.directory()));
    }

    /** Of a service's programs that have not ended by themselves; their output goes with the cluster. */
    private List<String> printed() {
        if (choice.service().filter(ServiceSystem::isOfProcesses).isEmpty()) {
            return List.of();
        }
        return IntStream.range(0, choice.world().nodes().size())
                .filter(node -> cluster.lastWords(node).isEmpty() && !cluster.printed(node).isBlank())
                .mapToObj(node -> "last output of node " + node + ": " + cluster.printed(node)).toList();
    }

    /** Of the nodes that ended by themselves where that is no failure of the harness: with what, and what they had printed. */
    List<String> lastWords() {
        return IntStream.range(0, choice.world().nodes().size()).filter(node -> !cluster.lastWords(node).isEmpty())
                .mapToObj(node -> "node " + node + " exited unexpectedly with " + cluster.lastWords(node)).toList();
    }

    private void close(boolean harness) throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        if (recorder != null) {
            recorder.close();
        }
        try (recording) {
            cluster.close();
            recording.end();
            ExitCode exit = Analysis.of(RunReader.readOwn(recording.directory())).evaluation().ending(harness).exit();
            recording.header(harness ? "failed" : "complete", exit);
        } finally {
            unhook();
            backend.close();
        }
    }

    /** What is left when nobody ended it. */
    @Override
    public void close() {
        try {
            close(true);
        } catch (IOException lost) {
            throw new UncheckedIOException(lost);
        }
    }

    private void unhook() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException endingAnyway) {
            // the hook does nothing more: all is closed
        }
    }

    /** In the process's shutdown: what there is stays readable; the janitor removes what is left of the cluster. */
    private void interrupted() {
        if (closed) {
            return;
        }
        try {
            recording.header("interrupted", ExitCode.HARNESS_FAILED);
            recording.close();
            backend.abort();
        } catch (IOException lost) {
            System.err.println("Longhaul could not close the run directory: " + lost.getMessage());
        }
    }
}
