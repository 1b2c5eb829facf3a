package dev.longhaul.chaos.tool.diagnosis;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The content of logs.yaml. */
record LogPatterns(List<Pattern> prefixes, JsonKeys json, List<String> info, List<String> early, List<Product> products,
        Map<String, List<Rule>> rules) {
    static final LogPatterns SHIPPED = load();

    record JsonKeys(List<String> time, List<String> message) {}

    record Product(String system, String title, List<String> marks, String rules) {}

    /** Searching for {@code has} first spares nearly all lines the parsing and the pattern. */
    record Rule(Event.Kind kind, String has, Pattern fields, boolean foreign) {
        Rule {
            fields = Pattern.compile(fields == null ? "" : fields.pattern(), Pattern.CASE_INSENSITIVE);
        }
    }

    private static LogPatterns load() {
        try (InputStream in = LogPatterns.class.getResourceAsStream("logs.yaml")) {
            return new YAMLMapper().readValue(in, LogPatterns.class);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    /** @param line in lower case */
    boolean provesLevelInfo(String line) {
        return info.stream().anyMatch(line::contains) && early.stream().noneMatch(line::contains);
    }

    /** @param line in lower case */
    Optional<Product> productOf(String line) {
        for (Product product : products) {
            for (String mark : product.marks) {
                if (line.contains(mark)) {
                    return Optional.of(product);
                }
            }
        }
        return Optional.empty();
    }
}
