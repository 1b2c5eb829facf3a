package dev.longhaul.results.safety.linearizability;

import dev.longhaul.results.safety.history.Op;
import java.util.List;

/** The search over the operations on one key. */
final class KeySearch {
    private final String key;
    private final List<Op> operations;
    private final Model model;
    private final SearchBudget budget;
    private Search.Outcome outcome = Search.Outcome.SETTLED;
    private StateSpace space;
    private NumberedOperations timeline;
    private SearchTrace trace;

    /** @param operations as {@link Model#admit} makes them */
    KeySearch(String key, List<Op> operations, Model model, SearchBudget budget) {
        this.key = key;
        this.operations = operations;
        this.model = model;
        this.budget = budget;
    }

    /** Searches, unless the answer is known already; tells the others when it is illegal. */
    void run() {
        SearchBudget.End end = budget.end();
        if (end != null) {
            outcome = end == SearchBudget.End.TIME ? Search.Outcome.TIME : Search.Outcome.SETTLED;
            return;
        }
        if (model instanceof Register register && UniqueWrites.findsOrder(operations, register)) {
            outcome = Search.Outcome.LINEARIZABLE;
            return;
        }
        space = new StateSpace(model, budget, model.seen(operations));
        timeline = NumberedOperations.of(operations, space);
        Search search = new Search(timeline, space, budget);
        outcome = search.run();
        trace = search.trace();
        space.release();
        if (outcome == Search.Outcome.ILLEGAL) {
            budget.settle();
        } else {
            space = null;
        }
    }

    String key() {
        return key;
    }

    List<Op> operations() {
        return operations;
    }

    Model model() {
        return model;
    }

    Search.Outcome outcome() {
        return outcome;
    }

    boolean illegal() {
        return outcome == Search.Outcome.ILLEGAL;
    }

    /** Of an illegal one. */
    StateSpace space() {
        return space;
    }

    /** Of one that was searched. */
    NumberedOperations timeline() {
        return timeline;
    }

    /** Of one that was searched. */
    SearchTrace trace() {
        return trace;
    }

    /** How many of those that returned the longest order takes in. */
    int reached() {
        return trace == null ? 0 : trace.completed();
    }

    /** How many returned. */
    int completed() {
        int completed = 0;
        for (Op op : operations) {
            completed += op.pending() ? 0 : 1;
        }
        return completed;
    }
}
