package dev.longhaul.chaos.runner.merge;

import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.TrialSettings;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.trial.LoadSearch;
import dev.longhaul.regions.World;
import dev.longhaul.results.page.text.OriginNotes;
import dev.longhaul.results.page.text.UnfinishedRun;
import dev.longhaul.results.record.Access;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.EarlierVariant;
import dev.longhaul.results.record.FailedTest;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.HarnessFailure;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Measurement.SustainedLoad;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Origin;
import dev.longhaul.results.record.Routing;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.EarlierRun;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.RunLines;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.Shard;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.store.PrivateFile;
import dev.longhaul.results.record.store.RunWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The trials of an earlier run, which a later one is to have beside its own. They are copied into its directory; its clock, and the names of its
 * clusters and trials, go on where those of the earlier run end.
 *
 * @param end ns on the earlier run's clock
 * @param clusters how many names of clusters are taken
 * @param trials how many names of trials are taken
 * @param twins how many names of simulations are taken
 * @param remarks what the reader passed over
 */
public record EarlierTrials(Path directory, RunHeader header, long end, int clusters, int trials, int twins,
        List<SustainedLoad> loads, List<String> remarks) {
    /** The property that names the directory. */
    static final String PROPERTY = "add";
    private static final String ROUTING = "routing=";
    private static final Pattern NUMBERED = Pattern.compile("(?:c|t|twin)(\\d{1,9})");
    private static final List<String> BESIDE = List.of("schedules", "logs", "clients", "documented.json");

    /** @throws BadChoice if there is no run that can be read */
    public static EarlierTrials read(Path directory) {
        try {
            return of(RunReader.read(directory));
        } catch (IOException unreadable) {
            throw new BadChoice(PROPERTY, directory.toString(), unreadable.getMessage());
        }
    }

    public static EarlierTrials of(Run run) {
        return new EarlierTrials(run.directory(), run.header(),
                Math.max(run.header().wall(), most(run, EarlierTrials::end)) + 1,
                (int) most(run, line -> line.cluster().startsWith("c") ? number(line.cluster()) : 0),
                (int) most(run, line -> number(line.trial())),
                (int) run.twins().stream().mapToLong(twin -> number(twin.cluster())).max().orElse(0),
                run.measurements().stream().filter(SustainedLoad.class::isInstance)
                        .map(SustainedLoad.class::cast).toList(),
                run.remarks());
    }

    /** Gives a configuration the load that its earlier trials had, if the later ones will be pooled with them. */
    public void keepLoad(Plan.CellPlan plan, World topology, RunHeader later,
            Consumer<Optional<Measurement.SustainedLoad>> settle) {
        UnaryOperator<Cell> renamed = renaming(later);
        Predicate<Cell> same = cell -> renamed.apply(cell).equals(plan.cell());
        if (header.cells().stream().map(PlannedCell::cell).anyMatch(same) && LoadSearch.isNeeded(plan.in(topology))) {
            settle.accept(loads.stream().filter(load -> same.test(load.cell()))
                    .max(Comparator.comparingLong(SustainedLoad::t)));
        }
    }

    private static long most(Run run, ToLongFunction<RunLine> of) {
        return Stream.<List<? extends RunLine>>of(run.trials(), run.events(), run.faults(), run.links(),
                run.operations(), run.accesses(), run.steps(), run.probes()).flatMap(List::stream).mapToLong(of).max()
                .orElse(0);
    }

    private static long end(RunLine line) {
        if (line instanceof TrialRecord trial) {
            return Math.max(trial.t(), trial.phases().end());
        }
        if (line instanceof Operation operation) {
            return operation.end();
        }
        if (line instanceof Access access) {
            return access.end();
        }
        if (line instanceof FaultRecord fault) {
            return Math.max(fault.t(), fault.healed());
        }
        return line instanceof ManualStep step ? step.end() : line.t();
    }

    private static long number(String name) {
        Matcher numbered = NUMBERED.matcher(name);
        return numbered.matches() ? Long.parseLong(numbered.group(1)) : 0;
    }

    /**
     * Refuses trials that would be held to be of one kind with the earlier ones and are not.
     *
     * @param later what is to run
     * @throws BadChoice naming the first difference, and what to do
     */
    public void refuseOthers(RunHeader later) {
        SameKind.difference(header, later).ifPresent(what -> {
            throw new BadChoice(PROPERTY, directory.toString(), what);
        });
    }

    /**
     * Copies all lines, in the format that is written today; a line that was torn is left out.
     *
     * @param moved gives each configuration its new name
     * @param prefix for the names of clusters and trials
     */
    public void copyTo(RunWriter writer, UnaryOperator<Cell> moved, String prefix) throws IOException {
        RunLines.forEach(directory, header, line -> writer.accept(RunLines.renamed(line, prefix, moved)));
        for (String name : BESIDE) {
            copy(directory.resolve(name), writer.directory().resolve(name), name.equals("schedules") ? "" : prefix);
        }
    }

    /** Skips links, through which a run from another host could pull in this host's files. */
    private static void copy(Path from, Path to, String prefix) throws IOException {
        if (Files.isDirectory(from, LinkOption.NOFOLLOW_LINKS)) {
            Files.createDirectories(to);
            try (Stream<Path> files = Files.list(from)) {
                for (Path file : files.toList()) {
                    copy(file, to.resolve(prefix + file.getFileName()), "");
                }
            }
        } else if (Files.isRegularFile(from, LinkOption.NOFOLLOW_LINKS) && Files.notExists(to)) {
            if (from.toString().endsWith(".log")) {
                copyLog(from, to);
            } else {
                Files.copy(from, to);
            }
        }
    }

    /** The copy is private even if the original is not. Another user's private log stays behind. */
    private static void copyLog(Path from, Path to) throws IOException {
        if (Files.isReadable(from)) {
            try (OutputStream copy = Files.newOutputStream(PrivateFile.ensure(to))) {
                Files.copy(from, copy);
            }
        }
    }

    /** The header of a run that has both. */
    public RunHeader with(RunHeader later) {
        CombinedRuns both = new CombinedRuns(List.of(header, later));
        RunHeader main = both.main();
        UnaryOperator<Cell> moved = renaming(later);
        List<PlannedCell> cells = CombinedRuns.cells(Stream.concat(header.cells().stream()
                .map(before -> continued(before, moved.apply(before.cell()), later)),
                later.cells().stream()));
        List<SystemRecord> systems = CombinedRuns
                .systems(Stream.concat(variants(later).values().stream(), CombinedRuns.withSettings(later)));
        List<Origin> origins = CombinedRuns
                .origins(both.runs().stream().flatMap(run -> Origin.all(run).stream()).toList());
        Map<String, String> machine = new TreeMap<>(later.machine());
        machine.computeIfAbsent(RunHeader.BUSY_AT_START, header.machine()::get);
        List<EarlierRun> runs = new ArrayList<>(header.earlierRuns());
        runs.add(new EarlierRun(header.id(), header.startedAt(), header.command(), header.seed(), "", "",
                header.machine().equals(later.machine()) ? Map.of() : header.machine()));
        double inside = later.wall() == 0
                ? 0
                : (header.insideTrials() * header.wall() + later.insideTrials() * (later.wall() - end)) / later.wall();
        return new RunHeader(later.format(), later.id(), later.startedAt(), later.command(), later.seed(),
                main.backend(), main.backendReason(),
                origins.isEmpty() ? both.distinct(RunHeader::backendFacts) : main.backendFacts(), both.worlds(),
                systems, cells,
                later.objectives(), machine, both.versions(),
                later.status(), later.exitCode(), later.wall(), inside, runs, failures(later),
                main.backendDescription(), later.settings(), RunInputs.of(both.runs()), origins);
    }

    /** An earlier failure does not fail the later run, but it still explains an unfinished trial. */
    private List<HarnessFailure> failures(RunHeader later) {
        UnaryOperator<Cell> moved = renaming(later);
        Map<String, String> labels = header.cells().stream().map(PlannedCell::cell).collect(
                Collectors.toMap(header::label,
                        cell -> header.label(cell).replace(cell.label(), moved.apply(cell).label()),
                        (first, same) -> first));
        return Stream.concat(header.harnessFailures().stream()
                .map(one -> new HarnessFailure(labels.getOrDefault(one.where(), one.where()), one.cause(), true))
                .distinct(), later.harnessFailures().stream()).toList();
    }

    /** A product that ran no trial at all, as for want of an image, is judged by the later attempt alone. */
    private static PlannedCell continued(PlannedCell before, Cell cell, RunHeader later) {
        boolean retried = later.cells().stream().anyMatch(now -> now.cell().equals(cell))
                && before.trials().entrySet().stream().allMatch(planned -> planned.getValue() <= before.leftOut()
                        .stream().filter(left -> left.kind() == planned.getKey()).mapToInt(RunHeader.LeftOut::trials)
                        .sum());
        return new PlannedCell(cell, before.trials(), before.leftOut(), retried ? "" : before.givenUp(),
                before.current());
    }

    /** Returns whether the later run continues a run that measured this system. */
    private boolean isContinued(SystemRecord system, RunHeader later) {
        return Origin.measuring(header, Origin.systems(later)).stream().anyMatch(run -> run.has(system.name()));
    }

    /** Returns the earlier systems by their old names, each renamed after the settings that the later run changes. */
    private Map<String, SystemRecord> variants(RunHeader later) {
        TrialSettings now = TrialSettings.of(later);
        Map<String, SystemRecord> variants = new LinkedHashMap<>();
        // Format 5 lists no systems, and has only the built-in node.
        for (SystemRecord system : header.systems().isEmpty()
                ? later.systems().stream().filter(one -> one.name().equals(Cell.OWN)).toList()
                : header.systems()) {
            TrialSettings before = TrialSettings.of(header, system);
            Stream<String> routing = later.systems().stream()
                    .filter(other -> other.name().equals(EarlierVariant.base(system.name())))
                    .flatMap(other -> Routing.differing(system, other).stream()).map(own -> ROUTING + own.word());
            // A run that leaves this system out must not undo an earlier separation.
            Stream<String> kept = Stream.of(EarlierVariant.settings(system.name()).split(", "))
                    .filter(setting -> setting.startsWith(ROUTING));
            List<String> differing = Stream.concat(before.differences(now).stream().map(before::assignment),
                    Stream.concat(routing, kept).limit(1)).toList();
            String name = isContinued(system, later) ? EarlierVariant.name(system.name(), differing) : system.name();
            variants.put(system.name(), system.withTrialSettings(name, before.values()));
        }
        return variants;
    }

    public UnaryOperator<Cell> renaming(RunHeader later) {
        Map<String, SystemRecord> variants = variants(later);
        return cell -> variants.containsKey(cell.system()) ? cell.withSystem(variants.get(cell.system()).name()) : cell;
    }

    /** Returns warnings about this run that no run with its trials would otherwise show. */
    public List<String> notes() throws IOException {
        List<String> notes = new ArrayList<>();
        String run = "run " + header.id();
        UnfinishedRun.status(header).ifPresent(any -> notes.add(run + " did not finish (" + header.status() + ")."));
        if (!remarks.isEmpty()) {
            notes.add(run + " has files with an incomplete last line, which is left out.");
        }
        FailedTest.read(directory).ifPresent(failed -> notes.add(run + " belongs to the failed test " + failed.test()
                + ". Only its own report shows that failure."));
        return notes;
    }

    /** Returns the warnings that a run with {@code -Dadd} stores for its pages. */
    public List<String> notes(RunHeader later, RunConfig config) throws IOException {
        List<String> notes = new ArrayList<>(notes());
        String run = "run " + header.id();
        notes.addAll(new CombinedRuns(List.of(header, later)).notes());
        RunInputs.doubt(List.of(header, later)).ifPresent(notes::add);
        Shard.of(header).ifPresent(shard -> notes.add(run + " is only shard " + shard + " of its plan."));
        Comparability.objectivesDifference(header, later).ifPresent(what -> notes.add(run + " and run " + later.id()
                + " differ in " + what + ". The later objectives apply to all trials."));
        if (header.settings().isEmpty()) {
            TrialSettings assumed = TrialSettings.of(header);
            notes.add(run + " recorded no settings. From its command line and the defaults"
                    + " of older releases, Longhaul assumes " + flags(assumed, assumed, assumed.names()) + ".");
        }
        List<String> dropped = new Attachments(List.of(this)).droppedBy(config);
        if (!dropped.isEmpty()) {
            notes.add("run " + later.id() + " lacks these inputs of " + run + ": " + String.join(", ", dropped) + ".");
        }
        return notes;
    }

    /** Returns the warnings that pages derive from the combined header, such as those about differing settings. */
    public List<String> warnings(RunHeader later) {
        List<String> warnings = new ArrayList<>();
        TrialSettings now = TrialSettings.of(later);
        for (SystemRecord system : variants(later).values()) {
            TrialSettings before = new TrialSettings(system.trialSettings());
            List<String> names = before.differences(now);
            if (!names.isEmpty() && isContinued(system, later)) {
                warnings.add("Warning: earlier trials used " + flags(before, before, names) + ", but this run uses "
                        + flags(now, before, names)
                        + ". This changes the figures, so those trials are reported separately."
                        + " To pool trials, use the same settings.");
            }
        }
        Routing.difference(header, later).ifPresent(what -> warnings.add("Warning: the earlier run and this run differ"
                + " in " + what + ". This changes the figures, so the earlier trials are reported separately."));
        OriginNotes.warning(with(later)).ifPresent(text -> warnings.add("Warning: " + text));
        return warnings.stream().distinct().toList();
    }

    private static String flags(TrialSettings settings, TrialSettings earlier, Collection<String> names) {
        return names.stream().map(name -> settings.flag(name, earlier)).collect(Collectors.joining(" "));
    }

    /** For people. */
    public String told() {
        return "Including the trials of run " + header.id() + ": "
                + String.join(", ", header.cells().stream().map(PlannedCell::cell).map(header::label).toList());
    }
}
