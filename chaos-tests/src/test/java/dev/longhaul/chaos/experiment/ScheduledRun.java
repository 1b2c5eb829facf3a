package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.cluster.Altered;
import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.RunSink;
import dev.longhaul.chaos.engine.ImageNames;
import dev.longhaul.chaos.experiment.CpuStarvation.Totals;
import dev.longhaul.chaos.experiment.Scheduler.Slot;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.scenario.Plan;
import dev.longhaul.chaos.scenario.Plan.CellPlan;
import dev.longhaul.chaos.scenario.Plan.WorldPlan;
import dev.longhaul.chaos.scenario.RunConfig;
import dev.longhaul.chaos.scenario.RunProperties;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.RunWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Runs the real scheduler on simulated clusters, with a budget in simulated time and a host whose lag is given. */
final class ScheduledRun {
    private final Map<String, String> properties = new TreeMap<>(
            Map.of("cluster", "simulated", "regions", "single-zone", "timeouts", "150-300", "protection", "none"));
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private TimeBudget budget = new TimeBudget(Long.MAX_VALUE, Long.MAX_VALUE);
    private Lag lag = Lag.NONE;
    private long starvedUntil;
    private long saturatedUntil;
    private long backloggedUntil;
    private long engineOverloadedUntil;
    private int clusters = 1;
    private UnaryOperator<Backend> backends = UnaryOperator.identity();
    private UnaryOperator<CellPlan> cells = UnaryOperator.identity();
    private Optional<List<RunEvent>> interruption = Optional.empty();

    ScheduledRun(Map<String, String> properties) {
        this.properties.putAll(properties);
    }

    ScheduledRun until(long deadline, long hardEnd) {
        budget = new TimeBudget(deadline, hardEnd);
        return this;
    }

    ScheduledRun until(long deadline) {
        return until(deadline, Long.MAX_VALUE);
    }

    ScheduledRun onOverloadedHost() {
        lag = new Lag(40_000_000, 40_000_000);
        return this;
    }

    /** Other programs saturate the CPUs from the start of the run until this instant. */
    ScheduledRun starvedUntil(long end) {
        starvedUntil = end;
        return this;
    }

    /** This many clusters are open at once, and they saturate the CPUs until an instant. */
    ScheduledRun saturatedBy(int count, long end) {
        clusters = count;
        saturatedUntil = end;
        return this;
    }

    /** The saturation leaves no idle time at all until this instant. */
    ScheduledRun backloggedUntil(long end) {
        backloggedUntil = end;
        return this;
    }

    ScheduledRun engineOverloadedUntil(long end) {
        engineOverloadedUntil = end;
        return this;
    }

    ScheduledRun withBackend(UnaryOperator<Backend> wrapper) {
        backends = wrapper;
        return this;
    }

    ScheduledRun withCells(UnaryOperator<CellPlan> change) {
        cells = change;
        return this;
    }

    /** Opens built-in nodes for every system, and alters their faults. */
    ScheduledRun withFaults(Altered altered) {
        return withBackend(backend -> (Backend) Proxy.newProxyInstance(Backend.class.getClassLoader(),
                new Class<?>[]{Backend.class}, (proxy, method, arguments) -> {
                    try {
                        boolean product = method.getName().equals("cluster") && arguments.length == 5;
                        Object result = product
                                ? Cluster.open(backend, (World) arguments[0],
                                        (NodeOptions) arguments[2],
                                        (Streams) arguments[3],
                                        (RunSink) arguments[4])
                                : method.invoke(backend, arguments);
                        return result instanceof Cluster cluster ? altered.of(cluster) : result;
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                }));
    }

    /** Ends the run as Ctrl-C does, after these further events. */
    ScheduledRun interruptedAfter(RunEvent... events) {
        interruption = Optional.of(List.of(events));
        return this;
    }

    Run run(Path parent) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory(parent, "runs").resolve("run");
        RunConfig config = new RunProperties(properties).run(1);
        Plan plan = new Plan(Plan.of(config).worlds().stream()
                .map(world -> new WorldPlan(world.world(), world.cells().stream().map(cells).toList())).toList());
        try (Backend backend = backends.apply(Backend.open("simulated", ImageNames.DEFAULTS))) {
            Header header = new Header(config, plan, backend, List.of(), "run", Instant.EPOCH);
            RunWriter writer = new RunWriter(directory, header.running());
            List<TrialQueue> queues = Scheduler.queues(plan, false);
            ClusterLimit limit = new ClusterLimit(clusters, clusters, since -> lag, () -> 0, line -> {});
            Console console = new Console(new PrintStream(out, true, StandardCharsets.UTF_8)).showing(Display.VERBOSE);
            TrialLog log = new TrialLog(writer, console, config.suites(),
                    new RunProgress(queues, limit, Long.MAX_VALUE, true));
            new Scheduler(queues, budget, limit, backend::now, log)
                    .run(inTurn(new ClusterWorker(backend, new RunSystems(config, backend), writer, header.running(),
                            log, ago -> cpuAt(backend.now() - ago))));
            if (interruption.isPresent()) {
                interruption.get().forEach(writer::accept);
                Experiment.interrupt(backend, writer, header, 0, log);
            } else {
                header.trialsEnded(backend.now(), 0, log);
                writer.header(header.ended(ExitCode.AS_WANTED));
                writer.close();
            }
        }
        return RunReader.read(directory);
    }

    private Totals cpuAt(long instant) {
        return new Totals(Math.min(instant, saturatedUntil), Math.min(instant, starvedUntil),
                Math.min(instant, backloggedUntil), Math.min(instant, engineOverloadedUntil));
    }

    /** A simulation runs one cluster at a time, so the workers take turns once all of them hold a slot. */
    private Consumer<Slot> inTurn(ClusterWorker worker) {
        CountDownLatch waiting = new CountDownLatch(clusters);
        return slot -> {
            waiting.countDown();
            while (waiting.getCount() > 0) {
                Thread.yield();
            }
            synchronized (worker) {
                worker.accept(slot);
            }
        };
    }

    String printed() {
        return out.toString(StandardCharsets.UTF_8);
    }
}
