package dev.longhaul.chaos.input;

import dev.longhaul.chaos.input.schedule.ScheduleChoice;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The values of the settings in which trials must agree to be pooled.
 *
 * @param values the text of each {@link Pooling#SEPARATE} setting that had a value, by name. If some of the
 *            trials behave differently when the user gives a setting, NAME.given says whether the user did.
 * @param explicit the settings that the user gave
 */
public record TrialSettings(Map<String, String> values, Set<String> explicit) {
    private static final String GIVEN = ".given";
    private static final String NONE = "none";
    /** Stands for several values whose trials an older release pooled. */
    private static final String VARIOUS = "various";
    /** Older releases did not quote values with spaces. */
    private static final Pattern PROPERTY = Pattern.compile(" -D([^= ]+)=((?:'[^']*'|\\\\')+|.*?)(?= -D|$)");
    /** The systems that had 100 keys by default before runs recorded their settings. */
    private static final Set<String> WITH_MANY_KEYS = Set.of("cassandra", "galera", "vault");

    public TrialSettings {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    /** Reads the values that a merged run has recorded. */
    public TrialSettings(Map<String, String> values) {
        this(values, values.keySet().stream().filter(name -> Boolean.parseBoolean(values.get(name + GIVEN)))
                .collect(Collectors.toSet()));
    }

    /** Returns the settings of a run's own trials. If it recorded none, they are inferred from its command. */
    public static TrialSettings of(RunHeader run) {
        TrialSettings plain = run.settings().isEmpty() ? inferred(run, run.command()) : select(run.settings());
        Set<String> explicit = given(run.command()).keySet();
        Map<String, String> values = new TreeMap<>(plain.values);
        plain.overriddenDefaults(run).forEach(name -> values.put(name + GIVEN, "" + explicit.contains(name)));
        return new TrialSettings(values, explicit);
    }

    /** Unless the user gives them, transfer trials lower the client rate, and random schedules draw the workload. */
    private List<String> overriddenDefaults(RunHeader run) {
        List<TrialKind> kinds = run.cells().stream().flatMap(cell -> cell.trials().keySet().stream()).toList();
        String faults = (run.settings().isEmpty() ? given(run.command()) : run.settings()).getOrDefault(
                Settings.FAULTS.name(), run.command().contains(" -Pchaos") ? ScheduleChoice.RANDOM : "");
        List<String> names = new ArrayList<>();
        if (kinds.stream().anyMatch(TrialKind::movesData) && parsed(Settings.CLIENT_RATE) instanceof Double rate
                && rate > FillChoices.CLIENT_RATE) {
            names.add(Settings.CLIENT_RATE.name());
        }
        if (kinds.contains(TrialKind.SCHEDULE)
                && Stream.of(faults.split("[,\\s]+")).anyMatch(ScheduleChoice.RANDOM::equalsIgnoreCase)) {
            names.add(Settings.WORKLOAD.name());
        }
        return names;
    }

    /** Returns the settings of one system's trials, which may come from earlier runs. */
    public static TrialSettings of(RunHeader run, SystemRecord system) {
        if (!system.trialSettings().isEmpty()) {
            return new TrialSettings(system.trialSettings());
        }
        TrialSettings own = of(run);
        Map<String, String> values = new TreeMap<>(own.values);
        for (RunHeader.EarlierRun earlier : run.earlierRuns()) {
            TrialSettings other = inferred(run, earlier.command());
            // An inferred default may be wrong, so the two commands must differ too.
            other.differences(inferred(run, run.command())).stream().filter(other.differences(own)::contains)
                    .forEach(name -> values.put(name, VARIOUS));
        }
        return new TrialSettings(values);
    }

    /** Applies the defaults of the releases that recorded no settings, which must not follow today's defaults. */
    private static TrialSettings inferred(RunHeader run, String command) {
        Map<String, String> given = given(command);
        boolean deployments = command.contains(" -Pdecision ") && given.containsKey("options");
        boolean manyKeys = deployments
                || run.systems().stream().map(SystemRecord::name).anyMatch(WITH_MANY_KEYS::contains);
        Map.of("workload", "mixed", "load", "on", "client.rate", deployments ? "1" : "20", "client.keys",
                manyKeys ? "100" : "4", "client.timeout", deployments ? "10s" : "2s").forEach(given::putIfAbsent);
        return select(given);
    }

    /** Returns the properties on a recorded command line, by their stored names. */
    static Map<String, String> given(String command) {
        Map<String, String> given = new TreeMap<>();
        PROPERTY.matcher(command).results()
                .forEach(found -> given.put(Settings.releasedName(found.group(1)), found.group(2).replace("'", "")));
        return given;
    }

    private static TrialSettings select(Map<String, String> all) {
        return new TrialSettings(separating().map(Setting::name).filter(all::containsKey)
                .collect(Collectors.toMap(name -> name, name -> all.get(name).replaceAll("\\s", ""))));
    }

    private static Stream<Setting<?>> separating() {
        return Settings.all().stream().filter(setting -> Settings.pooling(setting) == Pooling.SEPARATE);
    }

    /** Returns the sorted names of the settings in which a later run differs. 2s and 2000ms are equal. */
    public List<String> differences(TrialSettings later) {
        return separating().filter(setting -> !parsed(setting).equals(later.parsed(setting))
                || values.containsKey(setting.name() + GIVEN)
                        && explicit.contains(setting.name()) != later.explicit.contains(setting.name()))
                .map(Setting::name).sorted().toList();
    }

    /** Returns the sorted names of the settings that have a value. */
    public List<String> names() {
        return values.keySet().stream().filter(name -> !name.endsWith(GIVEN)).toList();
    }

    /** Returns "client.rate=20" for "client.rate", or "client.rate=unset" if some trials chose their own. */
    public String assignment(String name) {
        return name + "=" + (isUnset(name, this) ? "unset" : text(Settings.named(name).orElseThrow()));
    }

    /** Returns "-Dclient.rate=20", or "no -Dclient.rate" if that matters to these trials or the earlier ones. */
    public String flag(String name, TrialSettings earlier) {
        return isUnset(name, this) || isUnset(name, earlier) ? "no -D" + name : "-D" + assignment(name);
    }

    private boolean isUnset(String name, TrialSettings affected) {
        return affected.values.containsKey(name + GIVEN) && !explicit.contains(name);
    }

    /** A run that ignored a setting, or is older than it, behaved as with its default. */
    private String text(Setting<?> setting) {
        return values.getOrDefault(setting.name(), setting.defaultText().isEmpty() ? NONE : setting.defaultText());
    }

    /** Returns the name by which runs know a study file, which may be given from any folder. */
    public static String fileName(String path) {
        return path.replaceFirst(".*[/\\\\]", "");
    }

    private Object parsed(Setting<?> setting) {
        if (setting == Settings.STUDY) {
            return fileName(text(setting));
        }
        try {
            return setting.parser().parse(setting.name(), text(setting));
        } catch (BadChoice noValue) {
            return text(setting);
        }
    }
}
