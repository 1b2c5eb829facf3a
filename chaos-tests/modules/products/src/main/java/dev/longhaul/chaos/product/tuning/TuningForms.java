package dev.longhaul.chaos.product.tuning;

import dev.longhaul.chaos.product.tuning.Rule.Effect;
import dev.longhaul.chaos.product.tuning.Syntax.Format;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

/** Reads the declaration of a product's timing settings. */
public final class TuningForms {
    public static final List<String> KEYS = List.of("title", "source", "note", "systems", "format", "file", "command",
            "blocks", "withoutBlock", "excerpt", "onlyFile", "flags", "write", "between", "names", "switches", "range",
            "failover",
            "rules", "adjustsSince");
    private static final int MAX_ENTRIES = 20;
    private static final String NAME = "[A-Za-z][\\w-]{0,59}";
    private static final long MAX_VALUE = 999_999_999;

    private TuningForms() {
    }

    /** Reads a declaration inside a descriptor. */
    public static Tuning read(Fields fields) {
        return read(fields, Dialect.common());
    }

    /** Reads a shipped declaration. */
    public static Tuning read(Fields fields, String name) {
        return read(fields, Dialect.named(name));
    }

    private static Tuning read(Fields fields, Dialect dialect) {
        Fields declared = fields.fields("names");
        List<String> names = declared.keys();
        if (names.isEmpty() || names.size() > MAX_ENTRIES
                || !names.stream().allMatch(name -> name.matches(NAME))) {
            throw fields.error("names", "declare 1 to " + MAX_ENTRIES + " settings, with names of letters, digits,"
                    + " hyphens and underscores");
        }
        Map<String, Tuning.Knob> knobs = new LinkedHashMap<>();
        names.forEach(name -> knobs.put(name, knob(declared.fields(name, "default", "absent", "variables", "range"))));
        Fields range = fields.fields("range", Tuning.RANGE.toArray(String[]::new));
        List<Rule> rules = fields.has("rules")
                ? fields.list("rules", 1, MAX_ENTRIES, List.of("require", "otherwise", "fix")).stream()
                        .map(rule -> rule(rule, names)).toList()
                : List.of();
        return new Tuning(new Tuning.About(fields.text("title"), text(fields, "source"), text(fields, "note"),
                text(fields, "adjustsSince")),
                syntax(fields, dialect), knobs, switches(fields),
                Tuning.RANGE.stream().map(key -> formula(range, key, names)).toList(),
                fields.has("failover") ? formula(fields, "failover", names) : formula(range, "max", names), rules);
    }

    private static List<String> switches(Fields fields) {
        List<String> names = fields.has("switches") ? fields.texts("switches", 1, MAX_ENTRIES) : List.of();
        if (!names.stream().allMatch(name -> name.matches(NAME) && !fields.fields("names").keys().contains(name))) {
            throw fields.error("switches",
                    "use names of letters, digits, hyphens and underscores that are not under 'names'");
        }
        return names;
    }

    private static Syntax syntax(Fields fields, Dialect dialect) {
        Format format = Format.valueOf(fields.word("format", List.of("hcl", "yaml", "properties", "sentinel"))
                .toUpperCase(Locale.ROOT));
        return new Syntax(format, pattern(fields, "file", fields.text("file")), pattern(fields, "command"),
                fields.has("blocks") ? fields.texts("blocks", 1, MAX_ENTRIES) : List.of(""),
                dialect, pattern(fields, "excerpt"), pattern(fields, "onlyFile"),
                fields.has("flags") && fields.flag("flags"),
                fields.has("write") ? fields.text("write") : "${name}" + format.separator + "${value}",
                fields.has("between") && fields.value("between") instanceof Yaml.Scalar text ? text.text() : "\n");
    }

    private static Tuning.Knob knob(Fields knob) {
        long usual = knob.whole("default", 0, MAX_VALUE);
        List<String> variables = knob.has("variables") ? knob.texts("variables", 1, MAX_ENTRIES) : List.of();
        variables.forEach(variable -> pattern(knob, "variables", variable));
        return new Tuning.Knob(usual, knob.has("absent") ? knob.whole("absent", 0, MAX_VALUE) : usual, variables,
                knob.has("range") ? Optional.of(formula(knob, "range", Tuning.RANGE)) : Optional.empty());
    }

    private static Rule rule(Fields rule, List<String> names) {
        Effect effect = rule.value("otherwise") instanceof Yaml.Scalar
                ? Effect.valueOf(rule.word("otherwise", List.of("refused", "unsupported")).toUpperCase(Locale.ROOT))
                : Effect.ADJUSTED;
        return new Rule(formula(rule, "require", names), effect,
                effect == Effect.ADJUSTED ? assignments(rule, "otherwise", names) : Map.of(),
                rule.has("fix") || effect != Effect.ADJUSTED ? assignments(rule, "fix", names) : Map.of());
    }

    private static Map<String, Formula> assignments(Fields rule, String key, List<String> names) {
        Fields values = rule.fields(key, names.toArray(String[]::new));
        return values.keys().stream().collect(Collectors.toMap(name -> name, name -> formula(values, name, names)));
    }

    private static Formula formula(Fields fields, String key, List<String> names) {
        try {
            return Formula.of(fields.text(key), names);
        } catch (IllegalArgumentException wrong) {
            throw fields.error(key, wrong.getMessage());
        }
    }

    private static String text(Fields fields, String key) {
        return fields.has(key) ? fields.text(key) : "";
    }

    private static Optional<Pattern> pattern(Fields fields, String key) {
        return fields.has(key) ? Optional.of(pattern(fields, key, fields.text(key))) : Optional.empty();
    }

    private static Pattern pattern(Fields fields, String key, String text) {
        try {
            return Pattern.compile(text, Pattern.MULTILINE);
        } catch (PatternSyntaxException wrong) {
            throw fields.error(key, "invalid regular expression: " + wrong.getDescription());
        }
    }
}
