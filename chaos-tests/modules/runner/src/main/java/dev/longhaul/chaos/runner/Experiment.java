package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Operator;
import dev.longhaul.chaos.cluster.network.Capability;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.EngineSize;
import dev.longhaul.chaos.container.Host;
import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.StudyRecords;
import dev.longhaul.chaos.input.schedule.Schedule;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Plan.WorldPlan;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.runner.console.Console;
import dev.longhaul.chaos.runner.console.Display;
import dev.longhaul.chaos.runner.host.ClusterCpu;
import dev.longhaul.chaos.runner.host.HostMonitor;
import dev.longhaul.chaos.runner.merge.EarlierTrials;
import dev.longhaul.chaos.runner.simulation.MeasuredPlaces;
import dev.longhaul.chaos.scheduler.Capacity;
import dev.longhaul.chaos.scheduler.Estimate;
import dev.longhaul.chaos.simulator.invariant.Invariants;
import dev.longhaul.regions.World;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.TerminalText;
import dev.longhaul.results.page.section.StoredStudy;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.results.record.store.RunDirectories;
import dev.longhaul.results.record.store.RunWriter;
import dev.longhaul.results.record.store.StoredSize;
import dev.longhaul.results.safety.Safety;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.text.Warnings;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A whole run: plan, trials, run directory, report. */
public final class Experiment {
    /** The last trials may overrun the deadline by this many nanoseconds. */
    private static final long GRACE = 30_000_000_000L;

    private RunConfig config;
    private Plan plan;
    private final Console console;
    private final Supplier<Backend> backends;
    private final RunWriter.Opener files;
    private final boolean inRealTime;
    private boolean hasTheJvm;

    /** @param out where the run is told line by line */
    public Experiment(RunConfig config, PrintStream out) {
        this(config, out, new Operator(Optional.empty(), out));
    }

    /** @param operator carries out what has to be done at a system that already runs */
    public Experiment(RunConfig config, PrintStream out, Operator operator) {
        this(config, out, () -> config.installation().isPresent()
                ? BackendFactory.at(config.installation().get().installation(), operator)
                : BackendFactory.open(config.backend(), config.images()), RunWriter::create,
                !config.backend().equals(Backend.SIMULATED));
    }

    /**
     * In virtual time, over links and on disks as another run measured them.
     *
     * @param real what came of that run
     */
    public static Experiment simulatedBeside(RunConfig config, PrintStream out, Finished real) {
        List<World> worlds = Plan.of(config).worlds().stream().map(WorldPlan::world).toList();
        return new Experiment(config, out, () -> BackendFactory.simulated(Invariants::cheap,
                MeasuredPlaces.of(worlds, real.analysis().run().trials(), real.analysis().run().events())));
    }

    /** @param backends opens where it runs */
    public Experiment(RunConfig config, PrintStream out, Supplier<Backend> backends) {
        this(config, out, backends, RunWriter::create);
    }

    /**
     * @param backends opens where it runs
     * @param files makes those of the run directory
     */
    Experiment(RunConfig config, PrintStream out, Supplier<Backend> backends, RunWriter.Opener files) {
        this(config, out, backends, files, false);
    }

    /** @param inRealTime whether other programs of this machine can disturb it */
    private Experiment(RunConfig config, PrintStream out, Supplier<Backend> backends, RunWriter.Opener files,
            boolean inRealTime) {
        this.inRealTime = inRealTime;
        this.config = config;
        this.backends = backends;
        this.files = files;
        this.plan = Plan.of(config);
        this.console = new Console(out);
    }

    /** Says that nothing else runs in this JVM, whose optimising compiler may then rest during trials in real time; returns itself. */
    public Experiment aloneInTheJvm() {
        hasTheJvm = true;
        return this;
    }

    /** Chooses how progress is shown, by default {@link Display#LOG}; returns itself. */
    public Experiment showing(Display display) {
        // A progress bar would overwrite the prompts for manual steps.
        console.showing(
                config.installation().isPresent() ? new Display(display.verbose(), Optional.empty()) : display);
        return this;
    }

    /**
     * What came of a run.
     *
     * @param directory its run directory
     * @param report the page; the run directory where there is no room for one
     * @param analysis all that was measured
     * @param exit what to end the process with
     */
    public record Finished(Path directory, Path report, Analysis analysis, ExitCode exit) {}

    /**
     * Runs to the end. When the process is told to stop meanwhile, clusters are closed, the directory says "interrupted", and the report is written.
     *
     * @param runs folder of run directories
     * @throws BadChoice if the chosen backend cannot be had
     * @throws IOException if the run directory cannot be begun or read
     */
    public Finished run(Path runs) throws IOException {
        Instant started = Instant.now();
        Optional<EarlierTrials> earlier = config.find(Settings.ADD).map(EarlierTrials::read);
        try (HostMonitor host = new HostMonitor(inRealTime, hasTheJvm, console);
                Backend backend = backend()) {
            refuseUnsupported(backend);
            if (fellBack(backend)) {
                host.stop();
            }
            if (plan.cells().stream().anyMatch(cell -> cell.cell().own())) {
                backend.expectKills();
            }
            Capacity capacity = capacity(backend, host);
            // The user may edit the file while the images are pulled.
            Optional<StoredStudy> study = StudyRecords.of(config);
            RunSystems systems = console.stillBusy("building and pulling images", () -> new RunSystems(config, backend,
                    earlier.map(before -> before.header().systems()).orElse(List.of())));
            earlier.ifPresent(before -> {
                before.refuseOthers(new Header(config, plan, backend, systems.records(), "", started).running());
                backend.goOn(before.end(), before.clusters());
            });
            Path directory = reserve(new RunDirectories(runs), started);
            Header header = new Header(config, plan, backend, systems.records(), directory.getFileName().toString(),
                    started);
            header.usesImages(systems.digests());
            host.loadAtStart().ifPresent(header::startsOnBusyHost);
            StartingPoint start = StartingPoint.of(config, plan, capacity, earlier, systems.records());
            earlier.ifPresent(before -> header.adding(before, start.continues()));
            RunWriter writer = header.begin(directory, files);
            backend.keepIn(directory);
            try (writer; ShutdownHook stop = new ShutdownHook(writer)) {
                if (study.isPresent()) {
                    study.get().write(directory);
                }
                boolean failed;
                Closeable lines = writer::end;
                try (lines) {
                    failed = trials(backend, host, start, systems, writer, header, earlier, stop);
                } catch (IOException | UncheckedIOException lost) {
                    if (writer.failure().isEmpty()) {
                        throw lost;
                    }
                    failed = true;
                }
                boolean harnessFailed = failed;
                return console.stillBusy("writing the report",
                        () -> new RunConclusion(config, console, writer, header, stop).conclude(harnessFailed));
            }
        }
    }

    /**
     * Opens the backend and closes it again: whether the run could begin.
     *
     * @throws BadChoice if the chosen backend cannot be had, or cannot have one of the faults
     */
    public void rehearse() {
        try (Backend backend = backend()) {
            refuseUnsupported(backend);
            new RunSystems(config, backend);
        }
    }

    private Path reserve(RunDirectories runs, Instant started) throws IOException {
        StoredSize.notice(runs.base()).ifPresent(console::block);
        return config.find(Settings.SHARD).isPresent()
                ? runs.reserveNamed(started, "-" + config.get(Settings.SHARD).fileName())
                : runs.reserve(started);
    }

    /** A host that is busy at the start lowers the number of clusters, once. */
    private Capacity capacity(Backend backend, HostMonitor host) {
        if (backend.description().simulated()) {
            return Capacity.SIMULATED;
        }
        EngineSize size = backend.remoteEngine().map(one -> one.engine().size()).orElseGet(HostMonitor::localSize);
        Capacity idle = Capacity.of(plan, size).limitedTo(backend.sideBySide() ? Integer.MAX_VALUE : 1);
        Estimate estimate = Estimate.of(plan, idle);
        int carried = host.carries(estimate.clusters(),
                plan.endless() ? config.budget() : Math.min(config.budget(), estimate.whole()));
        return carried < estimate.clusters() ? idle.limitedTo(carried) : idle;
    }

    private Backend backend() {
        try {
            Backend backend = backends.get();
            if (config.images().mayFallBack()) {
                settleLinks(backend);
            }
            return backend;
        } catch (IllegalArgumentException unattended) {
            throw config.installation().isPresent()
                    ? new BadChoice("existing-cluster", config.installation().get().name(), unattended.getMessage())
                    : unattended;
        } catch (EngineException missing) {
            List<String> others = config.others().stream().map(DescribedSystem::name).toList();
            if (config.find(Settings.ADD).isPresent()) {
                throw new BadChoice("add", config.get(Settings.ADD).toString(),
                        "this run needs the engine, links and images of the earlier run: " + missing.getMessage());
            }
            if (config.images().choosesPackets() && !config.images().mayFallBack()) {
                throw config.find(Settings.LINKS).isPresent()
                        ? new BadChoice("links", LinkServer.PACKETS.text(), missing.getMessage())
                        : new BadChoice("cluster", config.backend(),
                                "the faults of this run need packets, but " + missing.getMessage());
            }
            throw others.isEmpty() || Host.isWindows()
                    ? new BadChoice("cluster", config.backend(), missing.getMessage())
                    : new BadChoice("systems", String.join(",", others),
                            "products need containers: " + missing.getMessage());
        }
    }

    /** The engine decided the links. From here on, the run is the one that its repeat command describes. */
    private void settleLinks(Backend backend) {
        try {
            RunConfig before = config;
            config = config.withLinks()
                    .apply(backend.description().packets() ? LinkServer.PACKETS : LinkServer.LONGHAUL);
            config.inherit(before);
            plan = Plan.of(config);
        } catch (RuntimeException changedFile) {
            backend.close();
            throw changedFile;
        }
    }

    /** Whether real nodes were wanted and this machine can only simulate them. */
    private boolean fellBack(Backend backend) {
        return inRealTime && backend.description().simulated();
    }

    /** Only now is it known which backend {@code auto} is. */
    private void refuseUnsupported(Backend backend) {
        config.notSimulated().filter(lacking -> fellBack(backend)).ifPresent(lacking -> {
            throw new BadChoice("cluster", config.backend(),
                    lacking + " cannot be simulated, and this host cannot run real nodes (" + backend.reason() + ")");
        });
        for (Plan.CellPlan cell : plan.cells()) {
            for (Schedule schedule : cell.rounds().round(0)) {
                for (Schedule.Step step : schedule.steps()) {
                    if (!backend.supports().contains(step.fault().kind())) {
                        throw new BadChoice("cluster", config.backend(),
                                "the " + backend.name() + " backend with the network " + backend.links(true)
                                        + " does not support the fault " + step.fault().kind().text() + " in schedule "
                                        + schedule.name() + ". " + (step.fault().kind().needsPackets()
                                                ? Capability.USE_PACKETS
                                                : "Use -Dproxy=longhaul, or select another backend."));
                    }
                }
            }
        }
    }

    private boolean trials(Backend backend, HostMonitor host, StartingPoint start, RunSystems systems,
            RunWriter writer, Header header, Optional<EarlierTrials> earlier, ShutdownHook stop) throws IOException {
        boolean simulated = backend.description().simulated();
        long begun = backend.now();
        long deadline = config.budget() == RunConfig.NO_BUDGET
                ? Long.MAX_VALUE
                : plan.endless() ? begun + config.budget() : backend.deadline(config.budget());
        Dispatcher dispatcher = new Dispatcher(start.scheduler().copy(deadline), backend::now);
        console.block(header.told(console.verbose(), start));
        List<String> unpolled = config.others().stream().map(DescribedSystem::descriptor)
                .filter(one -> one.packaging().has(SystemTrait.HIDDEN_ELECTIONS) && one.roles().polls().isEmpty())
                .map(SystemDescriptor::name)
                .toList();
        ObjectiveText.warnings(header.own(), unpolled).stream().map(TerminalText::paragraph)
                .forEach(console::block);
        config.systems().forEach(system -> system.warnings().forEach(config::warn));
        for (String note : header.earlierNotes()) {
            console.block(TerminalText.paragraph("Warning: " + note));
            writer.accept(RunEvent.Note.input(note));
        }
        config.warnings().stream().limit(Warnings.MAX).map(RunEvent.Note::input).forEach(writer::accept);
        TrialLog log = new TrialLog(writer, console, config.suites(), dispatcher::progress);
        log.goOn(earlier.map(EarlierTrials::trials).orElse(0));
        stop.trialsBegin(() -> stopping(writer.directory()), () -> {
            interrupt(backend, writer, header, begun, log);
            new RunConclusion(config, console, writer, header, stop).afterInterrupt();
        });
        console.beginPhase(dispatcher::progress, () -> dispatcher.activities(log::name));
        try (ClusterCpu costs = ClusterCpu.watch(backend)) {
            HostView view = new HostView(host.watchStarvation(plan, backend), costs::used, host::isBusy);
            new PlanExecution(config, dispatcher, writer, console, log).run(
                    new ClusterWorker(backend, systems, writer, header.running(), log, view,
                            hardEnd(backend, deadline)));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            console.endPhase();
        }
        boolean failed = Thread.currentThread().isInterrupted()
                || log.failures().stream().anyMatch(failure -> !failure.retried());
        host.stop();
        if (inRealTime && !simulated) {
            console.line("Trials finished in " + Console.time(backend.now() - begun) + ".");
        }
        header.trialsEnded(backend.now(), begun, log);
        if (writer.failure().isPresent()) {
            return true;
        }
        // whoever ends the process from here on leaves a run that nobody has judged
        stop.header(header.running());
        if (!Thread.currentThread().isInterrupted() && config.get(Settings.TWIN) > 0 && !fellBack(backend)) {
            new Twins(plan, config.seed(), config.get(Settings.TWIN), config.tuning().timer(), writer,
                    console).run(backend.now(), earlier.map(EarlierTrials::twins).orElse(0));
        }
        if (!Thread.currentThread().isInterrupted() && !fellBack(backend)) {
            new DistanceLines(config, plan, writer, console).run(backend.now());
        }
        return failed;
    }

    /** Returns when the backend will abort the trials that outlast the deadline, if it can. */
    private static long hardEnd(Backend backend, long deadline) {
        return deadline < Long.MAX_VALUE && backend.endAt(deadline + GRACE) ? deadline + GRACE : Long.MAX_VALUE;
    }

    /** Told once, and nothing of what then fails in this process's threads and in the hooks of libraries. */
    private void stopping(Path directory) {
        console.last("stopped: the results so far are in " + directory + ". Writing the report.");
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {});
    }

    /** Runs in the process's shutdown: what there is stays readable; the janitor removes what is left of the clusters. */
    static void interrupt(Backend backend, RunWriter writer, Header header, long begun, TrialLog log) {
        try (writer) {
            log.atInterrupt.forEach(Runnable::run);
            header.trialsEnded(backend.now(), begun, log);
            writer.header(header.interrupted(ExitCode.UNKNOWN));
            writer.end();
            writer.header(header.interrupted(ExitCode.UNKNOWN));
            try {
                backend.abort();
            } finally {
                if (Safety.quick(RunReader.readOwn(writer.directory())).answer() == CheckResult.Answer.ILLEGAL) {
                    writer.header(header.interrupted(ExitCode.UNSAFE));
                }
            }
        } catch (IOException lost) {
            System.err.println("longhaul: cannot close the run directory: " + lost.getMessage());
        }
    }
}
