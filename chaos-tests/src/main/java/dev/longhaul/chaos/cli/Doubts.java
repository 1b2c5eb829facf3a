package dev.longhaul.chaos.cli;

import dev.longhaul.results.safety.answer.CheckResult.Answer;
import dev.longhaul.results.safety.history.Assumption;
import dev.longhaul.results.safety.history.History;
import dev.longhaul.results.safety.history.HistoryFormat;
import dev.longhaul.results.safety.history.HistoryFormatException;
import dev.longhaul.results.safety.history.Op;
import dev.longhaul.results.safety.history.Recording;
import dev.longhaul.results.safety.history.Recording.Alternative;
import dev.longhaul.results.safety.history.Values;
import dev.longhaul.results.safety.linearizability.Contradiction;
import dev.longhaul.results.safety.linearizability.Decision;
import dev.longhaul.results.safety.linearizability.InitialValues;
import dev.longhaul.results.safety.linearizability.Limits;
import dev.longhaul.results.safety.linearizability.Linearizability;
import dev.longhaul.results.safety.linearizability.Model;
import dev.longhaul.results.safety.linearizability.SequentialConsistency;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Tests an ILLEGAL verdict against every combination of the other plausible readings of its file. The verdict stands
 * only if all of them are illegal, too.
 */
final class Doubts {
    /** A reading is likelier if it takes in twice as many operations, and this many more. */
    private static final int FURTHER = 2;
    private static final String INITIAL = "Did a key hold a value before the history began?"
            + " Settle it with --initial VALUE|any|nil.";
    private static final String WITHOUT_NIL_READS = "--assume nil-read=no-result";

    /**
     * One answer that differs from the default reading.
     *
     * @param question what it answers, with the option that settles it
     */
    private record Change(String question, int line, String option, UnaryOperator<Reading> apply) {}

    /** An illegal reading that explains far more of the history than the default one. */
    record Likelier(String options, History history, Model model) {}

    private final Recording recording;
    private final Reading given;
    private final Reading detected;
    private final History history;
    private final Limits limits;
    private final long begun;
    private int reached;
    private Likelier likelier;
    private Likelier withoutNilReads;

    /**
     * @param given what the user said
     * @param history the file in its default reading
     * @param begun when the time of the limits began, by {@link System#nanoTime}
     */
    Doubts(Recording recording, Reading given, History history, Limits limits, long begun) {
        this.recording = recording;
        this.given = given;
        this.detected = given.with(history.format());
        this.history = history;
        this.limits = limits;
        this.begun = begun;
    }

    /**
     * After {@link #lines}: the reading whose contradiction to show, where that of the default is a misreading.
     *
     * @param found the contradiction in the default reading
     */
    Optional<Likelier> likelier(Contradiction found) {
        if (likelier != null) {
            return Optional.of(likelier);
        }
        // A read that may have no result is no evidence.
        boolean restsOnNil = withoutNilReads != null && withoutNilReads.history.operations().stream()
                .filter(op -> op.function() == Op.Function.READ && op.pending())
                .anyMatch(ignored -> found.needed().stream().anyMatch(op -> op.line() == ignored.line()));
        return restsOnNil ? Optional.of(withoutNilReads) : Optional.empty();
    }

    /**
     * What the user has to settle; empty if the verdict stands.
     *
     * @param found the verdict of the default reading
     */
    List<String> lines(Decision found) throws HistoryFormatException {
        reached = found.reached();
        if (history.format() == HistoryFormat.LONGHAUL) {
            // The format defines all else, but not who is meant where only some lock operations name a holder.
            boolean mixed = history.operations().stream()
                    .filter(op -> op.function() == Op.Function.ACQUIRE || op.function() == Op.Function.RELEASE)
                    .map(op -> op.argument() == null).distinct().count() > 1;
            return mixed ? search(List.of(ofModelAndFormat()), List.of(), 1) : List.of();
        }
        List<Change> changes = new ArrayList<>();
        List<Change> last = new ArrayList<>(ofModelAndFormat());
        List<String> unreadable = new ArrayList<>();
        for (Alternative other : recording.alternatives(history.format(), given.assumed())) {
            Assumption assumption = other.assumption();
            String question = assumption.question() + " Settle it with " + Reading.choices(assumption) + ".";
            if (other.answer() == null) {
                unreadable.add(at(other.line()) + question);
                continue;
            }
            Change change = new Change(question, other.line(), "--assume " + assumption.word() + "=" + other.answer(),
                    reading -> reading.with(assumption, other.answer()));
            if (assumption != Assumption.REENTRANT && assumption != Assumption.RELEASE) {
                changes.add(change);
            } else if (given.object().named() == null) {
                last.add(change);
            }
        }
        // Another meaning of the values is likelier than another kind of object.
        changes.addAll(last);
        Map<String, List<Change>> questions = new LinkedHashMap<>();
        changes.forEach(change -> questions.computeIfAbsent(change.question, q -> new ArrayList<>()).add(change));
        List<String> lines = new ArrayList<>();
        // The reading with the fewest changes is the likeliest one.
        for (int count = 0; count <= questions.size() && lines.isEmpty(); count++) {
            lines.addAll(search(List.copyOf(questions.values()), List.of(), count));
        }
        lines.addAll(unreadable);
        return lines;
    }

    private List<Change> ofModelAndFormat() throws HistoryFormatException {
        List<Change> changes = new ArrayList<>();
        String model = given.object().named() == null ? Model.guess(history).name() : "";
        boolean locks = given.object().named() == null
                && history.operations().stream().anyMatch(op -> op.function() == Op.Function.RELEASE);
        if (locks) {
            changes.add(model("May any client release the lock, or only its holder?", "mutex", "lock"));
        } else if (model.equals("versioned-register")) {
            changes.add(model("May versions skip numbers, as the revisions of a store do?", "cas-register", model));
        }
        if (given.format() == null && history.format() == HistoryFormat.PORCUPINE_ETCD) {
            changes.addAll(asJepsen());
        }
        return changes;
    }

    /** Jepsen's readings of a log that was taken for Porcupine's log of one register. */
    private List<Change> asJepsen() {
        String question = "Is this a log of one register in which a failed compare-and-set found another value?"
                + " Settle it with --format porcupine-etcd|jepsen.";
        Change format = new Change(question, 0, "--format jepsen", reading -> reading.with(HistoryFormat.JEPSEN));
        // In a log of one register, nil means that it was empty. A log with keys leaves that open.
        if (given.assumed().containsKey(Assumption.NIL_READ) || !hasKeys()) {
            return List.of(format);
        }
        return List.of(format, new Change(question, 0, "--format jepsen " + WITHOUT_NIL_READS,
                reading -> reading.with(HistoryFormat.JEPSEN).with(Assumption.NIL_READ, "no-result")));
    }

    private boolean hasKeys() {
        try {
            History other = recording.read(HistoryFormat.JEPSEN, given.assumed());
            return other.operations().stream().anyMatch(op -> !op.key().isEmpty());
        } catch (HistoryFormatException notJepsen) {
            return false;
        }
    }

    private static Change model(String question, String other, String usual) {
        return new Change(question + " Settle it with --model " + other + "|" + usual + ".", 0, "--model " + other,
                reading -> reading
                        .with(new ObjectOfHistory(Model.of(other).orElseThrow(), reading.object().initial())));
    }

    /** Tries each way to add so many more changes, at most one for each question. */
    private List<String> search(List<List<Change>> questions, List<Change> chosen, int more) {
        if (more == 0) {
            return tried(chosen);
        }
        for (int i = 0; i + more <= questions.size(); i++) {
            for (Change change : questions.get(i)) {
                List<Change> longer = new ArrayList<>(chosen);
                longer.add(change);
                List<String> lines = search(questions.subList(i + 1, questions.size()), longer, more - 1);
                if (!lines.isEmpty()) {
                    return lines;
                }
            }
        }
        return List.of();
    }

    /** Empty if the history is illegal with these changes, or cannot be read with them at all. */
    private List<String> tried(List<Change> changes) {
        Reading reading = detected;
        for (Change change : changes) {
            reading = change.apply.apply(reading);
        }
        try {
            History other = changes.isEmpty() ? history : recording.read(reading.format(), reading.assumed());
            if (!changes.isEmpty() && reading.object() == given.object()
                    && other.operations().equals(history.operations()) && !reading.unordered()
                    && !left().time().isZero()) {
                return List.of();
            }
            History started = reading.object().begun(other, left());
            Model model = reading.object().of(started);
            Answer answer = changes.isEmpty() ? Answer.ILLEGAL : decide(reading, started, model, changes);
            if (answer != Answer.ILLEGAL) {
                return told(changes, answer);
            }
            return reading.object().initial() == null ? withInitialValues(reading, other, model, changes) : List.of();
        } catch (HistoryFormatException | BadOption noSuchReading) {
            return List.of();
        }
    }

    /** A reading whose values fit no model explains nothing, but may do so once its keys have initial values. */
    private Answer decide(Reading reading, History started, Model model, List<Change> changes) {
        if (left().time().isZero()) {
            return Answer.UNKNOWN;
        }
        try {
            Decision progress = Linearizability.decide(started, model, left());
            if (progress.answer() == Answer.ILLEGAL && progress.reached() > 2 * reached + FURTHER) {
                reached = progress.reached();
                likelier = new Likelier(options(changes), started, model);
            }
            if (withoutNilReads == null && options(changes).equals(WITHOUT_NIL_READS)) {
                withoutNilReads = new Likelier(WITHOUT_NIL_READS, started, model);
            }
            return progress.answer() == Answer.ILLEGAL && reading.unordered()
                    ? SequentialConsistency.check(started, model, left())
                    : progress.answer();
        } catch (HistoryFormatException valuesOfAnotherKind) {
            return Answer.ILLEGAL;
        }
    }

    private List<String> withInitialValues(Reading reading, History other, Model model, List<Change> changes) {
        Optional<History> started = InitialValues.written(other, model, left());
        int added = started.map(all -> all.operations().size() - other.operations().size()).orElse(0);
        Answer answer = added == 0 && !left().time().isZero() || started.isEmpty()
                ? Answer.ILLEGAL
                : decide(reading, started.get(), model, changes);
        if (answer == Answer.ILLEGAL) {
            return List.of();
        }
        Op first = started.get().operations().get(0);
        boolean single = added == 1 && first.function() != Op.Function.APPEND && first.argument() instanceof Long
                && other.operations().stream().map(Op::key).distinct().count() == 1;
        List<Change> all = new ArrayList<>(changes);
        all.add(new Change(INITIAL, 0, "--initial " + (single ? Values.text(first.argument()) : "any"), null));
        return told(all, answer);
    }

    private static List<String> told(List<Change> changes, Answer answer) {
        String options = options(changes);
        List<String> lines = new ArrayList<>(List.of(answer == Answer.OK
                ? "The verdict depends on how the file is read. It is linearizable with: " + options
                : "The verdict may depend on how the file is read. The --budget ran out for: " + options));
        changes.forEach(change -> lines.add(at(change.line) + change.question));
        return lines;
    }

    private static String options(List<Change> changes) {
        return changes.stream().map(Change::option).collect(Collectors.joining(" "));
    }

    private static String at(int line) {
        return line == 0 ? "" : "Line " + line + ": ";
    }

    private Limits left() {
        Duration left = limits.time().minusNanos(System.nanoTime() - begun);
        return new Limits(left.isNegative() ? Duration.ZERO : left, limits.bytes());
    }
}
