package dev.longhaul.chaos.product.request;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.product.descriptor.Ask;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.DescriptorFailure;
import dev.longhaul.chaos.product.descriptor.Redaction;
import dev.longhaul.chaos.product.descriptor.Template;
import dev.longhaul.chaos.product.descriptor.Template.Slot;
import dev.longhaul.chaos.product.descriptor.ValuePlace;
import dev.longhaul.text.Warnings;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Puts the values that one cluster has returned ({@code keep}, {@code remember}) into requests.
 *
 * <p>A value that would add a field, a parameter or a command is encoded for its {@link ValuePlace}, or else ends the
 * test. The exception is a variable whose first value is a well-formed fragment, such as a query string.
 *
 * <p>Some characters cannot be decided from the text: a slash may be part of an ID, or the ID may be a path. Such a
 * value is sent unchanged, and the cluster decides. Until a request with that character succeeds, "not found" is not
 * believed. If such requests keep failing while others succeed, the test ends.
 */
public final class ServerValues {
    /** One failure may be a deleted key or a lagging replica. */
    private static final int FAILURES_TO_STOP = 3;
    private static final String REFUSED = "longhaul-refused-value";

    /** @param marks the special characters of the value, which are none if it is plain or the file has encoded it */
    private record Use(Slot slot, ValuePlace place, String text, Set<String> marks, boolean encoded) {}

    /** @param doubt why a miss was not believed, and what to write; otherwise empty */
    record Judgment(Answer outcome, String doubt) {}

    /** One variable in one operation. */
    private static final class Evidence {
        /** The marks that have arrived intact, by whether they were encoded. A server may take only one form. */
        final Map<Boolean, Set<String>> proven = Map.of(false, new HashSet<>(), true, new HashSet<>());
        boolean everSucceeded;
        boolean succeededSinceFailure;
        int failures;
    }

    private final Set<String> names = ConcurrentHashMap.newKeySet();
    /** By variable and place: whether the first value was a fragment. */
    private final Map<List<String>, Boolean> fragments = new ConcurrentHashMap<>();
    private final Map<List<String>, Evidence> evidence = new HashMap<>();
    private final Set<String> warned = ConcurrentHashMap.newKeySet();
    private volatile Consumer<ClusterFailure> onFailure = any -> {};

    /** Declares that the cluster chooses the values of these variables. */
    public void add(Collection<String> variables) {
        names.addAll(variables);
    }

    Set<String> names() {
        return Set.copyOf(names);
    }

    /** Clients and polls run on threads of their own, where an exception would not end the test. */
    public void onFailure(Consumer<ClusterFailure> endTheTest) {
        onFailure = endTheTest;
    }

    /** @throws DescriptorFailure if a value cannot be encoded for its place */
    HttpAsked request(Ask ask, Map<String, String> values) {
        return ask.with(values, names, (slot, place, value) -> {
            Use use = use(slot, place, value);
            if (use.text == null) {
                throw new DescriptorFailure(stop(describe(ask, use) + ", which would change the request. "
                        + advice(use)));
            }
            warn(ask, use);
            return use.text;
        });
    }

    /** For an event loop, which needs a request in any case. Its answer is ignored if a value was refused. */
    HttpAsked requestOrStandIn(Ask ask, Map<String, String> values) {
        try {
            return request(ask, values);
        } catch (DescriptorFailure refused) {
            return ask.with(values, names, (slot, place, value) -> REFUSED);
        }
    }

    private Use use(Slot slot, ValuePlace place, String given) {
        // The line break at the end of a kept body is no part of a header or of a command's last word.
        boolean trimmed = place == ValuePlace.HEADER || place == ValuePlace.COOKIE || place == ValuePlace.SHELL_WORD;
        String value = trimmed && slot.isLast() ? given.stripTrailing() : given;
        // No filter can let a line break into a header.
        if (place != ValuePlace.HEADER && !slot.filter().isEmpty()
                && List.of(Template.RAW, "url", place.filter()).contains(slot.filter())) {
            return new Use(slot, place, value, Set.of(), false);
        }
        Set<String> marks = place.marks(value);
        boolean harmless = marks.isEmpty() || place.harmless().test(value);
        boolean fragment = !harmless && place.fragment().test(value);
        boolean meant = fragments.computeIfAbsent(List.of(slot.name(), place.name()), first -> fragment);
        return harmless || fragment && meant
                ? new Use(slot, place, value, marks, false)
                : new Use(slot, place, place.encode(value).orElse(null), marks, true);
    }

    private void warn(Ask ask, Use use) {
        if (!use.marks.isEmpty() && !use.encoded && !use.place.isQuiet(use.text)
                && warned.add(use.slot.name() + use.place.name())) {
            Warnings.add(describe(ask, use) + ", and is sent unchanged. " + advice(use));
        }
    }

    /**
     * Returns the outcome of a client's operation, or an unknown one if a value may have caused it.
     *
     * @param operation a success proves nothing about other operations: a write may succeed under a wrong ID
     * @param asks the requests that it has sent
     * @param returnsValue whether an empty success is a miss
     */
    Judgment judge(String operation, List<Ask> asks, Map<String, String> values, Answer outcome, boolean returnsValue) {
        boolean missed = outcome.kind() == Answer.Kind.ABSENT
                || returnsValue && outcome.done() && outcome.body().isEmpty();
        String doubt = "";
        for (Ask ask : asks) {
            for (Use use : ask.mapValues(values, names, this::use)) {
                if (use.text == null || weigh(operation, ask, use, outcome, missed) && missed) {
                    doubt = describe(use) + ". " + advice(use);
                }
            }
        }
        return new Judgment(doubt.isEmpty() ? outcome : Answer.NONE, doubt);
    }

    /** Returns whether the value is still in doubt. */
    private synchronized boolean weigh(String operation, Ask ask, Use use, Answer outcome, boolean missed) {
        Evidence seen = evidence.computeIfAbsent(List.of(operation, use.slot.name(), use.place.name()),
                first -> new Evidence());
        Set<String> proven = seen.proven.get(use.encoded);
        if (outcome.done() && !missed) {
            seen.failures = proven.addAll(use.marks) ? 0 : seen.failures;
            seen.everSucceeded = true;
            seen.succeededSinceFailure = true;
            return false;
        }
        if (proven.containsAll(use.marks)) {
            return false;
        }
        // In an outage, every request fails. So an error counts only if another request has succeeded since the last.
        boolean error = outcome.kind() == Answer.Kind.UNKNOWN || outcome.kind() == Answer.Kind.REFUSED;
        if (missed ? seen.everSucceeded : error && seen.succeededSinceFailure) {
            seen.succeededSinceFailure = false;
            if (++seen.failures == FAILURES_TO_STOP) {
                stop(describe(ask, use) + ". Requests with such values fail, while others succeed. " + advice(use));
            }
        }
        return true;
    }

    private String stop(String message) {
        onFailure.accept(new ClusterFailure(message));
        return message;
    }

    private static String describe(Ask ask, Use use) {
        return Redaction.request(ask.method(), ask.path().text()) + ": " + describe(use);
    }

    private static String describe(Use use) {
        return "the server's value for " + use.slot.text() + " has " + String.join(" and ", use.marks) + " in "
                + use.place.name();
    }

    private static String advice(Use use) {
        String raw = use.slot.textWith(Template.RAW) + " if it is meant as written";
        if (use.place == ValuePlace.HEADER) {
            return "Write " + use.slot.textWith("base64") + ", or keep only one line of the response.";
        } else if (use.place == ValuePlace.JSON_VALUE || use.place == ValuePlace.SQL_CODE) {
            return "Write " + use.slot.textWith(use.place == ValuePlace.SQL_CODE ? "sql" : "json") + " in quotes if it"
                    + " is text, or " + raw + ".";
        } else if (use.text != null && use.place.isShell() && use.place.harmless().test(use.text)) {
            return "Write " + use.slot.textWith("url") + " if it is part of a URL, or " + raw + ".";
        } else if (use.place.filter().isEmpty() || use.encoded && use.place != ValuePlace.COOKIE
                && !use.place.filter().equals("base64")) {
            return "Encode it as the product expects, as in " + use.slot.textWith("base64") + ", or write " + raw + ".";
        }
        return "Write " + use.slot.textWith(use.place.filter()) + " to encode it, or " + raw + ".";
    }
}
