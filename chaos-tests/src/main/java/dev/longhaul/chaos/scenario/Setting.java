package dev.longhaul.chaos.scenario;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/**
 * The definition of one {@code -D} property. Parsing, flags, help, suggestions and the property reference all derive
 * from this definition. {@link Settings} declares the properties of a run.
 *
 * @param <T> the type of the parsed value
 * @param group the heading under which help lists the setting
 * @param name the released name, which output files use
 * @param spellings the name and its aliases; help shows the first one
 * @param label the placeholder for the value in help; empty for a switch that needs no value
 * @param defaultText the value that applies if the user gives none; {@link #UNSET} if there is no such value
 * @param shownDefault the default as help shows it
 * @param markdown the help text, which may contain Markdown links and code spans
 * @param details what {@code -DNAME=help} prints after the help text
 * @param rules how modes and other settings affect this setting
 */
@API(status = API.Status.INTERNAL)
public record Setting<T>(String group, String name, List<String> spellings, String label, Parser<T> parser,
        String defaultText, String shownDefault, String markdown, Supplier<String> details, Rules rules) {
    /** The default of a setting that has no value unless the user gives one. */
    static final String UNSET = "";

    /** Turns the text of a property into its value. */
    public interface Parser<T> {
        /** @throws BadChoice if the text is invalid */
        T parse(String name, String text);
    }

    /**
     * The exceptions to a setting's usual behavior.
     *
     * @param defaults the defaults in certain modes
     * @param ignored the modes in which the setting has no effect
     * @param refusals the modes in which the setting is an error, each with the error message
     * @param conflicts the names of the settings that exclude this one, each with the error message
     */
    record Rules(Map<Mode, String> defaults, Set<Mode> ignored, Map<Mode, String> refusals,
            Map<String, String> conflicts) {}

    /** Begins a declaration, which {@link Builder#help} ends. */
    public static <T> Builder<T> of(String group, String name, String label, Parser<T> parser) {
        return new Builder<>(group, name, label, parser);
    }

    /** Begins the declaration of a switch that is off by default, and on if it is given without a value. */
    public static Builder<Boolean> flag(String group, String name) {
        return of(group, name, "", (self, text) -> text.isEmpty() || Choices.isOn(self, text)).byDefault("off");
    }

    /** @throws BadChoice if the text is invalid */
    T parse(String text) {
        return parser.parse(name, text.strip());
    }

    /**
     * Reads a setting that belongs to one command, and not to a {@link RunConfig}. The setting must have a default.
     *
     * @throws BadChoice if the value is invalid
     */
    public T read(Map<String, String> properties) {
        return parse(properties.getOrDefault(name, defaultText));
    }

    /** The help text for a terminal. */
    public String help() {
        return markdown.replaceAll("\\[([^]]+)]\\([^)]+\\)", "$1").replace('`', '\'');
    }

    /** The answer to {@code -DNAME=help}. */
    public String longHelp() {
        String more = details.get();
        return "-D" + spellings.get(0) + ": " + help() + " Default: " + shownDefault + "."
                + (more.isEmpty() ? "" : System.lineSeparator() + more);
    }

    /** Whether the setting has an effect in a mode. */
    boolean isUsedIn(Mode mode) {
        return !rules.ignored.contains(mode) && !rules.refusals.containsKey(mode);
    }

    /** This setting with the default that it has in a mode. */
    Setting<T> in(Mode mode) {
        return rules.defaults.containsKey(mode) ? withDefault(rules.defaults.get(mode)) : this;
    }

    /** This setting with the default that one command gives it. */
    public Setting<T> withDefault(String text) {
        return new Setting<>(group, name, spellings, label, parser, text, shown(text), markdown, details, rules);
    }

    /** This setting as one command describes it. */
    public Setting<T> withHelp(String placeholder, String text) {
        return new Setting<>(group, name, spellings, placeholder, parser, defaultText, shownDefault, text, details,
                rules);
    }

    private static String shown(String text) {
        return String.join(",", Choices.preferred(List.of(text.split(","))));
    }

    /** Collects the optional parts of a declaration. */
    public static final class Builder<T> {
        private final String group;
        private final String name;
        private final String label;
        private final Parser<T> parser;
        private final List<String> spellings = new ArrayList<>();
        private final Rules rules = new Rules(new EnumMap<>(Mode.class), EnumSet.noneOf(Mode.class),
                new EnumMap<>(Mode.class), new HashMap<>());
        private String defaultText = UNSET;
        private String shownDefault = "none";
        private Supplier<String> details = () -> "";

        private Builder(String group, String name, String label, Parser<T> parser) {
            this.group = group;
            this.name = name;
            this.label = label;
            this.parser = parser;
            spellings.add(name);
        }

        /** Sets the value that applies if the user gives none. */
        public Builder<T> byDefault(String text) {
            defaultText = text;
            return shownDefault(shown(text));
        }

        /** Shows a default in help only. Use this method if the code that reads the setting chooses the default. */
        Builder<T> shownDefault(String text) {
            shownDefault = text;
            return this;
        }

        /** Adds an alias that help shows in place of the released name. */
        Builder<T> shownAs(String alias) {
            spellings.add(0, alias);
            return this;
        }

        Builder<T> aliases(String... aliases) {
            spellings.addAll(List.of(aliases));
            return this;
        }

        Builder<T> details(Supplier<String> text) {
            details = text;
            return this;
        }

        /** Makes {@code -DNAME=help} list the valid values. */
        Builder<T> listing(Supplier<List<String>> values) {
            return details(() -> Choices.listed(values.get()));
        }

        Builder<T> defaultIn(Mode mode, String text) {
            rules.defaults.put(mode, text);
            return this;
        }

        Builder<T> ignoredIn(Mode... modes) {
            rules.ignored.addAll(List.of(modes));
            return this;
        }

        Builder<T> refusedIn(Mode mode, String why) {
            rules.refusals.put(mode, why);
            return this;
        }

        Builder<T> conflictsWith(Setting<?> other, String why) {
            rules.conflicts.put(other.name, why);
            return this;
        }

        /** Ends the declaration. Links in the text are relative to {@code docs/reference}. */
        public Setting<T> help(String markdown) {
            return new Setting<>(group, name, List.copyOf(spellings), label, parser, defaultText, shownDefault,
                    markdown, details, rules);
        }
    }
}
