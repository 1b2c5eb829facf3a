package dev.longhaul.chaos.product.tuning;

import dev.longhaul.results.figure.cause.OutageCause;
import dev.longhaul.results.record.cure.SettingCure;
import dev.longhaul.text.Durations;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One set of values under a descriptor's {@code cures}. In its formulas, a duration counts in milliseconds, a number as
 * it is written, and a switch as 1 or 0.
 *
 * @param lasts the most milliseconds that the cause should keep the product down
 * @param conditions all must hold for {@code lasts} to be true
 */
public record DeclaredCure(OutageCause cause, Map<String, String> settings, Formula lasts, List<Formula> conditions,
        String price) {
    static final String KEY = "cures";
    private static final List<String> KEYS = List.of("cause", "settings", "lasts", "if", "price");
    /** The other causes are those of a layout, a load or an operator, which no setting bounds. */
    private static final List<OutageCause> CAUSES = List.of(OutageCause.ELECTION, OutageCause.LEASE,
            OutageCause.REPLICA, OutageCause.STALE_ROUTE);
    private static final Pattern NAME = Pattern.compile("\\b(?!lesser\\b)[A-Za-z][\\w-]*");
    private static final long MILLISECOND = 1_000_000;
    private static final int MOST = 20;

    /** Reads the list. An entry with several sets of values gives one cure for each. */
    static List<DeclaredCure> read(Fields parent) {
        List<DeclaredCure> cures = new ArrayList<>();
        List<String> causes = CAUSES.stream().map(OutageCause::word).toList();
        for (Fields entry : parent.list(KEY, 0, MOST, KEYS)) {
            OutageCause cause = CAUSES.get(causes.indexOf(entry.word("cause", causes)));
            Formula lasts = formula(entry, "lasts", entry.text("lasts"));
            List<String> conditions = entry.has("if") ? entry.texts("if", 1, MOST) : List.of();
            List<Formula> parsed = conditions.stream().map(text -> formula(entry, "if", text)).toList();
            Yaml given = entry.value("settings");
            for (Yaml values : given instanceof Yaml.Sequence several ? several.items() : List.of(given)) {
                cures.add(new DeclaredCure(cause, values(entry, values), lasts, parsed, entry.text("price")));
            }
        }
        return cures;
    }

    private static Formula formula(Fields entry, String key, String text) {
        try {
            return Formula.of(text, names(text).toList());
        } catch (IllegalArgumentException wrong) {
            throw entry.error(key, wrong.getMessage());
        }
    }

    private static Stream<String> names(String formula) {
        return NAME.matcher(formula).results().map(MatchResult::group);
    }

    private static Map<String, String> values(Fields entry, Yaml values) {
        if (!(values instanceof Yaml.Mapping named) || named.fields().isEmpty()) {
            throw entry.error("settings", "give the product's settings with their values, as in {timeout: 5s}");
        }
        Map<String, String> settings = new LinkedHashMap<>();
        named.fields().forEach((name, value) -> settings.put(name, entry.text("settings", value)));
        return settings;
    }

    /**
     * Compares this cure with a configuration. It is empty if that lacks one of its names, or would not meet its
     * conditions.
     *
     * @param process empty for the nodes
     * @param now the configuration's values
     */
    Optional<SettingCure> applyTo(String process, Map<String, String> now) {
        Stream<String> inFormulas = Stream.concat(Stream.of(lasts), conditions.stream()).map(Formula::text)
                .flatMap(DeclaredCure::names);
        if (!Stream.concat(settings.keySet().stream(), inFormulas).allMatch(now::containsKey)) {
            return Optional.empty();
        }
        Map<String, String> cured = new HashMap<>(now);
        cured.putAll(settings);
        long before = limit(now);
        long after = limit(cured);
        if (after == 0) {
            return Optional.empty();
        }
        Map<String, String> changes = new LinkedHashMap<>();
        Map<String, String> replaced = new LinkedHashMap<>();
        boolean improves = before == 0 || after < before;
        settings.forEach((name, value) -> {
            if (improves && !isSame(value, now.get(name))) {
                changes.put(name, value);
                replaced.put(name, now.get(name));
            }
        });
        return Optional.of(new SettingCure(cause.word(), process, changes, replaced, before, improves ? after : before,
                price));
    }

    /** Returns the nanoseconds that the cause lasts with some values; 0 if they set no limit. */
    private long limit(Map<String, String> values) {
        Map<String, Long> numbers = new HashMap<>();
        values.forEach((name, value) -> numbers.put(name, number(value)));
        boolean holds = conditions.stream().allMatch(condition -> condition.at(numbers) != 0);
        return holds ? lasts.at(numbers) * MILLISECOND : 0;
    }

    private static boolean isSame(String value, String other) {
        return value.matches("\\d.*") ? number(value) == number(other) : value.equalsIgnoreCase(other);
    }

    private static long number(String value) {
        try {
            return Durations.nanos(value, "ms") / MILLISECOND;
        } catch (IllegalArgumentException noDuration) {
            return value.matches("(?i)|false|off|no") ? 0 : 1;
        }
    }
}
