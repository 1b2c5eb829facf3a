package dev.longhaul.results.safety.history;

import dev.longhaul.results.safety.history.Op.Function;
import dev.longhaul.results.safety.history.Recording.Alternative;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Each answer to a question about values: how it rewrites the requests, and when a file makes it plausible. */
final class Readings {
    /** An answer that rewrites nothing is the reader's default, and is no alternative. */
    private record Reading(Assumption assumption, String answer, UnaryOperator<List<Request>> rewrite,
            Predicate<List<Request>> plausible) {
        Reading(Assumption assumption, String answer, UnaryOperator<List<Request>> rewrite) {
            this(assumption, answer, rewrite, requests -> true);
        }
    }

    /** In the order in which they apply: an outcome depends on the answer that a later reading may replace. */
    private static final List<Reading> ALL = List.of(
            new Reading(Assumption.KEY, "value", KeysInValues::opened),
            new Reading(Assumption.OUTCOME, "uncertain", OutcomeReadings::uncertain),
            new Reading(Assumption.TYPES, "loose", LooseTypes::unified),
            new Reading(Assumption.WRITE_VALUE, "invoked", ValueReadings::invoked),
            new Reading(Assumption.WRITE_VALUE, "completed", ValueReadings::completed, ValueReadings::madeByServer),
            new Reading(Assumption.CAS, "new-first", ValueReadings::newFirst),
            new Reading(Assumption.CAS, "version-first", ValueReadings::versionFirst, ValueReadings::comparesVersions),
            new Reading(Assumption.ADD_VALUE, "completed", ValueReadings::addsCompleted, ValueReadings::addsUnnamed),
            new Reading(Assumption.ADD_VALUE, "one", ValueReadings::addsOne, ValueReadings::incrementsMayBeTotals),
            new Reading(Assumption.NIL_READ, "no-result", NilReads::ignored),
            new Reading(Assumption.ABSENT, "words", ValueReadings::absentWords,
                    requests -> requests.stream().anyMatch(request -> request.is(Function.DELETE))),
            new Reading(Assumption.LOCK_VALUE, "name", LockReadings::named, LockReadings::mayBeNames),
            new Reading(Assumption.LOCK_VALUE, "token", LockReadings::tokens),
            new Reading(Assumption.LOCK_VALUE, "process", LockReadings::byProcess),
            new Reading(Assumption.READ_VALUE, "other", ValueReadings::withoutForeignReads,
                    ValueReadings::readsSomethingElse),
            new Reading(Assumption.REENTRANT, "counted", LockReadings::counted),
            new Reading(Assumption.REENTRANT, "renewed", LockReadings::renewed),
            new Reading(Assumption.RELEASE, "idempotent", LockReadings::idempotent),
            new Reading(Assumption.EXPIRY, "possible", LockReadings::expiring, LockReadings::haveTimeToLive));

    private Readings() {
    }

    static List<Request> applied(List<Request> requests, Map<Assumption, String> assumed) {
        List<Request> rewritten = requests;
        for (Reading reading : ALL) {
            if (reading.answer.equals(assumed.get(reading.assumption))) {
                rewritten = reading.rewrite.apply(rewritten);
            }
        }
        return rewritten;
    }

    static List<Alternative> alternatives(List<Request> requests, HistoryFormat format) {
        List<Alternative> all = new ArrayList<>();
        // Some evidence shows only once the keys are out of the values.
        List<Request> opened = KeysInValues.opened(requests);
        List<List<Request>> views = opened.equals(requests) ? List.of(requests) : List.of(requests, opened);
        for (Reading reading : ALL) {
            int line = settled(reading.assumption, requests, format)
                    ? 0
                    : views.stream().filter(reading.plausible)
                            .mapToInt(view -> firstChange(view, reading.rewrite.apply(view))).filter(at -> at > 0)
                            .findFirst().orElse(0);
            if (line > 0) {
                all.add(new Alternative(reading.assumption, reading.answer, line));
            }
        }
        requests.stream().filter(request -> request.locks() && (request.asked() != null || request.key() != null))
                .findFirst()
                .ifPresent(lock -> all.add(new Alternative(Assumption.LOCK_VALUE, "holder", lock.line())));
        // No model removes one element from a list, appends several at once, or grants a lock to several clients.
        boolean lists = requests.stream().anyMatch(request -> request.is(Function.APPEND));
        boolean flat = requests.stream().anyMatch(request -> request.is(Function.READ)
                && request.answered() instanceof List<?> read && !read.stream().allMatch(List.class::isInstance));
        requests.stream()
                .filter(one -> lists && one.is(Function.DELETE) && one.asked() != null || LockReadings.shares(one)
                        || flat && one.is(Function.APPEND) && one.asked() instanceof List)
                .findFirst().ifPresent(one -> all.add(new Alternative(Assumption.UNMODELLED, null, one.line())));
        return all;
    }

    /** Whether the file itself answers the question. */
    private static boolean settled(Assumption assumption, List<Request> requests, HistoryFormat format) {
        return switch (assumption) {
            // Jepsen itself wrote these logs, so the arguments are in its order.
            case CAS -> format == HistoryFormat.PORCUPINE_ETCD;
            case NIL_READ -> !NilReads.ambiguous(requests, format);
            default -> false;
        };
    }

    /** The line of the first request that differs; 0 if none does. */
    private static int firstChange(List<Request> before, List<Request> after) {
        for (int i = 0; i < before.size(); i++) {
            if (i == after.size() || !before.get(i).equals(after.get(i))) {
                return before.get(i).line();
            }
        }
        return after.size() > before.size() ? after.get(before.size()).line() : 0;
    }
}
