package dev.longhaul.chaos.scenario;

import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemRecord;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The values of the settings in which trials must agree to be pooled.
 *
 * @param values the text of each {@link Pooling#SEPARATE} setting that had a value, by name
 */
@API(status = API.Status.INTERNAL)
public record TrialSettings(Map<String, String> values) {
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

    /** Returns the settings of a run's own trials. If it recorded none, they are inferred from its command. */
    public static TrialSettings of(RunHeader run) {
        return run.settings().isEmpty() ? inferred(run, run.command()) : select(run.settings());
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

    /** Returns the properties on a recorded command line. */
    static Map<String, String> given(String command) {
        Map<String, String> given = new TreeMap<>();
        PROPERTY.matcher(command).results()
                .forEach(found -> given.put(found.group(1), found.group(2).replace("'", "")));
        return given;
    }

    private static TrialSettings select(Map<String, String> all) {
        return new TrialSettings(separating().map(Setting::name).filter(all::containsKey)
                .collect(Collectors.toMap(name -> name, name -> all.get(name).replaceAll("\\s", ""))));
    }

    private static Stream<Setting<?>> separating() {
        return Settings.all().stream().filter(setting -> Settings.pooling(setting) == Pooling.SEPARATE);
    }

    /** Returns the sorted names of the settings that differ. Spellings such as 2s and 2000ms are equal. */
    public List<String> differences(TrialSettings other) {
        return separating().filter(setting -> !parsed(setting).equals(other.parsed(setting))).map(Setting::name)
                .sorted().toList();
    }

    /** Returns "client.rate=20" for "client.rate". */
    public String assignment(String name) {
        return name + "=" + text(Settings.named(name).orElseThrow());
    }

    /** A run that ignored a setting, or is older than it, behaved as with its default. */
    private String text(Setting<?> setting) {
        return values.getOrDefault(setting.name(), setting.defaultText().isEmpty() ? NONE : setting.defaultText());
    }

    private Object parsed(Setting<?> setting) {
        try {
            return setting.parser().parse(setting.name(), text(setting));
        } catch (BadChoice noValue) {
            return text(setting);
        }
    }
}
