package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.client.probe.Probes;
import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.WorldRecords;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Plan.WorldPlan;
import dev.longhaul.chaos.runner.console.TrialWords;
import dev.longhaul.chaos.runner.host.Machine;
import dev.longhaul.chaos.runner.merge.Addition;
import dev.longhaul.chaos.runner.merge.EarlierTrials;
import dev.longhaul.chaos.runner.merge.RunInputs;
import dev.longhaul.chaos.scheduler.Configuration;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.TerminalText;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.ImitatedTimers;
import dev.longhaul.results.page.text.LinkNotes;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.CompanionRecord;
import dev.longhaul.results.record.EngineFacts;
import dev.longhaul.results.record.HarnessFailure;
import dev.longhaul.results.record.MergedParts;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.store.RunWriter;
import dev.longhaul.results.verdict.ExitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code run.json} through the life of a run, and the lines that announce it. */
public final class Header {
    private final RunConfig config;
    private final Plan plan;
    private final Backend backend;
    private final String id;
    private final String startedAt;
    private final List<WorldRecord> worlds;
    private final List<SystemRecord> systems;
    private final Map<String, Map<String, String>> inputs;
    private final Map<String, String> machine = new ConcurrentSkipListMap<>(Machine.facts());
    private final Map<String, String> versions = new ConcurrentSkipListMap<>(Machine.versions());
    private volatile Optional<EarlierTrials> earlier = Optional.empty();
    private volatile boolean continues;
    private volatile long wall;
    private volatile double insideTrials;
    private volatile Map<Cell, List<LeftOut>> leftOut = Map.of();
    private volatile Map<Cell, Reason> givenUp = Map.of();
    private volatile List<HarnessFailure> failures = List.of();

    /** @param systems what stands in the nodes' place */
    public Header(RunConfig config, Plan plan, Backend backend, List<SystemRecord> systems, String id,
            Instant started) {
        this.systems = systems;
        this.config = config;
        this.plan = plan;
        this.backend = backend;
        this.id = id;
        this.inputs = RunInputs.digests(config, plan);
        config.find(Settings.SHARD).ifPresent(shard -> machine.put(MergedParts.HOST, Machine.host()));
        this.startedAt = DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(started.atZone(ZoneId.of("UTC")));
        this.worlds = plan.worlds().stream().map(WorldPlan::world)
                .map(backend.description().existingCluster() ? WorldRecords::withoutLinks : this::withLinks).toList();
    }

    private WorldRecord withLinks(World world) {
        return WorldRecords.of(world, systems.stream().flatMap(system -> system.companions().stream())
                .filter(one -> one.world().equals(world.name())).map(CompanionRecord::region).toList());
    }

    /**
     * From now on it speaks of the earlier trials, too.
     *
     * @param onlyMissing whether this run continues the earlier one with the trials that its plan still lacks. Each
     *            planned trial then counts once. Otherwise the plans add up.
     */
    void adding(EarlierTrials before, boolean onlyMissing) {
        earlier = Optional.of(before);
        continues = onlyMissing;
    }

    private Optional<Addition> addition(RunHeader own) {
        return earlier.map(before -> new Addition(before, own, continues));
    }

    /** Begins the run directory. It appears only once it has all earlier trials, so it can always be continued. */
    RunWriter begin(Path directory, RunWriter.Opener files) throws IOException {
        RunWriter writer = RunWriter.hidden(directory, running(), files);
        Optional<Addition> addition = addition(own());
        try {
            return StopSignal.undoing(writer::discard, () -> {
                if (addition.isPresent()) {
                    addition.get().copyTo(writer);
                    writer.flush();
                }
                writer.publish();
                return writer;
            });
        } catch (IOException failed) {
            writer.discard();
            throw failed;
        } catch (UncheckedIOException failed) {
            writer.discard();
            throw failed.getCause();
        }
    }

    /** Returns the warnings about the earlier trials that the run stores for its pages. */
    List<String> earlierNotes() throws IOException {
        Optional<Addition> addition = addition(own());
        return addition.isPresent() ? addition.get().notes(config) : List.of();
    }

    void startsOnBusyHost(String load) {
        machine.putIfAbsent(RunHeader.BUSY_AT_START, load);
    }

    /** Records the entries of {@link RunSystems#digests}. */
    void usesImages(Map<String, String> digests) {
        versions.putAll(digests);
    }

    /**
     * Said again later it changes nothing.
     *
     * @param nanos from the origin, of which trials ran from {@code begun} on
     * @param log of the trials
     */
    synchronized void trialsEnded(long nanos, long begun, TrialLog log) {
        if (wall > 0) {
            return;
        }
        wall = nanos;
        insideTrials = (double) log.inside() / Math.max(1, nanos - begun);
        leftOut = log.leftOut();
        givenUp = log.givenUp();
        failures = log.failures();
    }

    public RunHeader running() {
        return header("running", -1);
    }

    /** @param exit unknown, or unsafe where that is known already */
    RunHeader interrupted(ExitCode exit) {
        return header("interrupted", exit.code());
    }

    RunHeader cutShort(ExitCode exit) {
        return header("cut_short", exit.code());
    }

    RunHeader ended(ExitCode exit) {
        return header(exit == ExitCode.HARNESS_FAILED ? "failed" : "complete", exit.code());
    }

    /** Returns the header of the running run without the earlier trials. */
    RunHeader own() {
        return own("running", -1);
    }

    private RunHeader header(String status, int exitCode) {
        RunHeader own = own(status, exitCode);
        return addition(own).map(Addition::header).orElse(own);
    }

    private RunHeader own(String status, int exitCode) {
        List<PlannedCell> cells = plan.cells().stream()
                .map(cell -> new PlannedCell(cell.cell(), cell.trials(), Stream.concat(cell.never().stream(),
                        leftOut.getOrDefault(cell.cell(), List.of()).stream()).toList(),
                        givenUp.getOrDefault(cell.cell(), Reason.NONE), config.isCurrent(cell.cell())))
                .toList();
        List<SystemRecord> withKernels = systems.stream()
                .map(system -> system.withKernel(backend.kernel(system.name()))).toList();
        return new RunHeader(RunHeader.FORMAT, id, startedAt, config.command(), config.seed(),
                backend.name(), backend.reason(), backend.facts(), worlds, withKernels, cells, config.objectives(),
                new TreeMap<>(machine), new TreeMap<>(versions), status, exitCode, wall, insideTrials, List.of(),
                failures,
                backend.description(), config.settings(), inputs);
    }

    /**
     * What will run, before it does.
     *
     * @param verbose whether to list the planned trials of each configuration
     */
    String told(boolean verbose, StartingPoint start) {
        List<String> lines = new ArrayList<>(List.of(backendLine(), "Seed: " + config.seed()));
        Optional.of(backend.facts()).filter(EngineFacts::isRemote).flatMap(EngineFacts::describe)
                .ifPresent(engine -> lines.add("Engine: " + engine));
        config.find(Settings.SHARD).ifPresent(shard -> lines.add("Shard: " + shard));
        long seconds = config.budget() / 1_000_000_000L;
        boolean simulated = backend.description().simulated();
        if (plan.endless()) {
            lines.add("Duration: " + seconds + " s" + (simulated ? " of simulated time" : ""));
        }
        if (plan.endless()) {
            lines.add("Plan: fault schedules in " + TrialWords.count(plan.cells().size(), "configuration")
                    + topologies());
        } else {
            lines.addAll(new PlanText(config).summary(start, topologies(), ""));
        }
        if (verbose && !plan.endless()) {
            RunHeader run = running();
            for (Configuration one : start.scheduler().race().configurations()) {
                Cell cell = one.plan().cell();
                lines.add("  planned: " + run.label(cell) + ": "
                        + TrialWords.byKind(start.trials(one), kind -> Words.kind(kind, run, cell)));
            }
        }
        if (backend.description().existingCluster()) {
            probeKeys(start.estimate().whole()).map(TerminalText::paragraph).ifPresent(lines::add);
        }
        earlier.ifPresent(before -> lines.add(before.told()));
        addition(own()).ifPresent(both -> both.warnings().stream().map(TerminalText::paragraph).forEach(lines::add));
        LinkNotes.warning(running()).map(TerminalText::paragraph).ifPresent(lines::add);
        ImitatedTimers.notice(running()).map(TerminalText::paragraph).ifPresent(lines::add);
        lines.addAll(ImitatedTimers.settings(running()));
        return String.join(System.lineSeparator(), lines);
    }

    private String topologies() {
        return worlds.stream().map(WorldRecord::name).collect(Collectors.joining(", ", " (", ")"));
    }

    /** The owner of an existing cluster has to delete these keys afterwards. */
    private Optional<String> probeKeys(long nanos) {
        World world = plan.worlds().get(0).world();
        double perSecond = world.clients().size() * plan.cells().get(0).in(world).probeRate();
        long keys = Math.min(Probes.MAX_KEYS, Math.round(perSecond * nanos / 1e9));
        return Optional.of("Probes will create about " + Numbers.count(keys) + " keys that start with 'longhaul-' ("
                + Numbers.significant(perSecond) + " per second of a fault trial, at most "
                + Numbers.count(Probes.MAX_KEYS) + "). They only read if the workload only reads.")
                .filter(text -> keys > 0 && !plan.cells().get(0).trials().keySet().stream()
                        .allMatch(TrialKind::measuresApplication));
    }

    /** The reason matters only where Longhaul chose the backend. */
    private String backendLine() {
        String line = "Backend: " + backend.description().label()
                + (backend.description().packets() ? " with packet links" : "");
        if (!config.backend().equals(Backend.AUTO)) {
            return line;
        }
        String withReason = line + " (" + backend.reason() + ")";
        return withReason.length() <= TerminalText.WIDTH
                ? withReason
                : line + System.lineSeparator()
                        + TerminalText.paragraph(Words.sentence(backend.reason().replaceFirst("[.]?$", ".")));
    }
}
