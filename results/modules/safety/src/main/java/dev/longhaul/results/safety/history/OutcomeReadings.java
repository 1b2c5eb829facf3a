package dev.longhaul.results.safety.history;

import dev.longhaul.results.safety.history.Op.Function;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Completions whose type contradicts their content: an "ok" that reports an error, or a "fail" after a timeout. */
final class OutcomeReadings {
    private static final String UNANSWERED = "time[d _-]*out|deadline|reset|closed|broken|\\beof|unknown|indetermin"
            + "|ambiguous|interrupt|cancel|disconnect|lost|no[ _-]?(response|reply|answer)|socket|network|crash"
            + "|i/?o[ _-]?(error|exception)|connection[ _-]?(error|abort)|internal";
    /** After such an error the request may still have taken effect. */
    private static final Pattern INDEFINITE = Pattern.compile(UNANSWERED + "|\\b50[0234]\\b", Pattern.CASE_INSENSITIVE);
    private static final Pattern ERROR = Pattern.compile(UNANSWERED + "|fail|error|^-?err\\b|exception|conflict|denied"
            + "|reject|refus|busy|abort|mismatch|unavailable|exists|nack|^false$|^no$|^not[ _-]|^[45]\\d\\d\\b.",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern SUCCESS_FIELD = Pattern.compile("\\[?(ok|success(ful)?|succeeded|applied|swapped"
            + "|acquired|granted|locked|released|committed|acked|acknowledged|done|matched|updated|written)[?\\]]?");
    private static final Pattern ERROR_FIELD = Pattern.compile("err|error|errors|exception|failed|time[d_-]*out");
    private static final Pattern STATUS_FIELD = Pattern
            .compile("(.*[_-])?(status|code|result|outcome|response|res|ret|output|reason)");
    private static final Set<Long> HTTP_ERRORS = Set.of(400L, 401L, 403L, 404L, 408L, 409L, 412L, 423L, 429L, 500L,
            502L, 503L, 504L);
    private static final Set<Long> HTTP_SUCCESSES = Set.of(200L, 201L, 202L, 204L);

    private final Set<Object> written;
    /** Whether numbers in answers are HTTP statuses rather than revisions, sums or lengths. */
    private final boolean statuses;
    private final boolean flags;
    /** The functions that answer with something when they succeed, so that nil may be a refusal. */
    private final Set<Function> confirming;
    private final boolean casFlags;
    /** Whether a compare-and-set answers with the value that it found. */
    private final boolean witnesses;

    private OutcomeReadings(List<Request> requests) {
        written = ValueReadings.written(requests);
        Set<Object> numbers = requests.stream().filter(request -> !request.is(Function.READ) && request.differs())
                .map(Request::answered).filter(Long.class::isInstance).collect(Collectors.toSet());
        statuses = numbers.stream().allMatch(one -> HTTP_ERRORS.contains(one) || HTTP_SUCCESSES.contains(one));
        flags = numbers.equals(Set.of(0L, 1L));
        casFlags = requests.stream().filter(request -> request.is(Function.CAS) && request.differs())
                .allMatch(request -> List.of(0L, 1L).contains(request.answered()));
        witnesses = requests.stream().anyMatch(request -> request.is(Function.CAS) && request.differs()
                && request.asked() instanceof List<?> pair && pair.indexOf(request.answered()) == 0);
        confirming = requests.stream().filter(request -> request.differs() && (request.is(Function.ACQUIRE)
                ? !isError(request.answered()) && !request.answered().equals(0L)
                : (request.is(Function.WRITE) || request.is(Function.CAS))
                        && WriteAnswers.acknowledges(request.asked(), request.answered())))
                .map(Request::function).collect(Collectors.toSet());
    }

    /** The requests, with an unknown outcome for each one whose completion contradicts itself. */
    static List<Request> uncertain(List<Request> requests) {
        OutcomeReadings outcomes = new OutcomeReadings(requests);
        return requests.stream().map(request -> outcomes.doubtful(request) ? request.pending() : request).toList();
    }

    private boolean doubtful(Request request) {
        HistoryEntry ended = request.call().ended();
        if (request.call().outcome().equals("fail")) {
            return !request.is(Function.READ) && INDEFINITE.matcher(reason(request)).find();
        }
        if (!request.done()) {
            return false;
        }
        if (request.is(Function.READ) || request.is(Function.DELETE)) {
            return ended.fields().entrySet().stream()
                    .anyMatch(field -> !ValueReadings.meansAbsent(field.getValue()) && reportsError(field))
                    || Boolean.FALSE.equals(ended.fields().get("ok")) && !request.hasAnswer()
                    || request.differs() && !written.contains(request.answered()) && failedRead(request.answered());
        }
        return isError(ended.fields()) || ERROR.matcher(ended.reason().replace(":", "")).find() || refused(request);
    }

    private static boolean failedRead(Object answer) {
        String word = HistoryEntry.word(answer);
        return answer instanceof Long status
                ? status >= 500 && HTTP_ERRORS.contains(status)
                : !ValueReadings.meansAbsent(answer) && ERROR.matcher(word).find();
    }

    /** The error that a failed request reports, wherever it stands. */
    private static String reason(Request request) {
        HistoryEntry ended = request.call().ended();
        StringBuilder reason = new StringBuilder(ended.reason());
        if (request.answered() != HistoryEntry.ABSENT && !Objects.equals(request.answered(), request.asked())) {
            reason.append(' ').append(request.answered());
        }
        ended.fields().forEach((name, value) -> {
            boolean said = !(value instanceof Number) || STATUS_FIELD.matcher(name).matches() || name.startsWith("err");
            if (said && !Objects.equals(request.call().begun().fields().get(name), value)) {
                reason.append(' ').append(Boolean.TRUE.equals(value) ? name : value);
            }
        });
        return reason.toString();
    }

    private boolean refused(Request request) {
        Object answer = request.answered();
        boolean conditional = request.is(Function.CAS) || request.locks();
        if (!request.differs()) {
            // Redis answers nil where a conditional SET stores nothing.
            return answer == null && confirming.contains(request.function());
        }
        if (answer instanceof Boolean) {
            // The reader knows false as the answer to an acquire or a compare-and-set.
            return request.is(Function.RELEASE) && answer.equals(false);
        }
        if (answer instanceof Long number && (number == 0 && (conditional || flags && !written.contains(0L))
                || number == -1 && !request.is(Function.ADD) || statuses && HTTP_ERRORS.contains(number))) {
            return true;
        }
        if (request.is(Function.CAS) && request.asked() instanceof List<?> pair && written.contains(answer)) {
            return !casFlags && !answer.equals(pair.get(0)) && (witnesses || !pair.contains(answer));
        }
        return !(answer instanceof Long) && !written.contains(answer) && isError(answer);
    }

    private static boolean isError(Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream().anyMatch(OutcomeReadings::reportsError);
        }
        if (value instanceof List<?> list) {
            return !list.isEmpty() && !(list.get(0) instanceof Long) && isError(list.get(0));
        }
        return Boolean.FALSE.equals(value) || value instanceof Long status && HTTP_ERRORS.contains(status)
                || ERROR.matcher(HistoryEntry.word(value)).find();
    }

    private static boolean reportsError(Map.Entry<?, ?> field) {
        String name = HistoryEntry.word(field.getKey());
        Object value = field.getValue();
        if (SUCCESS_FIELD.matcher(name).matches()) {
            return Boolean.FALSE.equals(value) || Objects.equals(value, 0L) || "false".equals(value);
        }
        if (ERROR_FIELD.matcher(name).matches()) {
            // A number beside "timeout" is a setting.
            return name.startsWith("time") ? Boolean.TRUE.equals(value) : !ValueReadings.meansAbsent(value);
        }
        return STATUS_FIELD.matcher(name).matches() && isError(value);
    }
}
