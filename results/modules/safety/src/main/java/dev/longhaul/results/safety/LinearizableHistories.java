package dev.longhaul.results.safety;

import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.safety.answer.CheckResult.Answer;
import dev.longhaul.results.safety.answer.Violation;
import dev.longhaul.results.safety.history.History;
import dev.longhaul.results.safety.history.HistoryFormatException;
import dev.longhaul.results.safety.history.Op;
import dev.longhaul.results.safety.linearizability.Contradiction;
import dev.longhaul.results.safety.linearizability.ContradictionText;
import dev.longhaul.results.safety.linearizability.Decision;
import dev.longhaul.results.safety.linearizability.Limits;
import dev.longhaul.results.safety.linearizability.Linearizability;
import dev.longhaul.results.safety.linearizability.Model;
import dev.longhaul.results.safety.linearizability.SequentialConsistency;
import dev.longhaul.results.safety.linearizability.Unanswered;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whether the run's histories are linearizable: each cluster's by itself, those of a trial together, each kind of key by its model. Reads of local state are
 * not part of it, an operation of unknown outcome stays pending for ever. One history may use a quarter of the time; what the limits do not
 * suffice for is undecided.
 */
final class LinearizableHistories {
    static final String NAME = CheckResult.LINEARIZABLE;
    private static final int SHARE = 4;

    private record Unit(String cluster, String trial, KeyHistory.Kind kind) {}

    /** An illegal history that awaits its explanation. */
    private record Refuted(Unit unit, List<Operation> operations, History history, Model model, Decision decision) {}

    private final Limits limits;
    private final long deadline;
    private final CheckTally tally = new CheckTally(NAME, true);
    private final List<IllegalHistory> illegal = new ArrayList<>();
    private final List<Refuted> refuted = new ArrayList<>();
    private final List<String> remarks = new ArrayList<>();
    private final Map<Operation, Integer> lines = new IdentityHashMap<>();
    private final Map<Unit, List<Operation>> units = new LinkedHashMap<>();

    LinearizableHistories(Run run, Limits limits) {
        this.limits = limits;
        deadline = System.nanoTime() + limits.time().toNanos();
        for (int i = 0; i < run.operations().size(); i++) {
            lines.put(run.operations().get(i), run.operationLine(i));
        }
    }

    void accept(KeyHistory key) {
        units.computeIfAbsent(new Unit(key.cluster(), key.operations().get(0).trial(), key.kind()),
                unit -> new ArrayList<>()).addAll(key.operations());
    }

    /**
     * Checks all that were accepted.
     *
     * @param first what is to be said of them in any case; empty for nothing
     */
    CheckResult result(String first) {
        units.forEach((unit, operations) -> {
            List<Operation> asked = operations.stream()
                    .filter(o -> !o.op().equals("stale_get") && o.outcome() != Outcome.REFUSED).toList();
            asked.forEach(tally::examined);
            try {
                check(unit, asked);
            } catch (HistoryFormatException e) {
                asked.forEach(tally::undecided);
                remarks.add(e.getMessage());
            }
        });
        units.clear();
        // Explanations come last, so that one system's violations cannot use up the time for the others' verdicts.
        refuted.forEach(this::explain);
        refuted.clear();
        return tally.result(Stream.concat(Stream.of(first).filter(text -> !text.isEmpty()), remarks.stream().limit(3))
                .collect(Collectors.joining("; ")));
    }

    /** Why those that are illegal are. */
    List<IllegalHistory> illegal() {
        return List.copyOf(illegal);
    }

    private void check(Unit unit, List<Operation> operations) throws HistoryFormatException {
        int[] line = operations.stream().mapToInt(lines::get).toArray();
        History history = History.of("history.ndjson", operations, line);
        Model model = Model.guess(history);
        Decision found = Linearizability.decide(history, model, left(limits.time().dividedBy(SHARE)));
        if (found.answer() == Answer.ILLEGAL) {
            refuted.add(new Refuted(unit, operations, history, model, found));
        } else if (found.answer() == Answer.UNKNOWN) {
            Set<String> open = new HashSet<>();
            for (Unanswered key : found.unanswered()) {
                open.add(key.key());
                remarks.add(remark(key));
            }
            operations.stream().filter(o -> open.contains(o.cluster() + "/" + o.key())).forEach(tally::undecided);
        }
    }

    private void explain(Refuted found) {
        Contradiction contradiction = found.decision.explain().orElseThrow();
        tally.violation(violation(contradiction, found.operations));
        try {
            Answer sequential = SequentialConsistency.checkBriefly(found.history, found.model);
            illegal.add(new IllegalHistory(found.unit.cluster, found.unit.trial, contradiction, sequential));
        } catch (HistoryFormatException e) {
            throw new IllegalStateException("the model refused a history that it had admitted", e);
        }
    }

    /** Part of a verdict line of {@code recheck}. Scripts read that line, so its wording is fixed. */
    private static String remark(Unanswered key) {
        return "key " + key.key() + (key.outOfMemory() ? ": out of memory" : ": out of time") + "; an order of "
                + key.reached() + " of the " + key.of() + " operations that returned was found";
    }

    private Limits left(Duration most) {
        long nanos = Math.max(0, Math.min(deadline - System.nanoTime(), most.toNanos()));
        return new Limits(Duration.ofNanos(nanos), limits.bytes());
    }

    private Violation violation(Contradiction found, List<Operation> operations) {
        Set<Integer> needed = found.needed().stream().map(Op::line).collect(Collectors.toSet());
        List<Operation> evidence = new ArrayList<>();
        Operation stuck = null;
        for (Operation operation : operations) {
            int line = lines.get(operation);
            if (line == found.stuck().line()) {
                stuck = operation;
            } else if (needed.contains(line)) {
                evidence.add(operation);
            }
        }
        evidence.sort(Comparator.comparingLong(Operation::invoked));
        evidence.add(stuck);
        return Violation.of(Violation.Kind.NOT_LINEARIZABLE, ContradictionText.lines(found, true).get(0),
                evidence.toArray(Operation[]::new));
    }
}
