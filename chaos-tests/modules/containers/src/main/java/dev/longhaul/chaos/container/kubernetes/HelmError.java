package dev.longhaul.chaos.container.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.longhaul.chaos.container.compose.ErrorForm;
import dev.longhaul.results.record.Masking;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Explains why Helm failed, without the values that the user gave to the chart. */
final class HelmError {
    /** Hiding shorter values would make the message unreadable. */
    private static final int SHORTEST = 4;
    private static final String TEMPLATE = "(?:template: )?([\\w./-]+:\\d+)(?::\\d+)?:?\\s+";
    private static final String AT_KEY = "(?s:.*?)executing \"[^\"]*\" at <(\\$?\\.[\\w.]+)>:\\s+";
    private static final Pattern PREAMBLE = Pattern.compile("^(?s:.*?)Error: (?:[A-Z]+ FAILED: )?");
    private static final Pattern CHARTS_MESSAGE = Pattern.compile("(?:execution|parse) error at \\([\\w./:-]+\\): ");
    private static final Pattern REJECTED_VALUE = Pattern
            .compile("((?:Invalid|Unsupported|Duplicate) value: )(?:\"(?:[^\"\\\\]++|\\\\.)*+\"|[^:]*)");
    /** These errors can quote a part of a value, or something derived from it, which masking would miss. */
    private static final List<ErrorForm> FORMS = List.of(
            new ErrorForm("YAML parse error on ([\\w./-]+): [\\w :]*?line (\\d+):",
                    "$1: line $2 of the output is invalid YAML. A value may need quotes"),
            new ErrorForm("YAML parse error on ([\\w./-]+):", "$1: the output is invalid. A value may need quotes"),
            new ErrorForm("values don't meet the specifications.*\\n.*\\n- (?:at ')?([\\w./-]+)'?: ",
                    "$1: the value does not fit the chart's schema"),
            new ErrorForm("values don't meet the specifications", "the values do not fit the chart's schema"),
            new ErrorForm(TEMPLATE + AT_KEY + "nil pointer", "$1: $2: a parent of this key is not set"),
            new ErrorForm(TEMPLATE + AT_KEY, "$1: $2: the template cannot use this value"),
            new ErrorForm(TEMPLATE + "executing", "$1: the template cannot use a value"),
            new ErrorForm("failed to parse (/.*?): ", "$1: invalid values file"));

    private HelmError() {
    }

    /** @param values the content of the values files */
    static String explain(String errors, List<JsonNode> values) {
        String error = PREAMBLE.matcher(errors).replaceFirst("");
        return ErrorForm.reword(FORMS, error)
                .map(words -> words + ". Run 'helm template' for the full message, which can show secrets")
                .orElseGet(() -> masked(error, values));
    }

    /** Keeps the words of a chart, a repository or the API server, because nothing else says what to do. */
    private static String masked(String error, List<JsonNode> values) {
        Set<String> hidden = new HashSet<>();
        values.forEach(document -> collect(document, hidden));
        Matcher place = CHARTS_MESSAGE.matcher(error);
        int start = place.lookingAt() ? place.end() : 0;
        String message = REJECTED_VALUE.matcher(error.substring(start)).replaceAll("$1" + Masking.HIDDEN);
        String shown = error.substring(0, start) + Masking.apply(message, hidden);
        return shown.replaceAll("\\s*(Use --debug.*|\\n)\\s*", " ").strip();
    }

    private static void collect(JsonNode value, Set<String> hidden) {
        value.forEach(child -> collect(child, hidden));
        String text = value.asText();
        if ((value.isTextual() || value.isNumber()) && text.length() >= SHORTEST) {
            String quoted = value.toString();
            hidden.add(text);
            hidden.add(value.isTextual() ? quoted.substring(1, quoted.length() - 1) : quoted);
            hidden.add(Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
        }
    }
}
