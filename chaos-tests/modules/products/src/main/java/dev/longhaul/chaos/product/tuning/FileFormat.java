package dev.longhaul.chaos.product.tuning;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The languages in which a process takes settings. Each writes a value so that the process reads it as one value. */
public enum FileFormat {
    HCL,
    YAML,
    /** Lines of {@code name = value}, as in postgresql.conf. */
    CONF,
    HAPROXY,
    /** Arguments of the form {@code --name=value}. */
    FLAGS;

    /** What HCL and YAML read as a number or a truth value, and print in the same way. */
    static final Pattern BARE = Pattern.compile("true|false|0|-?[1-9]\\d{0,17}|-?(?:0|[1-9]\\d{0,8})\\.\\d{0,5}[1-9]");
    static final Pattern WORD = Pattern.compile("[\\w.:%+/-]+");
    /** Finds a flag, a variable or a line of a file, also in a start script. */
    private static final Pattern ASSIGNMENT = Pattern
            .compile("(?m)(?:^[ \\t]*(?!-)|--|-c |printf '|\\\\n)([\\w.-]+) ?= ?([^\\s\\\\]*)");

    /** Returns the values of a text by their dotted paths. A block or a list has its label, or an empty value. */
    Map<String, String> read(Source source) {
        Map<String, String> values = new LinkedHashMap<>();
        switch (this) {
            case HCL -> HclEntries.of(source).forEach(entry -> values.put(entry.key(), entry.value()));
            case YAML -> source.yaml().entries().forEach(entry -> values.put(entry.key(), entry.value()));
            case HAPROXY -> values.putAll(new HaproxyFile(source.text()).values());
            default -> ASSIGNMENT.matcher(source.code()).results()
                    .forEach(found -> values.put(found.group(1), found.group(2).replaceAll("^['\"]|['\"]$", "")));
        }
        return values;
    }

    /**
     * Returns a file's text with one setting, which replaces any earlier value.
     *
     * @throws IllegalArgumentException if the file cannot have it
     */
    String write(Source file, List<String> path, String value) {
        return switch (this) {
            case HCL -> HclEntries.with(file, path, hcl(value));
            case YAML -> YamlFile.with(file.text(), path, value);
            case CONF -> conf(file.text(), String.join(".", path), value);
            case HAPROXY -> new HaproxyFile(file.text()).with(path, value);
            case FLAGS -> file.text();
        };
    }

    /** In an HCL string, a dollar sign can open an interpolation, which a quote does not end. */
    private static String hcl(String value) {
        if (BARE.matcher(value).matches()) {
            return value;
        }
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(value)).replace("$", "\\u0024") + '"';
    }

    private static String conf(String text, String name, String value) {
        String literal = WORD.matcher(value).matches()
                ? value
                : "'" + value.replace("\\", "\\\\").replace("'", "''") + "'";
        String line = name + " = " + literal;
        Matcher earlier = Pattern.compile("(?m)^[ \\t]*" + Pattern.quote(name) + "[ \\t]*=.*$").matcher(text);
        if (earlier.find()) {
            return earlier.replaceAll(Matcher.quoteReplacement(line));
        }
        return text.stripTrailing() + "\n" + line + "\n";
    }
}
