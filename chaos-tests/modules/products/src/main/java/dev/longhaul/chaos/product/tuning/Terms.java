package dev.longhaul.chaos.product.tuning;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Settings as users and reports write them: {@code ttl=60+loop_wait=20}. */
public final class Terms {
    private static final Pattern TERM = Pattern
            .compile("\\s*-{0,2}([A-Za-z][\\w-]{0,59})\\s*=\\s*(\\d{1,9}|true|false)\\s*");

    private Terms() {
    }

    /** Whether an entry of {@code -Dtimeouts} is meant as settings, and not as a range. */
    public static boolean is(String word) {
        return word.contains("=");
    }

    /** @throws IllegalArgumentException if the text has another form */
    public static Map<String, Long> parse(String text) {
        Map<String, Long> values = new LinkedHashMap<>();
        for (String part : text.isEmpty() ? new String[0] : text.split("\\+", -1)) {
            Matcher term = TERM.matcher(part);
            if (!term.matches()) {
                throw new IllegalArgumentException("invalid setting. Use NAME=NUMBER in the product's own unit, and"
                        + " join several with '+', as in ttl=60+loop_wait=20.");
            }
            String number = term.group(2).replace("true", "1").replace("false", "0");
            if (values.put(term.group(1), Long.valueOf(number)) != null) {
                throw new IllegalArgumentException(term.group(1) + " is set twice. Separate alternatives with commas.");
            }
        }
        return values;
    }

    public static String text(Map<String, Long> values) {
        return values.entrySet().stream().map(Object::toString).collect(Collectors.joining("+"));
    }
}
