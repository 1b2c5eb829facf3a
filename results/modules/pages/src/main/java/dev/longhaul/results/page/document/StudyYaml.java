package dev.longhaul.results.page.document;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes a study as people write one: short lists and mappings on one line, and quotes only where YAML needs them. */
public final class StudyYaml {
    private static final int WIDTH = 100;
    private static final String WORD = "[\\p{L}\\p{N}_./%+=()-]+";
    private static final Pattern PLAIN = Pattern
            .compile("(?!(?i:null)$)(?=[\\p{L}\\p{N}_./])" + WORD + "( " + WORD + ")*");

    private StudyYaml() {
    }

    public static String of(JsonNode mapping) {
        StringBuilder text = new StringBuilder();
        block(text, mapping, "");
        return text.toString();
    }

    /** Returns a number that can be read in only one way. The mark in "1.234" could separate thousands. */
    public static String decimal(BigDecimal value) {
        BigDecimal shortest = value.stripTrailingZeros();
        boolean ambiguous = shortest.scale() == 3 && shortest.compareTo(BigDecimal.ONE) > 0;
        return shortest.toPlainString() + (ambiguous ? "0" : "");
    }

    private static void block(StringBuilder text, JsonNode mapping, String indent) {
        mapping.properties().forEach(entry -> {
            String key = indent + scalar(entry.getKey()) + ":";
            String line = key + " " + flow(entry.getValue());
            boolean isNested = entry.getValue().valueStream().anyMatch(JsonNode::isObject);
            if (entry.getValue().isObject() && (isNested || line.length() > WIDTH)) {
                text.append(key).append('\n');
                block(text, entry.getValue(), indent + "  ");
            } else {
                text.append(line).append('\n');
            }
        });
    }

    private static String flow(JsonNode value) {
        if (value.isObject()) {
            return value.propertyStream().map(entry -> scalar(entry.getKey()) + ": " + flow(entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        if (value.isArray()) {
            return value.valueStream().map(StudyYaml::flow).collect(Collectors.joining(", ", "[", "]"));
        }
        return scalar(value.asText());
    }

    /** Returns text as a YAML value that is safe within braces and brackets too. */
    public static String scalar(String text) {
        if (PLAIN.matcher(text).matches()) {
            return text;
        }
        return text.codePoints().mapToObj(StudyYaml::escaped).collect(Collectors.joining("", "\"", "\""));
    }

    /** YAML forbids or folds many invisible characters, even in quotes. */
    private static String escaped(int character) {
        if (character == '"' || character == '\\') {
            return "\\" + Character.toString(character);
        }
        if (character >= ' ' && character <= '~' || Character.isLetterOrDigit(character)) {
            return Character.toString(character);
        }
        return Character.isBmpCodePoint(character) ? "\\u%04x".formatted(character) : "\\U%08x".formatted(character);
    }
}
