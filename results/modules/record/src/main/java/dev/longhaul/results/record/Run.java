package dev.longhaul.results.record;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A run as read back: every line of its directory, in the order of the files.
 *
 * @param directory where it was read from
 * @param operations one for each that began, in the order of their ends
 * @param operationLines of each operation its line in {@code history.ndjson}; empty where none was read from there
 * @param twins the simulated twins of its cells; empty where none ran
 * @param accesses uses of what was withdrawn meanwhile; empty where nothing was
 * @param steps done by hand or by commands of the user's own; empty where there were none
 * @param late when clients were behind their own schedule, as far as the order of the history's lines tells
 * @param remarks what the reader passed over and why, for example a torn last line; empty for a clean directory
 * @param distances the trials at other distances, whose lines are in none of the other lists
 */
public record Run(Path directory, RunHeader header, List<TrialRecord> trials, List<RunEvent> events,
        List<FaultRecord> faults, List<DelayChange> links, List<Operation> operations, List<Integer> operationLines,
        List<TwinRecord> twins, List<Access> accesses, List<ManualStep> steps, List<LateStretch> late,
        List<String> remarks, List<Probe> probes, List<Measurement> measurements, List<DistanceRun> distances) {
    private static final Path NOWHERE = Path.of("");

    public Run {
        trials = List.copyOf(trials);
        events = List.copyOf(events);
        faults = List.copyOf(faults);
        links = List.copyOf(links);
        operations = List.copyOf(operations);
        operationLines = List.copyOf(operationLines);
        twins = List.copyOf(twins);
        accesses = List.copyOf(accesses);
        steps = List.copyOf(steps);
        late = List.copyOf(late);
        remarks = List.copyOf(remarks);
        probes = List.copyOf(probes);
        measurements = List.copyOf(measurements);
        distances = List.copyOf(distances);
    }

    /** A run without probes. */
    public Run(Path directory, RunHeader header, List<TrialRecord> trials, List<RunEvent> events,
            List<FaultRecord> faults, List<DelayChange> links, List<Operation> operations, List<Integer> operationLines,
            List<TwinRecord> twins, List<Access> accesses, List<ManualStep> steps, List<LateStretch> late,
            List<String> remarks) {
        this(directory, header, trials, events, faults, links, operations, operationLines, twins, accesses, steps, late,
                remarks, List.of(), List.of(), List.of());
    }

    /** A run with nothing in it; each {@code with...} is the same run with something else in one place. */
    public static Run of(Path directory, RunHeader header) {
        return new Run(directory, header, List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(),
                List.of(), List.of(), List.of(), List.of());
    }

    /** One trial and its lines, which come from no directory. */
    public static Run ofTrial(RunHeader header, TrialRecord trial, List<RunEvent> events, List<FaultRecord> faults,
            List<DelayChange> links, List<Operation> operations) {
        return new Run(NOWHERE, header, List.of(trial), events, faults, links, operations, List.of(), List.of(),
                List.of(), List.of(), List.of(), List.of());
    }

    public Run withHeader(RunHeader other) {
        return new Run(directory, other, trials, events, faults, links, operations, operationLines, twins, accesses,
                steps, late, remarks, probes, measurements, distances);
    }

    public Run withTrials(List<TrialRecord> others) {
        return new Run(directory, header, others, events, faults, links, operations, operationLines, twins, accesses,
                steps, late, remarks, probes, measurements, distances);
    }

    public Run withEvents(List<RunEvent> others) {
        return new Run(directory, header, trials, others, faults, links, operations, operationLines, twins, accesses,
                steps, late, remarks, probes, measurements, distances);
    }

    public Run withFaults(List<FaultRecord> others) {
        return new Run(directory, header, trials, events, others, links, operations, operationLines, twins, accesses,
                steps, late, remarks, probes, measurements, distances);
    }

    public Run withLinks(List<DelayChange> others) {
        return new Run(directory, header, trials, events, faults, others, operations, operationLines, twins, accesses,
                steps, late, remarks, probes, measurements, distances);
    }

    /** These operations, which come from no file. */
    public Run withOperations(List<Operation> others) {
        return withOperations(others, List.of());
    }

    /** These operations, with the {@link #operationLines} of each. */
    public Run withOperations(List<Operation> others, List<Integer> lines) {
        return new Run(directory, header, trials, events, faults, links, others, lines, twins, accesses, steps, late,
                remarks, probes, measurements, distances);
    }

    public Run withTwins(List<TwinRecord> others) {
        return new Run(directory, header, trials, events, faults, links, operations, operationLines, others, accesses,
                steps, late, remarks, probes, measurements, distances);
    }

    public Run withAccesses(List<Access> others) {
        return new Run(directory, header, trials, events, faults, links, operations, operationLines, twins, others,
                steps, late, remarks, probes, measurements, distances);
    }

    public Run withSteps(List<ManualStep> others) {
        return new Run(directory, header, trials, events, faults, links, operations, operationLines, twins, accesses,
                others, late, remarks, probes, measurements, distances);
    }

    public Run withLate(List<LateStretch> others) {
        return new Run(directory, header, trials, events, faults, links, operations, operationLines, twins, accesses,
                steps, others, remarks, probes, measurements, distances);
    }

    public Run withRemarks(List<String> others) {
        return new Run(directory, header, trials, events, faults, links, operations, operationLines, twins, accesses,
                steps, late, others, probes, measurements, distances);
    }

    public Run withProbes(List<Probe> others) {
        return new Run(directory, header, trials, events, faults, links, operations, operationLines, twins, accesses,
                steps, late, remarks, others, measurements, distances);
    }

    public Run withMeasurements(List<Measurement> others) {
        return new Run(directory, header, trials, events, faults, links, operations, operationLines, twins, accesses,
                steps, late, remarks, probes, others, distances);
    }

    public Run withDistances(List<DistanceRun> others) {
        return new Run(directory, header, trials, events, faults, links, operations, operationLines, twins, accesses,
                steps, late, remarks, probes, measurements, others);
    }

    /** Returns the run with only these lines. Simulations and the trials at other distances stay. */
    public Run only(Predicate<RunLine> kept) {
        List<Integer> indexes = IntStream.range(0, operations.size())
                .filter(index -> kept.test(operations.get(index))).boxed().toList();
        return withTrials(trials.stream().filter(kept).toList())
                .withEvents(events.stream().filter(kept).toList())
                .withFaults(faults.stream().filter(kept).toList())
                .withLinks(links.stream().filter(kept).toList())
                .withOperations(indexes.stream().map(operations::get).toList(),
                        indexes.stream().map(this::operationLine).toList())
                .withAccesses(accesses.stream().filter(kept).toList())
                .withSteps(steps.stream().filter(kept).toList())
                .withProbes(probes.stream().filter(kept).toList())
                .withMeasurements(measurements.stream().filter(kept).toList());
    }

    /** Where in {@code history.ndjson} the operation of this index stands; its number where it comes from no file. */
    public int operationLine(int index) {
        return operationLines.isEmpty() ? index + 1 : operationLines.get(index);
    }
}
