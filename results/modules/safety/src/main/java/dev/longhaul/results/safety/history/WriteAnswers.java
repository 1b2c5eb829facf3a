package dev.longhaul.results.safety.history;

import dev.longhaul.results.safety.history.Op.Function;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * What the values mean with which writes ended. To Knossos they are what was written, as a server may have made them. But clients record answers too: nil, true,
 * {@code OK}, a revision, or the value that was there before; and where reads find what writes began with, and never what they ended with, that was an answer.
 */
final class WriteAnswers {
    private static final Set<String> WORDS = Set.of("ok", "done", "success", "acknowledged", "ack", "stored", "created",
            "updated", "written", "committed");
    private final Set<Object> asked = new HashSet<>();
    private final Set<Object> answered = new HashSet<>();
    private final Set<Class<?>> read = new HashSet<>();
    private final Set<List<Object>> found = new HashSet<>();
    private final boolean begunAreFound;

    WriteAnswers(List<Request> requests) {
        for (Request request : requests) {
            boolean told = request.answered() != HistoryEntry.ABSENT && request.answered() != null;
            if (request.function() == Function.WRITE) {
                asked.add(request.asked());
            }
            if (told && request.function() == Function.WRITE) {
                answered.add(request.answered());
            } else if (told && request.function() == Function.READ) {
                read.add(kind(request.answered()));
                found.add(place(request, request.answered()));
            }
        }
        List<Request> writes = requests.stream().filter(request -> request.function() == Function.WRITE).toList();
        // one alone may have been read before it was changed
        begunAreFound = writes.stream().map(write -> place(write, write.asked())).filter(found::contains).distinct()
                .count() > 1
                && writes.stream().noneMatch(write -> !asked.contains(write.answered())
                        && found.contains(place(write, write.answered())));
    }

    /** A value of one object. */
    private static List<Object> place(Request request, Object value) {
        return Arrays.asList(request.key(), value);
    }

    /** What the operation wrote. */
    Object written(Request request) {
        Object begun = request.asked();
        Object end = request.answered();
        boolean answer = end == HistoryEntry.ABSENT || end == null || begun != null
                && (acknowledges(begun, end) || asked.contains(end)
                        || asked.size() > 1 && answered.size() == 1 || begunAreFound
                        || read.contains(kind(begun)) && !read.contains(kind(end)));
        return answer ? begun : end;
    }

    /** Whether the value of a completion only says that the operation succeeded. */
    static boolean acknowledges(Object begun, Object end) {
        return end instanceof Boolean && !(begun instanceof Boolean)
                || WORDS.contains(HistoryEntry.word(end).toLowerCase(Locale.ROOT));
    }

    private static Class<?> kind(Object value) {
        return value instanceof Number
                ? Number.class
                : value instanceof List ? List.class : value instanceof Map ? Map.class : value.getClass();
    }
}
