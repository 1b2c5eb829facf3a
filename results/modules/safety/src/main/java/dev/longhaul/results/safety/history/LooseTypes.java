package dev.longhaul.results.safety.history;

import dev.longhaul.results.safety.history.Op.Function;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Gives one spelling to values that differ only in type, quoting, white space or Base64 encoding. */
final class LooseTypes {
    private static final Pattern NUMBER = Pattern.compile("[-+]?\\d{1,18}(\\.\\d{1,18})?");
    private static final Pattern QUOTED = Pattern.compile("^b?(['\"])(.*)\\1$");
    private static final Pattern SEPARATOR = Pattern.compile("\\s*[,;|\\s]\\s*");

    /** The first spelling of each canonical value. It replaces the others, so a consistent file stays as it is. */
    private final Map<Object, Object> spellings = new HashMap<>();
    private final Set<Object> appended = new HashSet<>();

    private LooseTypes(List<Request> requests) {
        for (Request request : requests) {
            if (request.is(Function.APPEND)) {
                appended.add(canonical(request.asked()));
            }
        }
        for (Object value : ValueReadings.written(requests)) {
            spellings.putIfAbsent(canonical(value), value);
        }
        Map.copyOf(spellings).forEach((plain, value) -> spellings.putIfAbsent(
                Base64.getEncoder().encodeToString(plain.toString().getBytes(StandardCharsets.UTF_8)), value));
    }

    static List<Request> unified(List<Request> requests) {
        LooseTypes values = new LooseTypes(requests);
        LooseTypes keys = new LooseTypes(List.of());
        boolean separated = requests.stream().anyMatch(values::readsSeparatedElements);
        return requests.stream().map(request -> request.with(keys.unified(request.key()),
                values.unified(request.asked()),
                values.unified(separated && request.is(Function.READ) && request.answered() instanceof String text
                        ? elements(text)
                        : request.answered())))
                .toList();
    }

    /** Whether a read returns appended elements with a separator that no append contains. */
    private boolean readsSeparatedElements(Request request) {
        if (appended.isEmpty() || !request.is(Function.READ) || !(request.answered() instanceof String text)) {
            return false;
        }
        List<String> elements = elements(text);
        return elements.size() > 1 && elements.stream().map(LooseTypes::canonical).allMatch(appended::contains);
    }

    private static List<String> elements(String text) {
        return Arrays.stream(SEPARATOR.split(text)).filter(element -> !element.isEmpty()).toList();
    }

    private Object unified(Object value) {
        if (value == null || value == HistoryEntry.ABSENT || value instanceof Versioned) {
            return value;
        }
        Object known = spellings.get(canonical(value));
        if (known != null) {
            return known;
        }
        return value instanceof List<?> list
                ? list.stream().map(this::unified).toList()
                : spellings.computeIfAbsent(canonical(value), plain -> value);
    }

    private static Object canonical(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(LooseTypes::canonical).toList();
        }
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> plain = new HashMap<>();
            map.forEach((name, entry) -> plain.put(canonical(name), canonical(entry)));
            return plain;
        }
        String text = value instanceof Keyword word ? word.name() : String.valueOf(value);
        text = QUOTED.matcher(text.strip()).replaceFirst("$2");
        return NUMBER.matcher(text).matches() ? new BigDecimal(text).stripTrailingZeros().toPlainString() : text;
    }
}
