package dev.longhaul.chaos.product.log;

import dev.longhaul.chaos.product.log.LogDiary.Finding;
import dev.longhaul.results.record.Role;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;

/** Reads the log of one node, line by line in its order. Lines that mean nothing, or are cut off, are passed over. */
public final class LogReader {
    /** Of a longer line only the beginning is looked at, so that no pattern works on it for long. */
    public static final int MOST_LINE = 4096;

    private final LogForm form;
    private final int node;
    private final Map<String, Integer> ids;
    private final ToIntFunction<String> named;
    private final Set<LogRule> prepared = new HashSet<>();
    private final LogDiary diary = new LogDiary();
    private AtomicBoolean preVotes = new AtomicBoolean();
    private OptionalLong proposed = OptionalLong.empty();

    /**
     * A reader at the log's beginning.
     *
     * @param ids the nodes of the cluster by the ids that their logs have for them; all readers of a cluster share it
     * @param named finds the node that a text names, or returns -1
     */
    public LogReader(LogForm form, int node, Map<String, Integer> ids, ToIntFunction<String> named) {
        this.form = form;
        this.node = node;
        this.ids = ids;
        this.named = named;
    }

    /** Shares with the cluster's other readers whether any node has won a pre-vote. */
    public LogReader sharing(AtomicBoolean clusterPreVotes) {
        preVotes = clusterPreVotes;
        return this;
    }

    /** How well its form fits. */
    public LogDiary diary() {
        return diary;
    }

    /** What the line shows; more than one sign where more than one rule is true of it. */
    public List<Sign> read(String text) {
        Optional<LogLine> line = line(text.length() > MOST_LINE ? text.substring(0, MOST_LINE) : text, text);
        diary.line();
        line.ifPresent(parts -> diary.parted(() -> parts.json().isObject() ? Shape.of(parts.json()) : "words",
                parts.message()));
        List<Sign> signs = new ArrayList<>();
        for (LogRule rule : line.isPresent() ? form.rules() : List.<LogRule>of()) {
            Matcher found = rule.text().matcher(line.get().message());
            if (found.find() && isDue(rule)) {
                sign(rule, line.get(), found).ifPresent(signs::add);
            }
            if (rule.after().isPresent() && rule.after().get().matcher(line.get().message()).find()) {
                prepared.add(rule);
            }
        }
        return signs;
    }

    private boolean isDue(LogRule rule) {
        return rule.after().isEmpty() || prepared.remove(rule);
    }

    private Optional<LogLine> line(String beginning, String whole) {
        if (form.line().isPresent()) {
            Matcher parts = form.line().get().matcher(beginning);
            return parts.find()
                    ? Optional.of(new LogLine(parts.group("time"), parts.group("message"), HttpAnswer.of(0, "").json()))
                    : Optional.empty();
        }
        if (!whole.stripLeading().startsWith("{") || whole.length() > MOST_LINE) {
            return Optional.empty();
        }
        return LogLine.ofJson(form, whole);
    }

    private Optional<Sign> sign(LogRule rule, LogLine line, Matcher found) {
        group(found, "self").ifPresent(id -> ids.put(id, node));
        Optional<LogStamp> stamp = LogStamp.of(line.stamp());
        OptionalLong term = term(rule, line, found);
        boolean termless = term.isEmpty() && (rule.term().isPresent() || group(found, "term").isPresent());
        diary.met(form.rules().indexOf(rule), stamp.map(when -> !when.isPresent()
                ? Finding.OTHER_TIME
                : termless ? Finding.NO_TERM : Finding.FINE).orElse(Finding.NO_STAMP), rule.role().isPresent());
        if (stamp.isEmpty()) {
            return Optional.empty();
        }
        Optional<Integer> leader = rule.leaderless()
                ? Optional.of(Sign.NOBODY)
                : rule.role().filter(Role.Leader::equals).map(leads -> node)
                        .or(() -> group(found, "leader").map(this::nodeOf));
        Optional<Role> role = rule.role();
        if (group(found, "prevote").isPresent()) {
            preVotes.set(true);
            proposed = term;
        } else if (role.equals(Optional.of(Role.Candidate)) && preVotes.get()) {
            role = Optional.of(Role.PreCandidate);
            proposed = term;
            term = OptionalLong.empty();
        } else if (role.equals(Optional.of(Role.Leader)) && term.isEmpty()) {
            // A leadership transfer skips the pre-vote.
            term = proposed;
        }
        return Optional.of(new Sign(stamp.get().nanos(), stamp.get().error(), role, term,
                leader, rule.active(), rule.committed(), rule.steady()));
    }

    /** By its id, or by its name or IP address. */
    private int nodeOf(String leader) {
        return ids.getOrDefault(leader, named.applyAsInt(leader));
    }

    private static OptionalLong term(LogRule rule, LogLine line, Matcher found) {
        if (rule.begins()) {
            return OptionalLong.of(Sign.NEXT);
        }
        String text = group(found, "term").or(() -> rule.term().map(place -> line.json().at(place).asText()))
                .orElse("");
        return text.matches("\\d{1,18}") ? OptionalLong.of(Long.parseLong(text)) : OptionalLong.empty();
    }

    private static Optional<String> group(Matcher found, String name) {
        return found.pattern().pattern().contains("(?<" + name + ">")
                ? Optional.ofNullable(found.group(name))
                : Optional.empty();
    }
}
