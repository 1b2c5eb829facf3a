package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says that a run did not finish, and what its last trials saw. The console and all pages use these sentences. */
public final class UnfinishedRun {
    private static final int MAX_TRIALS = 5;
    private static final long SECOND = 1_000_000_000;

    private UnfinishedRun() {
    }

    /** Returns a sentence on how the run stopped, or nothing if it is complete. */
    public static Optional<String> status(RunHeader run) {
        return Optional.ofNullable(switch (run.status()) {
            case "complete" -> null;
            case "interrupted" -> "The run was interrupted.";
            case "cut_short" -> "The run stopped early because its disk was full.";
            case "failed" -> "The run failed.";
            default -> "The run has no recorded end: it is still running, or it was killed.";
        }).map(how -> how + " The results are partial.");
    }

    public static boolean hasFinishedTrial(Facts facts) {
        return facts.analysis.run().trials().stream().anyMatch(trial -> trial.cause().finished());
    }

    /** Describes the latest trials that left lines but no result. A complete run has none to show. */
    public static List<String> trials(Run run) {
        if (status(run.header()).isEmpty()) {
            return List.of();
        }
        Set<String> finished = run.trials().stream().filter(trial -> trial.cause().finished()).map(TrialRecord::trial)
                .collect(Collectors.toSet());
        Map<String, List<RunLine>> open = Stream
                .<List<? extends RunLine>>of(run.events(), run.faults(), run.steps(), run.operations(), run.probes())
                .<RunLine>flatMap(List::stream)
                .filter(line -> !line.trial().isEmpty() && !finished.contains(line.trial()))
                .collect(Collectors.groupingBy(RunLine::trial, TreeMap::new, Collectors.toList()));
        return open.values().stream().sorted(Comparator.comparingLong(lines -> -span(lines).getMax()))
                .limit(MAX_TRIALS).map(UnfinishedRun::describe).toList();
    }

    private static String describe(List<RunLine> lines) {
        LongSummaryStatistics span = span(lines);
        List<String> sentences = new ArrayList<>(List.of("Trial " + lines.get(0).trial() + " on cluster "
                + lines.get(0).cluster() + " has no result, but the raw files cover "
                + Numbers.duration(span.getMax() - span.getMin()) + " of it."));
        List<FaultRecord> faults = only(FaultRecord.class, lines).toList();
        String active = faults.stream().filter(fault -> fault.healed() == 0)
                .map(fault -> fault.kind().replace("cut_off", "partition").replace('_', ' ')).distinct()
                .collect(Collectors.joining(", "));
        if (!faults.isEmpty()) {
            sentences.add("It injected " + Words.count(faults.size(), "fault", "faults")
                    + (active.isEmpty() ? "." : " (not healed: " + active + ")."));
        }
        only(ManualStep.class, lines).max(Comparator.comparingLong(ManualStep::end)).ifPresent(
                step -> sentences.add("The last step to " + (step.done() ? "finish" : "fail") + " was '" + step.step()
                        + "'."));
        failedProbes(lines).ifPresent(sentences::add);
        lastWrite(lines, span.getMax()).ifPresent(sentences::add);
        return String.join(" ", sentences);
    }

    /** The last write alone would hide an outage that has ended, or that spared one region. */
    private static Optional<String> failedProbes(List<RunLine> lines) {
        List<Probe> writes = only(Probe.class, lines).filter(Probe::measuresService).filter(Probe::writes).toList();
        long failed = writes.stream().filter(probe -> probe.result() == Probe.Result.FAILED).count();
        return Optional.of(Numbers.count(failed) + " of " + Numbers.count(writes.size()) + " probe writes failed.")
                .filter(any -> failed > 0);
    }

    private static Optional<String> lastWrite(List<RunLine> lines, long end) {
        List<Operation> writes = Stream.concat(only(Operation.class, lines),
                only(Probe.class, lines).filter(Probe::measuresService).map(Probe::request)).filter(Operation::writes)
                .toList();
        return writes.stream().filter(write -> write.outcome() == Operation.Outcome.OK).map(Operation::end)
                .max(Long::compare)
                .map(last -> end - last < SECOND
                        ? "Writes succeeded in its last second."
                        : "The last write succeeded " + Numbers.duration(end - last) + " before its end.")
                .or(() -> writes.stream().findAny().map(any -> "No write succeeded."));
    }

    private static LongSummaryStatistics span(List<RunLine> lines) {
        return Stream.of(lines.stream().map(RunLine::t), only(Probe.class, lines).map(Probe::end),
                only(ManualStep.class, lines).map(ManualStep::end), only(Operation.class, lines)
                        .filter(one -> one.outcome() == Operation.Outcome.OK).map(Operation::end))
                .flatMap(times -> times).mapToLong(Long::longValue).summaryStatistics();
    }

    private static <T> Stream<T> only(Class<T> type, List<RunLine> lines) {
        return lines.stream().filter(type::isInstance).map(type::cast);
    }
}
