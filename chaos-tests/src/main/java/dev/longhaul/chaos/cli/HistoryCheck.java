package dev.longhaul.chaos.cli;

import dev.longhaul.results.page.text.ContradictionPicture;
import dev.longhaul.results.record.FileFailure;
import dev.longhaul.results.safety.answer.CheckResult.Answer;
import dev.longhaul.results.safety.history.History;
import dev.longhaul.results.safety.history.HistoryFormat;
import dev.longhaul.results.safety.history.Op;
import dev.longhaul.results.safety.history.Recording;
import dev.longhaul.results.safety.linearizability.Contradiction;
import dev.longhaul.results.safety.linearizability.ContradictionText;
import dev.longhaul.results.safety.linearizability.Decision;
import dev.longhaul.results.safety.linearizability.Limits;
import dev.longhaul.results.safety.linearizability.Linearizability;
import dev.longhaul.results.safety.linearizability.Model;
import dev.longhaul.results.safety.linearizability.Provenance;
import dev.longhaul.results.safety.linearizability.SequentialConsistency;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks one file after the other and tells what it found. */
final class HistoryCheck {
    private final Reading reading;
    private final SiblingLogs siblings;
    private final Duration budget;
    private final boolean sequential;
    private final Path picture;
    private final PrintWriter out;
    private boolean drawn;

    /**
     * @param picture null for none
     */
    HistoryCheck(Reading reading, List<Path> files, Duration budget, boolean sequential, Path picture,
            PrintWriter out) {
        this.reading = reading;
        this.siblings = new SiblingLogs(reading, files);
        this.budget = budget;
        this.sequential = sequential;
        this.picture = picture;
        this.out = out;
    }

    Answer file(Path file) throws IOException {
        long begin = System.nanoTime();
        try {
            HistoryFormat format = reading.formatOf(file);
            Recording recording = Recording.of(file, format);
            History history = recording.read(format, reading.assumed());
            if (history.operations().isEmpty()) {
                line(file, Answer.UNKNOWN, 0, begin);
                out.println("    no operation to check" + beside(history));
                return Answer.UNKNOWN;
            }
            if (history.operations().stream().allMatch(Op::pending)) {
                line(file, Answer.UNKNOWN, history.operations().size(), begin);
                out.println("    no operation has a known outcome, so there is nothing to check");
                return Answer.UNKNOWN;
            }
            return verdict(file, recording, history, begin);
        } catch (OutOfMemoryError e) {
            line(file, Answer.UNKNOWN, 0, begin);
            out.println("    the history does not fit into the heap of "
                    + (Runtime.getRuntime().maxMemory() >> 20)
                    + " MiB. Set a larger heap with JAVA_TOOL_OPTIONS=-XmxSIZE.");
            return Answer.UNKNOWN;
        }
    }

    private Answer verdict(Path file, Recording recording, History written, long begin) throws IOException {
        Limits limits = Limits.ofTime(budget);
        long searching = System.nanoTime();
        History history = reading.object().begun(written, limits);
        Model model = reading.object().of(history);
        Decision found = Linearizability.decide(history, model, limits);
        Answer answer = found.answer() == Answer.ILLEGAL && reading.unordered()
                ? SequentialConsistency.check(history, model, limits)
                : found.answer();
        if (answer == Answer.ILLEGAL) {
            Doubts doubts = new Doubts(recording, reading, written, limits, searching);
            List<String> open = new ArrayList<>(siblings.doubt(file, written).stream().toList());
            open.addAll(doubts.lines(found));
            answer = open.isEmpty() ? answer : Answer.UNKNOWN;
            line(file, answer, written.operations().size(), begin);
            if (open.isEmpty()) {
                illegal(history, model, found, doubts, limits);
            } else {
                open.forEach(doubt -> out.println("    " + doubt));
                out.println("    With the default interpretation, these operations conflict:");
                explain(history, model, found.explain().orElseThrow(), limits);
            }
            return answer;
        }
        line(file, answer, written.operations().size(), begin);
        found.unanswered().stream().limit(3).forEach(key -> out.println("    " + key.text()));
        return answer;
    }

    private void illegal(History history, Model model, Decision found, Doubts doubts, Limits limits)
            throws IOException {
        Contradiction usual = found.explain().orElseThrow();
        Optional<Doubts.Likelier> likelier = doubts.likelier(usual);
        Optional<Contradiction> better = likelier.isEmpty()
                ? Optional.empty()
                : Linearizability.check(likelier.get().history(), likelier.get().model(), limits).contradiction();
        Contradiction shown = better.orElse(usual);
        if (better.isPresent()) {
            out.println("    No plausible interpretation of the file is linearizable. These options fit best: "
                    + likelier.get().options());
            explain(likelier.get().history(), likelier.get().model(), shown, limits);
        } else {
            found.unanswered().stream().limit(3).forEach(key -> out.println("    " + key.text()));
            explain(history, model, shown, limits);
        }
        if (picture != null && !drawn) {
            FileFailure.write(picture, ContradictionPicture.of(shown).file());
            drawn = true;
        }
    }

    private void line(Path file, Answer answer, int operations, long begin) {
        out.println(file + " " + answer + " " + operations + " operations " + (System.nanoTime() - begin) / 1_000_000
                + " ms");
    }

    private static String beside(History history) {
        String leftOut = history.leftOut().text();
        return history.localReads() > 0
                ? ": " + history.localReads() + " local reads are not checked, because they do not guarantee freshness"
                : leftOut.isEmpty() ? ": the file has none" : "; the file has " + leftOut;
    }

    private void explain(History history, Model model, Contradiction found, Limits limits) throws IOException {
        ContradictionText.lines(found, history.nanos()).forEach(line -> out.println("    " + line));
        Provenance.lines(history, found).forEach(line -> out.println("    " + line));
        found.piece().stream().map(Op::process).distinct().filter(history.names()::containsKey)
                .forEach(process -> out.println("    process " + process + " is " + history.names().get(process)));
        if (sequential) {
            Answer answer = SequentialConsistency.check(history, model, limits);
            out.println("    sequentially consistent: "
                    + (answer == Answer.OK ? "yes" : answer == Answer.ILLEGAL ? "no" : "not known within the budget"));
        }
    }
}
