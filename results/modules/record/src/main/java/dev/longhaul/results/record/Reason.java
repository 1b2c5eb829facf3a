package dev.longhaul.results.record;

import java.io.Serializable;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A reason or a note, with the part that is safe to publish. A product's text may hold secrets that Longhaul does not
 * know, so pages show only Longhaul's own words. Join reasons with {@link #then}: a joined string has lost them.
 *
 * @param text all of it, for the console and the raw files
 * @param ownWords what Longhaul wrote before any other text; equal to {@code text} if there is no other
 */
public record Reason(String text, String ownWords) implements Serializable {
    public static final Reason NONE = own("");

    /** An exception whose message has words of Longhaul's own. */
    public interface Source {
        Reason reason();
    }

    /** Longhaul's words. They may name nodes, files and settings, but quote no output, response or exception. */
    public static Reason own(String text) {
        return new Reason(text, text);
    }

    /** A product's text, or any text of unknown origin. */
    public static Reason quoted(String text) {
        return new Reason(String.valueOf(text), "");
    }

    /** Returns an exception's message, which is of unknown origin unless the exception is a {@link Source}. */
    public static Reason of(Throwable failure) {
        return failure instanceof Source source ? source.reason() : quoted(failure.getMessage());
    }

    public static Reason join(String separator, List<Reason> parts) {
        return parts.stream().reduce((first, second) -> first.then(own(separator)).then(second)).orElse(NONE);
    }

    /** Returns this, followed by another. The own words end at the first quotation, without its punctuation. */
    public Reason then(Reason next) {
        if (quotes()) {
            return new Reason(text + next.text, ownWords);
        }
        String own = text + next.ownWords;
        return new Reason(text + next.text, next.quotes() ? own.replaceFirst("[\\s.,:;(]+$", "") : own);
    }

    /** Returns this, followed by a product's text or one of unknown origin. */
    public Reason quoting(String other) {
        return then(quoted(other));
    }

    /** @param edit may only remove or reformat text, as in hiding secrets */
    public Reason map(UnaryOperator<String> edit) {
        return new Reason(edit.apply(text), edit.apply(ownWords));
    }

    /** Returns whether it has any text that Longhaul did not write. */
    public boolean quotes() {
        return !text.equals(ownWords);
    }

    public boolean isEmpty() {
        return text.isEmpty();
    }

    @Override
    public String toString() {
        return text;
    }
}
