package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.cluster.Altered;
import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.RunSink;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.plan.Plan.WorldPlan;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.runner.console.Console;
import dev.longhaul.chaos.runner.console.Display;
import dev.longhaul.chaos.runner.host.CpuStarvation.Totals;
import dev.longhaul.chaos.scheduler.Capacity;
import dev.longhaul.chaos.scheduler.OpenCluster;
import dev.longhaul.chaos.scheduler.OpenCluster.State;
import dev.longhaul.chaos.scheduler.Scheduler;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.store.RunWriter;
import dev.longhaul.results.verdict.ExitCode;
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
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Runs a plan on simulated clusters, one at a time, on a host whose load is given. */
public final class ScheduledRun {
    private final Map<String, String> properties = new TreeMap<>(
            Map.of("cluster", "simulated", "regions", "single-zone", "timeouts", "150-300", "protection", "none"));
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private boolean busy;
    private boolean decision;
    private Optional<RunConfig> standIn = Optional.empty();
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

    /** Plans a product that has its own timeouts, although the simulation cannot open it. */
    ScheduledRun withoutImages() {
        standIn = Optional.of(new RunProperties(Map.of("cluster", "simulated")).run(1));
        properties.keySet().removeAll(List.of("timeouts", "protection"));
        return this;
    }

    ScheduledRun asDecision(boolean wanted) {
        decision = wanted;
        return this;
    }

    ScheduledRun onOverloadedHost() {
        busy = true;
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

    public ScheduledRun engineOverloadedUntil(long end) {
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

    public Run run(Path parent) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory(parent, "runs").resolve("run");
        RunConfig config = decision ? new RunProperties(properties).decision(1) : new RunProperties(properties).run(1);
        Plan plan = new Plan(Plan.of(config).worlds().stream()
                .map(world -> new WorldPlan(world.world(), world.cells().stream().map(cells).toList())).toList());
        try (Backend backend = backends.apply(BackendFactory.open("simulated", ImageNames.DEFAULTS))) {
            Header header = new Header(config, plan, backend, List.of(), "run", Instant.EPOCH);
            RunWriter writer = new RunWriter(directory, header.running());
            Capacity capacity = config.backend().equals(Backend.SIMULATED)
                    ? Capacity.SIMULATED
                    : new Capacity(Double.POSITIVE_INFINITY, 1, false);
            Dispatcher dispatcher = new Dispatcher(new Scheduler(plan, capacity, Long.MAX_VALUE), backend::now) {
                /** A simulation runs one cluster at a time, so this stands for neighbors that yield whenever asked. */
                @Override
                synchronized boolean sharesHost(OpenCluster cluster) {
                    return clusters > 1 && (cluster.state() != State.RUNNING || !cluster.step().alone());
                }
            };
            Console console = new Console(new PrintStream(out, true, StandardCharsets.UTF_8)).showing(Display.VERBOSE);
            TrialLog log = new TrialLog(writer, console, config.suites(), dispatcher::progress);
            ClusterWorker worker = new ClusterWorker(backend, new RunSystems(standIn.orElse(config), backend), writer,
                    header.running(), log,
                    new HostView(_ -> ago -> cpuAt(backend.now() - ago), _ -> OptionalLong.empty(), () -> busy),
                    Long.MAX_VALUE);
            new PlanExecution(config, dispatcher, writer, console, log).run(worker);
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

    public String printed() {
        return out.toString(StandardCharsets.UTF_8);
    }
}
