package dev.longhaul.chaos.runner.merge;

import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.results.page.text.UnfinishedRun;
import dev.longhaul.results.record.Access;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FailedTest;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.RunLines;
import dev.longhaul.results.record.RunReader;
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
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
        List<String> remarks) {
    /** The property that names the directory. */
    static final String PROPERTY = "add";
    private static final Pattern NUMBERED = Pattern.compile("(?:c|t|twin)(\\d{1,9})");
    private static final List<String> BESIDE = List.of("schedules", "logs", "clients", "documented.json");

    /** @throws BadChoice if there is no run that can be read */
    public static EarlierTrials read(Path directory) {
        return of(run(directory));
    }

    private static Run run(Path directory) {
        try {
            return RunReader.read(directory);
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
                run.remarks());
    }

    /**
     * Reads the earlier run again. It is not kept, because a merge of many runs would not fit into memory.
     *
     * @throws BadChoice if it cannot be read
     */
    public Run run() {
        return run(directory);
    }

    /**
     * Returns the earlier configuration, as {@link #run()} names it, whose trials a planned one will be pooled with.
     *
     * @param systems the records of the later run's systems. Without them, as before its backend is open, this cannot
     *            tell that an image has changed under its name.
     */
    public Optional<Cell> pooledWith(Plan.CellPlan planned, RunConfig config, List<SystemRecord> systems) {
        Variants variants = new Variants(header, PlannedHeader.of(config, systems));
        return header.cells().stream().map(PlannedCell::cell)
                .filter(cell -> variants.cell(cell).equals(planned.cell())).findFirst();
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

    /**
     * Returns warnings about this run that no run with its trials would otherwise show.
     *
     * @param continued whether a later run makes up for its missing trials
     */
    public List<String> notes(boolean continued) throws IOException {
        List<String> notes = new ArrayList<>();
        String run = "run " + header.id();
        if (!continued && UnfinishedRun.status(header).isPresent()) {
            notes.add(run + " did not finish (" + header.status() + ").");
        }
        if (!continued && !remarks.isEmpty()) {
            notes.add(run + " has files with an incomplete last line, which is left out.");
        }
        FailedTest.read(directory).ifPresent(failed -> notes.add(run + " belongs to the failed test " + failed.test()
                + ". Only its own report shows that failure."));
        return notes;
    }

    /** For people. */
    public String told() {
        return "Including the trials of run " + header.id() + ": "
                + String.join(", ", header.cells().stream().map(PlannedCell::cell).map(header::label).toList());
    }
}
