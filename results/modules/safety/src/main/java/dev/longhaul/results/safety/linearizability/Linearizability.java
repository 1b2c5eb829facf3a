package dev.longhaul.results.safety.linearizability;

import dev.longhaul.results.safety.history.History;
import dev.longhaul.results.safety.history.HistoryFormatException;
import dev.longhaul.results.safety.history.Op;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks histories. */
public final class Linearizability {
    /** Below so many operations threads cost more than they save. */
    private static final int WORTH_THREADS = 2_000;

    private Linearizability() {
    }

    /**
     * Checks a history, its keys apart and in parallel; the first that is illegal ends the check.
     *
     * @throws HistoryFormatException if the model does not know one of its operations
     */
    public static Linearization check(History history, Model model, Limits limits) throws HistoryFormatException {
        Decision decision = decide(history, model, limits);
        return new Linearization(decision.answer(), history.operations().size(), decision.keys(), decision.explain(),
                decision.unanswered());
    }

    /** Checks as {@link #check} does, but seeks no explanation yet. */
    public static Decision decide(History history, Model model, Limits limits) throws HistoryFormatException {
        SearchBudget budget = new SearchBudget(limits);
        List<KeySearch> parts = parts(history, model.startingAs(history), budget);
        int threads = Math.min(parts.size(), Runtime.getRuntime().availableProcessors());
        if (history.operations().size() < WORTH_THREADS || threads < 2) {
            for (KeySearch part : parts) {
                part.run();
            }
        } else {
            Workers.run(parts, threads);
        }
        return new Decision(parts);
    }

    private static List<KeySearch> parts(History history, Model model, SearchBudget budget)
            throws HistoryFormatException {
        Map<String, List<Op>> keys = new LinkedHashMap<>();
        for (Op op : history.operations()) {
            keys.computeIfAbsent(op.key(), key -> new ArrayList<>()).add(admitted(history, model, op));
        }
        List<KeySearch> parts = new ArrayList<>();
        keys.forEach((key, operations) -> parts.add(new KeySearch(key, operations, model, budget)));
        parts.sort((a, b) -> b.operations().size() - a.operations().size());
        return parts;
    }

    static Op admitted(History history, Model model, Op op) throws HistoryFormatException {
        if (!model.functions().contains(op.function())) {
            throw new HistoryFormatException(history.source(), op.line(),
                    "model " + model.name() + " does not support :" + op.function().word(),
                    "Use --model with one of: " + Model.all().stream()
                            .filter(other -> other.functions().contains(op.function()) && other.admit(op).isPresent())
                            .map(Model::name).collect(Collectors.joining(", ")) + ".");
        }
        Optional<Op> admitted = model.admit(op);
        if (admitted.isEmpty()) {
            throw new HistoryFormatException(history.source(), op.line(),
                    "'" + op.text() + "' is not valid for model " + model.name(),
                    "This model expects " + model.values() + ".");
        }
        return admitted.get();
    }
}
