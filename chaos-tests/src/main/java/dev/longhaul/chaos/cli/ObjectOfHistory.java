package dev.longhaul.chaos.cli;

import dev.longhaul.results.safety.history.FirstValues;
import dev.longhaul.results.safety.history.History;
import dev.longhaul.results.safety.history.HistoryFormatException;
import dev.longhaul.results.safety.history.Keyword;
import dev.longhaul.results.safety.history.Op.Function;
import dev.longhaul.results.safety.history.Values;
import dev.longhaul.results.safety.linearizability.InitialValues;
import dev.longhaul.results.safety.linearizability.Limits;
import dev.longhaul.results.safety.linearizability.Model;

/**
 * The object that a history is of: what the command line says, and else what the operations tell.
 *
 * @param named null where the command line names no model
 * @param initial the first value as it was typed, null where none was, {@link #ANY} where each key began with one of its own
 */
record ObjectOfHistory(Model named, String initial) {
    private static final String ANY = "any";

    /** The history with what its keys began with, if that is left to it. */
    History begun(History history, Limits limits) throws HistoryFormatException {
        if (!ANY.equals(initial)) {
            return history;
        }
        Model model = named == null ? Model.guess(history) : named;
        if (!model.functions().contains(Function.WRITE) && !model.functions().contains(Function.ADD)
                && !model.functions().contains(Function.APPEND) || model.name().equals("versioned-register")) {
            throw new BadOption("--initial", initial, "model " + model.name()
                    + " does not support unknown initial values. Use --model cas-register, or give the value.");
        }
        // Where no values fit, the likeliest ones let the explanation show the real contradiction.
        return InitialValues.written(history, model, limits).orElseGet(
                () -> model.name().equals("list") ? history : FirstValues.written(history));
    }

    Model of(History history) throws HistoryFormatException {
        Model model = named == null ? Model.guess(history) : named;
        return initial == null || ANY.equals(initial) || value(history) == null
                ? model
                : model.beginningWith(value(history)).orElseThrow(() -> new BadOption("--initial", initial,
                        "model " + model.name()
                                + " cannot start with this value. Use another value or another --model."));
    }

    /** As the history spells it: a word without quotes is a text, and so is a number where values are texts. */
    private Object value(History history) {
        Object value;
        try {
            value = Values.parse(initial);
        } catch (HistoryFormatException severalWords) {
            return initial;
        }
        boolean texts = history.operations().stream()
                .anyMatch(op -> initial.equals(op.result()) || initial.equals(op.argument()));
        return texts || value instanceof Keyword && !initial.startsWith(":") ? initial : value;
    }
}
