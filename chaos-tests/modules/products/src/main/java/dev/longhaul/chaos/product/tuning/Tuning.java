package dev.longhaul.chaos.product.tuning;

import dev.longhaul.results.record.Timeouts;
import dev.longhaul.text.BadFile;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The timing settings of one product, as {@code timeouts.settings} declares them. Values are whole numbers in the
 * product's own units. Maps of values are in the order of the declaration.
 */
public final class Tuning {
    static final List<String> RANGE = List.of("min", "max", "heartbeat");
    private static final long MILLISECOND = 1_000_000;
    /** A setting's name says more about a file than a product's, unless it is as short as ttl. */
    private static final int SETTING_WEIGHT = 10;
    private static final int SHORT_NAME = 3;
    private static final long LONGEST_MILLIS = 3_600_000;

    final Syntax syntax;
    final Map<String, Knob> knobs;
    private final List<String> switches;
    private final About about;
    private final List<Formula> range;
    private final Formula failover;
    private final List<Rule> rules;

    /**
     * One setting.
     *
     * @param absent the value if the product's file omits the setting
     * @param variables patterns for the names of its environment variables, the usual name first
     * @param ofRange its value for a range in milliseconds
     */
    record Knob(long usual, long absent, List<String> variables, Optional<Formula> ofRange) {}

    record About(String title, String source, String note, String adjustsSince) {}

    Tuning(About about, Syntax syntax, Map<String, Knob> knobs, List<String> switches, List<Formula> range,
            Formula failover, List<Rule> rules) {
        this.switches = switches;
        this.about = about;
        this.syntax = syntax;
        this.knobs = knobs;
        this.range = range;
        this.failover = failover;
        this.rules = rules;
    }

    public String title() {
        return about.title();
    }

    /** The address of the vendor's documentation. */
    public String source() {
        return about.source();
    }

    /** What a user who changes these settings must know; may be empty. */
    public String note() {
        return about.note();
    }

    /** Whether the text looks like a configuration file of this product, or like a script that writes one. */
    public boolean isFile(Source source) {
        return syntax.file().matcher(source.code()).find();
    }

    /** Whether the text is this product's own file, without a wrapper. */
    public boolean owns(Source source) {
        try {
            return (syntax.format().hasBlocks() || !YamlTree.isLikely(source))
                    && syntax.dialect().isFile(syntax.format().parse(source));
        } catch (BadFile otherLanguage) {
            return false;
        }
    }

    /** Whether the sources have this product's file, flags or variables, in any wrapper. */
    public boolean recognizes(List<Source> sources) {
        return new Unwrapper(this, sources, true).recognized;
    }

    /** Names a system's versions that have no pre-vote by default, as in "etcd before 3.5". */
    public Optional<String> versionsWithoutPreVote(String system) {
        return syntax.dialect().preVote().stream().filter(declared -> declared.isFor(system)).findFirst()
                .map(declared -> declared.product() + " before " + declared.since());
    }

    /** Whether an image has this product's name. */
    public boolean isImage(String image) {
        return syntax.dialect().product().matcher(Images.name(image)).find();
    }

    /** Returns how often a file's name and text have this product's name, or that of one of its settings. */
    public long mentions(Source source) {
        String text = source.name().replaceAll(".*[/\\\\]", "") + "\n" + source.text();
        String letters = letters(text);
        return syntax.dialect().product().matcher(text).results().count() + SETTING_WEIGHT * knobs.keySet().stream()
                .map(Tuning::letters).filter(name -> name.length() > SHORT_NAME && letters.contains(name)).count();
    }

    /** Returns the name of the timing setting that the product takes from an entry. */
    Optional<String> setBy(Entry entry) {
        return knobs.keySet().stream().filter(name -> entry.isVariable()
                ? knobs.get(name).variables().stream().anyMatch(entry.label()::matches)
                : entry.isFlag()
                        ? syntax.flags() && entry.key().equals("--" + name)
                        : entry.name().equals(name) && syntax.blocks().contains(entry.block()))
                .findFirst();
    }

    boolean isVariable(String name) {
        return knobs.values().stream().flatMap(knob -> knob.variables().stream()).anyMatch(name::matches);
    }

    /** Whether a key could be another tool's name for a timing setting. */
    boolean resembles(String key) {
        return knobs.keySet().stream().map(Tuning::letters).anyMatch(letters(key)::endsWith);
    }

    static String letters(String key) {
        return key.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
    }

    public Map<String, Long> defaults() {
        Map<String, Long> values = new LinkedHashMap<>();
        knobs.forEach((name, knob) -> values.put(name, knob.usual()));
        return values;
    }

    /** Returns the values that differ from the defaults. */
    public Map<String, Long> changed(Map<String, Long> values) {
        Map<String, Long> changed = new LinkedHashMap<>(values);
        changed.entrySet().removeAll(defaults().entrySet());
        return changed;
    }

    /** Returns a setting's declared name. Case, hyphens and underscores do not matter. */
    public Optional<String> name(String spelling) {
        return among(knobs.keySet(), spelling);
    }

    /** The boolean settings that a run can apply. They are off by default, and in a map only if chosen, as 0 or 1. */
    public List<String> switches() {
        return switches;
    }

    /** Like {@link #name}, but also finds a switch. */
    public Optional<String> nameOrSwitch(String spelling) {
        return name(spelling).or(() -> among(switches, spelling));
    }

    /** Like {@link #nameOrSwitch}, for a name that may follow the dotted path of its block. */
    public Optional<String> nameAtPath(String path) {
        int dot = path.lastIndexOf('.');
        boolean inBlock = dot < 0 || ("." + syntax.blocks().getFirst()).endsWith("." + path.substring(0, dot));
        return inBlock ? nameOrSwitch(path.substring(dot + 1)) : Optional.empty();
    }

    private static Optional<String> among(Collection<String> names, String spelling) {
        return names.stream()
                .filter(name -> name.replace('-', '_').equalsIgnoreCase(spelling.replace('-', '_')))
                .findFirst();
    }

    /** Returns the values that the product really uses if it is given these. */
    public Map<String, Long> effective(Map<String, Long> values) {
        return Rule.apply(rules, values, Rule::otherwise);
    }

    /** Returns nearby values that follow all rules. */
    public Map<String, Long> fixed(Map<String, Long> values) {
        return Rule.apply(rules, values, Rule::fix);
    }

    /** Whether the product does not start with these values. */
    public boolean refuses(Map<String, Long> values) {
        return rules.stream().anyMatch(rule -> rule.effect() == Rule.Effect.REFUSED && rule.isBrokenBy(values));
    }

    /** The vendor's rules, as formulas. */
    public List<String> rules() {
        return rules.stream().filter(rule -> !rule.fix().isEmpty()).map(rule -> rule.require().text()).toList();
    }

    /** Returns sentences on each rule that the values break, and on what the product does then. */
    public List<String> violations(Map<String, Long> values) {
        List<String> texts = new ArrayList<>();
        rules.stream().filter(rule -> !rule.fix().isEmpty() && rule.isBrokenBy(values))
                .forEach(rule -> texts.add("The settings break the rule " + rule.require().text()
                        + switch (rule.effect()) {
                            case REFUSED -> ", so " + title() + " does not start.";
                            case UNSUPPORTED -> ", so the vendor does not support them.";
                            case ADJUSTED -> ".";
                        }));
        Map<String, Long> adjusted = effective(values);
        adjusted.entrySet().removeAll(values.entrySet());
        if (!adjusted.isEmpty()) {
            texts.add(title() + " uses " + Terms.text(adjusted).replace("+", " and ") + " instead."
                    + (about.adjustsSince().isEmpty()
                            ? ""
                            : " Versions before " + about.adjustsSince() + " keep the values as they are."));
        }
        return texts;
    }

    /**
     * Returns the timeouts that these values give.
     *
     * @param named the settings that the label names even if they have their defaults
     * @throws IllegalArgumentException if Longhaul cannot test them
     */
    public Timeouts timeouts(Map<String, Long> values, Collection<String> named) {
        Map<String, Long> shown = new LinkedHashMap<>(values);
        shown.keySet().removeIf(name -> !named.contains(name)
                && values.get(name) == (switches.contains(name) ? 0 : knobs.get(name).usual()));
        List<Long> millis = range.stream().map(formula -> formula.at(values)).toList();
        if (millis.get(1) > LONGEST_MILLIS || millis.get(2) < 1 || millis.get(0) <= millis.get(2)
                || millis.get(1) < millis.get(0)) {
            throw new IllegalArgumentException("Longhaul cannot test " + Terms.text(shown) + ". The timeout must be"
                    + " longer than the heartbeat interval, and at most 1 hour.");
        }
        return new Timeouts(millis.get(0) * MILLISECOND, millis.get(1) * MILLISECOND, millis.get(2) * MILLISECOND,
                false, Terms.text(shown));
    }

    /** Returns the values of the settings that follow from a range. */
    public Map<String, Long> ofRange(Timeouts timeouts) {
        Map<String, Long> millis = Map.of("min", timeouts.min() / MILLISECOND, "max", timeouts.max() / MILLISECOND,
                "heartbeat", timeouts.heartbeat() / MILLISECOND);
        Map<String, Long> values = new LinkedHashMap<>();
        knobs.forEach((name, knob) -> knob.ofRange().ifPresent(formula -> values.put(name, formula.at(millis))));
        return values;
    }

    /** Returns the seconds within which a failover should end, rounded up. */
    public long failoverSeconds(Map<String, Long> values) {
        return (failover.at(values) + 999) / 1000;
    }

    /** Returns the command-line flags that give a node these values; none if the product takes them in a file. */
    public List<String> arguments(Map<String, Long> values) {
        return syntax.flags()
                ? values.entrySet().stream().map(entry -> "--" + entry.getKey() + "=" + written(entry)).toList()
                : List.of();
    }

    /** Returns the text that gives a node these values in its file; empty if the product takes them as flags. */
    public String text(Map<String, Long> values) {
        return syntax.flags()
                ? ""
                : values.entrySet().stream().map(entry -> syntax.write()
                        .replace("${name}", entry.getKey()).replace("${value}", written(entry)))
                        .collect(Collectors.joining(syntax.between()));
    }

    private String written(Map.Entry<String, Long> setting) {
        return switches.contains(setting.getKey())
                ? String.valueOf(setting.getValue() != 0)
                : setting.getValue().toString();
    }
}
