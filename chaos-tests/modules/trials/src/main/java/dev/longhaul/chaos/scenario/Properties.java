package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.schedule.ScheduleReader;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The properties of a run.
 *
 * @deprecated use {@link RunProperties}
 */
@Deprecated
public final class Properties {
    /** The limit on the trials of one kind in one configuration. */
    public static final int MOST_TRIALS = Settings.MAX_TRIALS;
    /** How schedule files read the settings of nodes. */
    public static final ScheduleReader.Settings SETTINGS = Settings.IN_FILES;

    private final RunProperties properties;

    /** See {@link RunProperties#RunProperties}. */
    public Properties(Map<String, String> all) {
        properties = new RunProperties(all);
    }

    /** The default of every property except the objectives, by name. */
    public static Map<String, String> all() {
        Map<String, String> defaults = new LinkedHashMap<>();
        Settings.all().stream().filter(setting -> !Settings.OBJECTIVES.contains(setting))
                .forEach(setting -> defaults.put(setting.name(),
                        setting.defaultText().equals(Setting.UNSET) ? setting.shownDefault() : setting.defaultText()));
        return Collections.unmodifiableMap(defaults);
    }

    /** See {@link RunProperties#help}. */
    public Optional<String> help() {
        return properties.help();
    }

    /** See {@link RunProperties#run}. */
    public Selection selection(long freshSeed) {
        return Selection.of(properties.run(freshSeed));
    }

    /** See {@link RunProperties#decision}. */
    public Selection decision(long freshSeed) {
        return Selection.of(properties.decision(freshSeed));
    }

    /** See {@link RunProperties#chaos}. */
    public Selection chaos(long freshSeed) {
        return Selection.of(properties.chaos(freshSeed));
    }

    /** See {@link RunProperties#scenario}. */
    public Selection scenario(Path file, long freshSeed) {
        return Selection.of(properties.scenario(file, freshSeed));
    }
}
