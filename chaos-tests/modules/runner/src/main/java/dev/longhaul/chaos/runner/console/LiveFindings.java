package dev.longhaul.chaos.runner.console;

import dev.longhaul.results.figure.run.FaultRow;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.page.text.ProbeText;
import dev.longhaul.results.page.text.ServiceText;
import dev.longhaul.results.page.text.VerdictWords;
import dev.longhaul.results.record.Access;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.HistoryLine;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.ProbeWrites;
import dev.longhaul.results.safety.Safety;
import dev.longhaul.results.safety.answer.Violation;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.JudgedOutage;
import dev.longhaul.results.verdict.RuledOut;
import dev.longhaul.results.verdict.RunEvaluation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies {@link RuledOut} to a cluster that still runs. It keeps the cluster's lines, except those of the workload,
 * and analyzes them as the report will. Any thread may add lines, but only the cluster's own may ask for findings.
 */
public final class LiveFindings {
    /** About an hour of probes. After that, only the report judges the cluster. */
    private static final int MOST_LINES = 200_000;

    /** @param subject equal for findings that repeat each other */
    public record Finding(String subject, String text) {}

    private final RunHeader header;
    private final List<RunLine> lines = new ArrayList<>();
    /** The keys whose latest read-back showed damage, since the last call of {@link #losses}. */
    private final Set<String> damaged = new HashSet<>();
    /** A later read-back finds these keys again, which says nothing about its own trial. */
    private final Set<String> counted = new HashSet<>();
    private boolean readBack;
    private boolean closed;
    /** The configuration, if there are results that {@link #found} does not cover yet. */
    private Optional<Cell> unjudged = Optional.empty();
    private Optional<Cell> cell = Optional.empty();
    private List<Finding> found = List.of();

    public LiveFindings(RunHeader header) {
        this.header = header;
    }

    /** Takes any line of the cluster. A trial follows its faults. */
    public synchronized void accept(RunLine line) {
        if (line instanceof Probe probe && probe.kind() == Probe.Kind.READ_BACK) {
            count(probe);
        }
        // Trials at another distance say nothing about the user's topology.
        closed |= line instanceof Measurement.Distance || lines.size() >= MOST_LINES;
        if (closed || line instanceof HistoryLine) {
            return;
        }
        lines.add(line);
        if (line instanceof TrialRecord trial) {
            resultOf(trial.cell());
        } else if (line instanceof Measurement.SustainedLoad load) {
            resultOf(load.cell());
        } else if (line instanceof Probe probe && probe.kind() == Probe.Kind.READ_BACK && probe.trial().isEmpty()) {
            unjudged = cell;
        }
    }

    private void resultOf(Cell tested) {
        // A built-in node is no candidate, and a simulation has thousands of its trials.
        if (tested.yardstick()) {
            closed = true;
            lines.clear();
        } else {
            cell = Optional.of(tested);
            unjudged = cell;
        }
    }

    private void count(Probe read) {
        if (read.result() == Probe.Result.FAILED) {
            return;
        }
        readBack = true;
        if (!ProbeWrites.showsDamage(read)) {
            damaged.remove(read.key());
        } else if (!counted.contains(read.key())) {
            damaged.add(read.key());
        }
    }

    /** Returns ", none lost" or ", 3 lost" for the writes that were read back since the last call, if any were. */
    public synchronized String losses() {
        String losses = readBack ? ", " + (damaged.isEmpty() ? "none" : damaged.size()) + " lost" : "";
        boolean allowed = !damaged.isEmpty() && Safety.rpo(header) > 0 && allowedKeys().containsAll(damaged);
        counted.addAll(damaged);
        damaged.clear();
        readBack = false;
        return losses + (allowed ? " within the RPO" : "");
    }

    private Set<String> allowedKeys() {
        return Safety.quick(run()).allowed().stream().map(lost -> lost.evidence().getFirst().key())
                .collect(Collectors.toSet());
    }

    /** Returns all that rules the configuration out so far. Only a new result causes another analysis. */
    public List<Finding> found() {
        Cell tested;
        Run run;
        // The probes must not wait for the analysis.
        synchronized (this) {
            if (unjudged.isEmpty()) {
                return found;
            }
            tested = unjudged.get();
            unjudged = Optional.empty();
            run = run();
        }
        RunEvaluation evaluation = Analysis.of(run, Safety.quick(run)).evaluation();
        RuledOut rule = evaluation.ruledOut(tested);
        found = rule.misses().stream().flatMap(miss -> describe(miss, rule, evaluation.assessment(tested))).toList();
        return found;
    }

    private Run run() {
        return Run.of(Path.of(""), header).withTrials(all(TrialRecord.class)).withFaults(all(FaultRecord.class))
                .withEvents(all(RunEvent.class)).withProbes(all(Probe.class)).withAccesses(all(Access.class))
                .withSteps(all(ManualStep.class)).withMeasurements(all(Measurement.class));
    }

    private <T> List<T> all(Class<T> type) {
        return lines.stream().filter(type::isInstance).map(type::cast).toList();
    }

    private Stream<Finding> describe(CriterionResult miss, RuledOut rule, Assessment of) {
        String subject = miss.criterion().key();
        return switch (miss.criterion()) {
            case SAFETY -> Stream.of(new Finding(subject, violations(rule.violations())));
            case RTO -> rule.outages().stream().map(outage -> new Finding(subject + outage.kind(), text(outage)));
            case SINGLE_POINTS -> of.figures().result().targets().byRole().lasting().stream()
                    .map(fault -> new Finding(fault.target().name(), text(fault)));
            default -> Stream.of(new Finding(subject, miss.criterion().isObjective()
                    ? ObjectiveText.result(miss) + ": " + ObjectiveText.evidence(header, of.cell(), miss)
                    : VerdictWords.evidence(of.evaluation(), miss)));
        };
    }

    /** Quotes no detail, which may hold a value that the product returned. */
    private static String violations(List<Violation> all) {
        List<Violation> lost = all.stream().filter(ProbeWrites::isLost).toList();
        return lost.isEmpty()
                ? "a safety violation" + in(all.getFirst().trial())
                : TrialWords.count(lost.size(), "acknowledged write") + " lost or damaged"
                        + in(lost.getFirst().trial());
    }

    private static String text(JudgedOutage outage) {
        String requests = outage.failing().map(failing -> ProbeText.requests(failing.kind())).orElse("requests");
        String reason = outage.failing().map(failing -> ProbeText.reason(failing.reason())).orElse("");
        return "a missed RTO: " + requests + " failed for " + Words.longest(outage.time()) + reason
                + in(outage.trial());
    }

    private static String text(FaultRow fault) {
        return (fault.partial().isPresent() ? "a lasting partial outage: " : "a single point of failure: ")
                + ServiceText.worstCase(fault) + in(fault.trial());
    }

    private static String in(String trial) {
        return trial.isEmpty() ? " between trials" : " in trial " + trial;
    }
}
