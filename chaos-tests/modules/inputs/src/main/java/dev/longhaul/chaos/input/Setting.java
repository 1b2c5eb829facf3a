package dev.longhaul.chaos.input;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The definition of one {@code -D} property. Parsing, flags, help, suggestions and the property reference all derive
 * from this definition. A declaration begins with {@link #of}, and each further method returns a modified copy.
 * {@link Settings} declares the properties of a run.
 *
 * @param <T> the type of the parsed value
 * @param group the heading under which help lists the setting
 * @param name the released name, which output files use
 * @param spellings the names that users may type; help shows the first one
 * @param label the placeholder for the value in help; empty for a switch that needs no value
 * @param defaultText the value that applies if the user gives none; {@link #UNSET} if there is no such value
 * @param shownDefault the default as help shows it
 * @param markdown the help text, which may contain code spans, and links relative to {@code docs/reference}
 * @param details what {@code -DNAME=help} prints after the help text
 */
public record Setting<T>(String group, String name, List<String> spellings, String label, Parser<T> parser,
        String defaultText, String shownDefault, String markdown, Supplier<String> details, List<Rule> rules) {
    /** The default of a setting that has no value unless the user gives one. */
    static final String UNSET = "";

    /** Turns the text of a property into its value. */
    public interface Parser<T> {
        /** @throws BadChoice if the text is invalid */
        T parse(String name, String text);
    }

    /** An exception to a setting's usual behavior, which {@link SettingValues} applies. */
    sealed interface Rule {
        record Default(Mode mode, String text) implements Rule {}

        record Ignored(List<Mode> modes) implements Rule {}

        record Refused(Mode mode, String why) implements Rule {}

        record Conflict(Setting<?> other, String why) implements Rule {}
    }

    public static <T> Setting<T> of(String group, String name, String label, Parser<T> parser) {
        return new Setting<>(group, name, List.of(name), label, parser, UNSET, "none", "", () -> "", List.of());
    }

    /** A switch that is off by default, and on if it is given without a value. */
    public static Setting<Boolean> flag(String group, String name) {
        return of(group, name, "", (self, text) -> text.isEmpty() || Choices.isOn(self, text)).byDefault("off");
    }

    /** Sets the value that applies if the user gives none. */
    public Setting<T> byDefault(String text) {
        String shown = String.join(",", Choices.preferred(List.of(text.split(","))));
        return new Setting<>(group, name, spellings, label, parser, text, shown, markdown, details, rules);
    }

    /** Shows a default in help only. Use this method if the code that reads the setting chooses the default. */
    Setting<T> shownDefault(String text) {
        return new Setting<>(group, name, spellings, label, parser, defaultText, text, markdown, details, rules);
    }

    /** Lists the names that users may type, in the order of preference. */
    Setting<T> spelled(String... names) {
        return new Setting<>(group, name, List.of(names), label, parser, defaultText, shownDefault, markdown, details,
                rules);
    }

    public Setting<T> help(String text) {
        return new Setting<>(group, name, spellings, label, parser, defaultText, shownDefault, text, details, rules);
    }

    Setting<T> details(Supplier<String> text) {
        return new Setting<>(group, name, spellings, label, parser, defaultText, shownDefault, markdown, text, rules);
    }

    /** Makes {@code -DNAME=help} list the valid values. */
    Setting<T> listing(Supplier<List<String>> values) {
        return details(() -> Choices.listed(values.get()));
    }

    Setting<T> defaultIn(Mode mode, String text) {
        return with(new Rule.Default(mode, text));
    }

    Setting<T> ignoredIn(Mode... modes) {
        return with(new Rule.Ignored(List.of(modes)));
    }

    Setting<T> refusedIn(Mode mode, String why) {
        return with(new Rule.Refused(mode, why));
    }

    Setting<T> conflictsWith(Setting<?> other, String why) {
        return with(new Rule.Conflict(other, why));
    }

    private Setting<T> with(Rule rule) {
        return new Setting<>(group, name, spellings, label, parser, defaultText, shownDefault, markdown, details,
                Stream.concat(rules.stream(), Stream.of(rule)).toList());
    }

    /** The stored name if users may type it, and otherwise the preferred one. */
    public String typedName() {
        return spellings.contains(name) ? name : spellings.get(0);
    }

    boolean hasAlias(String spelling) {
        return spellings.stream().filter(known -> !known.equals(name))
                .anyMatch(alias -> Choices.plain(alias).equals(Choices.plain(spelling)));
    }

    /** Whether the setting has an effect in a mode. */
    boolean isUsedIn(Mode mode) {
        return rules.stream().noneMatch(rule -> rule instanceof Rule.Ignored ignored && ignored.modes.contains(mode)
                || rule instanceof Rule.Refused refused && refused.mode == mode);
    }

    /** This setting with the default that it has in a mode. */
    Setting<T> in(Mode mode) {
        for (Rule rule : rules) {
            if (rule instanceof Rule.Default other && other.mode == mode) {
                return byDefault(other.text);
            }
        }
        return this;
    }

    /**
     * Reads a setting that belongs to one command, and not to a {@link RunConfig}. The setting must have a default.
     *
     * @throws BadChoice if the value is invalid
     */
    public T read(Map<String, String> properties) {
        return parser.parse(name, properties.getOrDefault(name, defaultText).strip());
    }

    /** The help text for a terminal. */
    public String help() {
        return markdown.replaceAll("\\[([^]]+)]\\([^)]+\\)", "$1").replace('`', '\'');
    }

    /** The answer to {@code -DNAME=help}. */
    public String longHelp() {
        return String.join(System.lineSeparator(),
                "-D" + spellings.get(0) + ": " + help() + " Default: " + shownDefault + ".", details.get()).strip();
    }
}
