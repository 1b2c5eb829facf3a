package dev.longhaul.chaos.input;

import dev.longhaul.chaos.input.Setting.Rule;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.cure.StudyEntry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The value of each {@link Setting} in one run: the user's value, or else the first default that a mode supplied, or
 * else the setting's own default. The values change only while a {@link RunConfig} is being built.
 */
public final class SettingValues {
    /** The values of a run without properties. */
    public static final SettingValues DEFAULTS = new SettingValues(Map.of());

    /** The warnings about doubtful inputs, which the run stores for its report. */
    final Set<String> warnings = new LinkedHashSet<>();
    /** The timeouts from the user's configuration file, by system. */
    final Map<String, Timeouts> current = new HashMap<>();
    /** The entries of a study's candidates, and the timing settings that {@code advise} would change, by system. */
    final Map<String, StudyEntry> entries = new HashMap<>();
    final Map<String, Map<String, String>> advised = new HashMap<>();
    /** The configuration file that the command line names. */
    Optional<ConfigurationFile> file = Optional.empty();
    private final Map<String, String> given;
    private final Map<String, String> defaults = new HashMap<>();
    private final Set<Mode> modes = new HashSet<>();
    private final Set<String> unused = new HashSet<>();
    private final Map<String, Optional<?>> parsed = new ConcurrentHashMap<>();

    /** @param given the user's properties, under their released names */
    public SettingValues(Map<String, String> given) {
        this.given = new HashMap<>(given);
    }

    /** Whether the user gave the setting. */
    public boolean has(Setting<?> setting) {
        return given.containsKey(setting.name());
    }

    /** The value before parsing. */
    String text(Setting<?> setting) {
        return given.getOrDefault(setting.name(), defaults.getOrDefault(setting.name(), setting.defaultText())).strip();
    }

    /** The value of a setting that has a default. */
    public <T> T get(Setting<T> setting) {
        return find(setting).orElseThrow(() -> new IllegalStateException("-D" + setting.name() + " has no default"));
    }

    /** The value, or empty if the user gave none and there is no default. */
    @SuppressWarnings("unchecked")
    public // Only the setting's parser and override() store under its name.
    <T> Optional<T> find(Setting<T> setting) {
        return (Optional<T>) parsed.computeIfAbsent(setting.name(),
                name -> isSet(setting) ? Optional.of(setting.parser().parse(name, text(setting))) : Optional.empty());
    }

    private boolean isSet(Setting<?> setting) {
        return has(setting) || !text(setting).equals(Setting.UNSET);
    }

    /**
     * Applies what each setting declares for a mode.
     *
     * @throws BadChoice if the user gave a setting that the mode refuses, or two settings that conflict
     */
    void enter(Mode mode) {
        modes.add(mode);
        for (Setting<?> setting : Settings.all()) {
            for (Rule rule : setting.rules()) {
                if (rule instanceof Rule.Conflict conflict && has(conflict.other())) {
                    refuse(setting, conflict.why());
                } else if (rule instanceof Rule.Refused refused && refused.mode() == mode) {
                    refuse(setting, refused.why());
                } else if (rule instanceof Rule.Ignored ignored && ignored.modes().contains(mode)) {
                    ignore(setting);
                } else if (rule instanceof Rule.Default other && other.mode() == mode) {
                    defaultTo(setting, other.text());
                }
            }
        }
    }

    public boolean isIn(Mode mode) {
        return modes.contains(mode);
    }

    /** Supplies a default, unless an earlier call or mode did. */
    void defaultTo(Setting<?> setting, String text) {
        if (defaults.putIfAbsent(setting.name(), text) == null && !has(setting)) {
            parsed.remove(setting.name());
        }
    }

    /** Replaces the value with one that follows from other settings. */
    void set(Setting<?> setting, String text) {
        given.put(setting.name(), text);
        parsed.remove(setting.name());
    }

    /** Replaces the parsed value with one that has no text. */
    <T> void override(Setting<T> setting, Optional<T> value) {
        parsed.put(setting.name(), value);
    }

    /** Returns a copy in which a setting has another value. */
    public <T> SettingValues with(Setting<T> setting, T value) {
        SettingValues copy = new SettingValues(given);
        copy.defaults.putAll(defaults);
        copy.modes.addAll(modes);
        copy.warnings.addAll(warnings);
        copy.current.putAll(current);
        copy.entries.putAll(entries);
        copy.advised.putAll(advised);
        copy.unused.addAll(unused);
        copy.parsed.putAll(parsed);
        copy.override(setting, Optional.of(value));
        return copy;
    }

    /** Marks a setting as without effect in this run, and drops the user's value with a warning. */
    void ignore(Setting<?> setting) {
        if (has(setting)) {
            Differences.report("-D" + setting.spellings().get(0) + " has no effect on this kind of run. Remove it.");
        }
        unused.add(setting.name());
        given.remove(setting.name());
        parsed.remove(setting.name());
    }

    /**
     * Marks a setting as without effect in this run.
     *
     * @throws BadChoice if the user gave the setting
     */
    void refuse(Setting<?> setting, String why) {
        if (has(setting)) {
            throw error(setting, why);
        }
        ignore(setting);
    }

    BadChoice error(Setting<?> setting, String why) {
        return new BadChoice(setting.name(), text(setting), why);
    }

    /** Parses every given value, so that an invalid one is reported before the run starts. */
    void validate() {
        Settings.all().stream().filter(this::has).forEach(this::find);
    }

    /** The text of each setting that has a value and an effect, by released name. */
    Map<String, String> effective() {
        Map<String, String> texts = new TreeMap<>();
        Settings.all().stream().filter(setting -> isSet(setting) && !unused.contains(setting.name()))
                .forEach(setting -> texts.put(setting.name(), text(setting)));
        texts.remove(Settings.VERBOSE.name());
        return texts;
    }
}
