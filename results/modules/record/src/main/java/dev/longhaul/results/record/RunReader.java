package dev.longhaul.results.record;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.longhaul.results.record.RunFormat.Lines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads a run directory back, also one that a crash left behind or that is still being written. */
public final class RunReader {
    private static final long MAX_HEADER = 16 << 20;

    private RunReader() {
    }

    /**
     * @throws RunFormatException if {@code directory} is no run directory, is of another format, was copied in part, or has a line that cannot
     *             be read (a last line that was torn when the harness was killed is passed over and remarked)
     * @throws IOException if a file cannot be read
     */
    public static Run read(Path directory) throws IOException {
        Head head = head(directory);
        FileEnds ends = new FileEnds(directory, head.header(), head.counts());
        Run run = read(head.header(), ends);
        ends.refuseInPart(run);
        ends.refuseRepeatedTrials(run.trials());
        return DistanceRun.separate(run);
    }

    /** The same of a run that this process itself wrote: nothing of it was lost on the way. */
    public static Run readOwn(Path directory) throws IOException {
        RunHeader header = header(directory);
        return DistanceRun.separate(read(header, new FileEnds(directory, header, LineCounts.NONE)));
    }

    private static Run read(RunHeader header, FileEnds ends) throws IOException {
        // first, so that nothing of them is missing below where the run still goes on
        List<TrialRecord> trials = ends.read(Lines.TRIALS, TrialRecord.class);
        Set<String> finished = trials.stream().map(TrialRecord::trial).collect(Collectors.toSet());
        List<RunEvent> events = ends.read(Lines.EVENTS, RunEvent.class);
        Set<String> unconfirmed = events.stream()
                .filter(event -> event instanceof RunEvent.Note note && note.kind() == RunEvent.Note.Kind.UNCONFIRMED)
                .map(RunEvent::cluster).collect(Collectors.toSet());
        List<Probe> probes = ends.readNewer(Lines.PROBES, Probe.class);
        // A key that was read back confirms the clients' requests, even if the detection of the leader is in doubt.
        Set<String> readBack = probes.stream()
                .filter(probe -> probe.kind() == Probe.Kind.READ_BACK && probe.result() == Probe.Result.OK)
                .map(Probe::cluster).collect(Collectors.toSet());
        Predicate<RunLine> counts = line -> !unconfirmed.contains(line.cluster())
                || readBack.contains(line.cluster()) && !finished.contains(line.trial());
        List<Operation> operations = new ArrayList<>();
        List<Integer> operationLines = new ArrayList<>();
        HistoryJoin join = new HistoryJoin((operation, line) -> {
            if (counts.test(operation)) {
                operations.add(operation);
                operationLines.add(line);
            }
        });
        Punctuality clients = new Punctuality();
        ends.read(Lines.HISTORY, HistoryLine.class, line -> {
            clients.accept(line);
            join.accept(line);
        });
        join.end();
        List<FaultRecord> faults = ends.read(Lines.FAULTS, FaultRecord.class).stream()
                .filter(fault -> finished.contains(fault.trial()) || counts.test(fault))
                .toList();
        return Run.of(ends.directory(), OlderPlans.complete(header, trials, events))
                .withTrials(trials)
                .withOperations(operations, operationLines)
                .withLate(clients.found())
                .withEvents(events.stream().filter(event -> !unconfirmed.contains(event.cluster())
                        || event instanceof RunEvent.Note && counts.test(event)).toList())
                .withFaults(FaultLines.settled(faults, finished))
                .withLinks(without(unconfirmed, ends.read(Lines.LINKS, DelayChange.class)))
                .withTwins(twins(ends))
                .withAccesses(without(unconfirmed, ends.readNewer(Lines.ACCESSES, Access.class)))
                .withSteps(without(unconfirmed, ends.readNewer(Lines.STEPS, ManualStep.class)))
                .withProbes(probes.stream().filter(counts).toList())
                .withMeasurements(ends.readNewer(Lines.MEASUREMENTS, Measurement.class).stream()
                        .filter(line -> !unconfirmed.contains(line.cluster()) || line instanceof Measurement.TrialStart)
                        .toList())
                .withRemarks(ends.remarks());
    }

    private static <T extends RunLine> List<T> without(Set<String> clusters, List<T> lines) {
        return clusters.isEmpty() ? lines : lines.stream().filter(line -> !clusters.contains(line.cluster())).toList();
    }

    private record Head(RunHeader header, LineCounts counts) {}

    /** Only {@code run.json}. */
    public static RunHeader header(Path directory) throws IOException {
        return head(directory).header();
    }

    private static Head head(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new RunFormatException(
                    directory + (Files.exists(directory) ? " is not a directory" : " does not exist")
                            + ". Pass a run directory such as results/runs/20260115-142530.");
        }
        Path file = directory.resolve(RunFormat.HEADER);
        if (!Files.isRegularFile(file)) {
            throw new RunFormatException(directory + " is not a run directory: it has no " + RunFormat.HEADER
                    + ". Pass a directory such as results/runs/20260115-142530.");
        }
        if (Files.size(file) == 0) {
            throw new RunFormatException(file + " is empty. " + FileEnds.IN_PART);
        }
        if (Files.size(file) > MAX_HEADER) {
            throw new RunFormatException(file + " is too large for a run header (" + Files.size(file) + " bytes).");
        }
        try {
            JsonNode tree = RunFormat.MAPPER.readTree(Files.readAllBytes(file));
            LineCounts counts = LineCounts.takenFrom(tree);
            JsonNode format = tree.path("format");
            if (!format.isInt()) {
                throw new RunFormatException(file + " is not a run header: 'format' is missing or is not an integer.");
            }
            if (format.intValue() < RunHeader.OLDEST || format.intValue() > RunHeader.FORMAT) {
                throw new RunFormatException(file + " has format " + format.intValue()
                        + ", but this version of Longhaul reads formats " + RunHeader.OLDEST + " to " + RunHeader.FORMAT
                        + ". Use the version that wrote the file (see 'versions' in the file).");
            }
            return new Head(
                    RunFormat.MAPPER.treeToValue(OlderLines.header(tree, RunHeader.class), RunHeader.class), counts);
        } catch (JsonProcessingException e) {
            throw new RunFormatException(
                    file + " cannot be read: " + e.getOriginalMessage() + ". " + FileEnds.IN_PART);
        }
    }

    /**
     * Only the trials, also of a run that is still being written.
     *
     * @throws RunFormatException if a line but the last cannot be read
     */
    public static List<TrialRecord> trials(Path directory) throws IOException {
        return lines(directory, Lines.TRIALS, TrialRecord.class);
    }

    /**
     * Only the events, also of a run that is still being written.
     *
     * @throws RunFormatException if a line but the last cannot be read
     */
    public static List<RunEvent> events(Path directory) throws IOException {
        return lines(directory, Lines.EVENTS, RunEvent.class);
    }

    /** A directory without the file has no twins. A combined run has those of each of its runs. */
    private static List<TwinRecord> twins(FileEnds ends) throws IOException {
        Path file = ends.directory().resolve(Lines.TWINS.file);
        List<TwinRecord> twins = ends.readNewer(Lines.TWINS, TwinRecord.class);
        Set<List<Object>> seen = new HashSet<>();
        for (int i = 0; i < twins.size(); i++) {
            if (!seen.add(List.of(twins.get(i).cell(), twins.get(i).cluster()))) {
                throw new RunFormatException(file + ":" + (i + 1) + ": duplicate simulation of "
                        + twins.get(i).cell().label()
                        + ". Remove the repeated line. See docs/reference/output-files.md for the format.");
            }
        }
        return twins;
    }

    /**
     * Only a {@code history.ndjson}, packed or not, which need not lie in a run directory: each operation with the number of its line, in the
     * order of their ends; those without an end come last, as UNKNOWN.
     *
     * @return what is wrong with the last line, where it is torn
     * @throws RunFormatException if another line cannot be read
     */
    public static Optional<String> history(Path file, ObjIntConsumer<Operation> sink) throws IOException {
        return history(new LineReader<>(file, HistoryLine.class), sink);
    }

    private static Optional<String> history(LineReader<HistoryLine> reader, ObjIntConsumer<Operation> sink)
            throws IOException {
        HistoryJoin join = new HistoryJoin(sink);
        Optional<String> torn = reader.forEach(join::accept);
        join.end();
        return torn;
    }

    /** The same of a run directory: beside its {@code run.json} the history has to have all of its lines. */
    public static Optional<String> wholeHistory(Path file, ObjIntConsumer<Operation> sink) throws IOException {
        LineReader<HistoryLine> reader = new LineReader<>(file, HistoryLine.class);
        Optional<String> torn = history(reader, sink);
        Path directory = file.toAbsolutePath().getParent();
        if (file.getFileName().toString().startsWith(Lines.HISTORY.file)
                && Files.isRegularFile(directory.resolve(RunFormat.HEADER))) {
            Head head = head(directory);
            new FileEnds(directory, head.header(), head.counts()).demandAll(Lines.HISTORY, reader);
        }
        return torn;
    }

    /**
     * Only the history of a run, line by line as it was written: where a line stands tells when its client got to it. What was under way when the
     * harness ended is given its end there.
     *
     * @throws RunFormatException if a line but the last cannot be read
     */
    public static void historyLines(Path directory, Consumer<HistoryLine> sink) throws IOException {
        List<Operation> ended = new ArrayList<>();
        HistoryJoin join = new HistoryJoin((operation, line) -> ended.add(operation));
        new LineReader<>(directory.resolve(Lines.HISTORY.file), HistoryLine.class).forEach(line -> {
            sink.accept(line);
            join.accept(line);
            ended.clear();
        });
        join.end();
        ended.forEach(sink);
    }

    private static <T extends RunLine> List<T> lines(Path directory, Lines lines, Class<T> type) throws IOException {
        List<T> read = new ArrayList<>();
        new LineReader<>(directory.resolve(lines.file), type).forEach(read::add);
        return read;
    }
}
