package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.product.descriptor.SystemDescriptor.RoleSources;
import dev.longhaul.chaos.product.log.LogForm;
import dev.longhaul.chaos.product.log.LogRule;
import dev.longhaul.results.record.Role;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads how roles, terms and leaders are read. */
final class RoleForms {
    private static final List<String> LOG = List.of("time", "message", "line", "lines");
    private static final List<String> LINE = List.of("text", "after", "role", "term", "leader", "active", "committed",
            "steady");
    private static final List<String> POLL = Stream.of(RequestForms.ASK, RequestForms.CONDITION,
            List.of("every", "leader")).flatMap(List::stream).toList();
    private static final List<String> ROLES = Stream.of(Role.values()).map(Role::name).toList();
    private static final String ROLES_KEY = "roles";
    private static final String CURE = ". Describe how to detect the leader under 'log' or 'polls', or use 'roles:"
            + " none' for a leaderless system.";
    private static final String NONE = "none";
    /** Of a line of text. */
    private static final List<String> PARTS = List.of("time", "message");
    /** Of a message. */
    private static final List<String> GROUPS = List.of("term", "self", "leader", "prevote");
    /** Of {@code term}: one more than any before. */
    private static final String NEXT = "next";

    private RoleForms() {
    }

    /** What stands under {@code roles}: a mapping, or {@code none} where nobody ever leads. */
    static RoleSources read(Fields system, Collection<String> known) {
        if (system.value(ROLES_KEY) instanceof Yaml.Scalar) {
            if (!system.text(ROLES_KEY).equals(NONE)) {
                throw system.error(ROLES_KEY, "invalid value '" + system.text(ROLES_KEY) + "'" + CURE);
            }
            return new RoleSources(Optional.empty(), List.of(), false, true);
        }
        return read(system.fields(ROLES_KEY, "log", "polls", "majority"), known, system);
    }

    private static RoleSources read(Fields fields, Collection<String> known, Fields system) {
        Optional<LogForm> log = Forms.optional(fields, "log",
                key -> log(fields.fields(key, LOG.toArray(String[]::new))));
        List<Poll> polls = new ArrayList<>();
        if (fields.has("polls")) {
            fields.list("polls", 1, 5, POLL).forEach(poll -> polls.add(poll(poll, known)));
        }
        if (log.isEmpty() && polls.isEmpty()) {
            throw system.error(ROLES_KEY, "neither 'log' nor 'polls' is set" + CURE);
        }
        return new RoleSources(log, List.copyOf(polls),
                fields.has("majority") && !Forms.yes(fields, "majority"));
    }

    private static Poll poll(Fields poll, Collection<String> known) {
        return new Poll(RequestForms.ask(poll, Map.of(), known), poll.duration("every", 5_000_000, 10_000_000_000L),
                RequestForms.condition(poll, SystemReader.GOOD, known), RequestForms.placeOrBody(poll, "leader"));
    }

    private static LogForm log(Fields log) {
        Optional<Pattern> line = Forms.optional(log, "line", key -> Forms.pattern(log, key, PARTS));
        if (line.isPresent()
                && !PARTS.stream().allMatch(part -> log.text("line").contains("(?<" + part + ">"))) {
            throw log.error("line", log.value("line").place(), "the pattern must contain the named groups (?<time>...)"
                    + " and (?<message>...)");
        }
        List<LogRule> rules = new ArrayList<>();
        log.list("lines", 1, 100, LINE).forEach(rule -> rules.add(rule(rule)));
        return line.isPresent()
                ? new LogForm(Optional.empty(), Optional.empty(), line, List.copyOf(rules))
                : new LogForm(Optional.of(Forms.pointer(log, "time")), Optional.of(Forms.pointer(log, "message")), line,
                        List.copyOf(rules));
    }

    private static LogRule rule(Fields rule) {
        if (rule.has("leader")) {
            rule.word("leader", List.of(NONE));
        }
        boolean begins = rule.has("term") && rule.text("term").equals(NEXT);
        return new LogRule(Forms.pattern(rule, "text", GROUPS),
                Forms.optional(rule, "after", key -> Forms.pattern(rule, key)),
                Forms.optional(rule, "role", key -> Role.valueOf(rule.word(key, ROLES))),
                begins ? Optional.empty() : RequestForms.place(rule, "term"), begins,
                rule.has("leader"), Forms.optional(rule, "active", key -> Forms.yes(rule, key)),
                Forms.yes(rule, "committed"), Forms.yes(rule, "steady"));
    }
}
