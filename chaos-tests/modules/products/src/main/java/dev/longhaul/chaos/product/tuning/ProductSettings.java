package dev.longhaul.chaos.product.tuning;

import dev.longhaul.results.record.SystemRecord.Setting;
import dev.longhaul.results.record.cure.SettingCure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/**
 * The settings of a system's programs, by the products' own names. Each layer, such as a deployment or a study,
 * replaces single values of those below it. The values are written into the files and commands of each launch.
 *
 * @param chosen what the layers have stated, by {@link Setting#key()}
 * @param timing where the timing settings come from. Their values reach the nodes as timeouts.
 */
public record ProductSettings(List<SettingPlace> places, Map<String, Choice> chosen, Map<String, Setting> timing) {
    /** Begins the name of the variable that has a setting's value. */
    public static final String VARIABLE = "setting.";
    public static final ProductSettings NONE = new ProductSettings(List.of(), Map.of(), Map.of());

    /**
     * A setting with its value.
     *
     * @param required whether it stays if a user's file omits it
     */
    public record Choice(SettingPlace place, KnownSetting known, Setting setting, boolean required) {
        /** Whether the descriptor's own text lacks this value. */
        boolean isWritten() {
            return !place.ownValue(known).equals(Optional.of(setting.value()));
        }
    }

    /** Returns the settings of a descriptor's own text: each known one that differs from the vendor's default. */
    public static ProductSettings of(List<SettingPlace> places) {
        ProductSettings settings = new ProductSettings(places, Map.of(), Map.of());
        for (SettingPlace place : places) {
            for (KnownSetting known : place.settings()) {
                String value = place.ownValue(known).orElse(known.usual());
                if (!value.equals(known.usual())) {
                    settings = settings.with(place, known, value, Setting.Source.SHIPPED);
                }
            }
        }
        return settings;
    }

    /**
     * Returns these settings with one layer's entries.
     *
     * @param timingNames the system's timing settings, for hints
     * @throws dev.longhaul.text.yaml.ProfileException if a name or a value is wrong
     */
    public ProductSettings with(List<StatedSetting> entries, List<String> timingNames) {
        Map<String, Choice> all = new LinkedHashMap<>(chosen);
        Map<String, StatedSetting> seen = new LinkedHashMap<>();
        SettingNames names = new SettingNames(places, timingNames);
        for (StatedSetting entry : entries) {
            if (names.isObsolete(entry)) {
                continue;
            }
            SettingNames.Found found = names.find(entry);
            StatedSetting earlier = seen.put(found.key(), entry);
            // A descriptor's entries are merged with those that it inherits, and its own come last.
            if (earlier != null && entry.source() == Setting.Source.STUDY) {
                throw entry.error("this is the same setting as '" + earlier.key() + "'. Keep one of them.");
            }
            choice(entry, found, all.get(found.key())).ifPresent(choice -> all.put(found.key(), choice));
        }
        return new ProductSettings(places, all, timing);
    }

    /** An entry without a value explains the present one, unless that is the default. */
    private static Optional<Choice> choice(StatedSetting entry, SettingNames.Found found, Choice below) {
        KnownSetting known = found.setting();
        Optional<String> present = below == null ? found.place().ownValue(known) : Optional.of(below.setting.value());
        String usual = known.canonical(entry.usual().isEmpty() ? known.usual() : entry.usual());
        String value = entry.value().map(known::canonical).orElse(present.orElse(usual));
        if (entry.value().isEmpty() && value.equals(usual)) {
            return Optional.empty();
        }
        boolean keepsReason = entry.reason().isEmpty() && below != null && below.setting.value().equals(value);
        String reason = keepsReason ? below.setting.reason() : entry.reason();
        return Optional.of(new Choice(found.place(), known,
                new Setting(found.place().name(), known.name(), value, usual, reason, entry.source()),
                entry.required()));
    }

    private ProductSettings with(SettingPlace place, KnownSetting known, String value, Setting.Source source) {
        Setting setting = new Setting(place.name(), known.name(), value, known.usual(), "", source);
        Map<String, Choice> all = new LinkedHashMap<>(chosen);
        all.put(setting.key(), new Choice(place, known, setting, false));
        return new ProductSettings(places, all, timing);
    }

    /**
     * Returns the settings that a user's file gives the programs. What it omits goes back to the vendor's default.
     *
     * @param skipped the timing settings
     */
    public ProductSettings with(OtherSettings file, List<String> skipped) {
        ProductSettings settings = this;
        for (SettingPlace place : places) {
            for (KnownSetting known : place.settings()) {
                if (!file.covers(known) || skipped.contains(known.name())) {
                    continue;
                }
                Optional<String> value = file.given(known.name());
                Choice below = chosen.get(place.name() + "." + known.name());
                if (value.isPresent() && known.isPlain(value.get())) {
                    settings = settings.with(place, known, value.get(), Setting.Source.CONFIG);
                } else if (value.isEmpty() && below != null && !below.required) {
                    settings = settings.with(place, known, known.usual(), Setting.Source.CONFIG);
                }
            }
        }
        return settings;
    }

    /** Returns these settings with the origin of a timing setting. */
    public ProductSettings withTiming(Setting setting) {
        Map<String, Setting> all = new LinkedHashMap<>(timing);
        all.put(setting.name(), setting);
        return new ProductSettings(places, chosen, all);
    }

    /** Each setting that was chosen or differs from the vendor's default, without the timing settings. */
    public List<Setting> listed() {
        return chosen.values().stream().map(Choice::setting).toList();
    }

    /** The values that Longhaul writes into a launch. */
    public List<Choice> written() {
        return chosen.values().stream().filter(Choice::isWritten).toList();
    }

    /** The values of the variables {@code setting.NAME} of a descriptor's texts. */
    public Map<String, String> variables() {
        Map<String, String> values = new LinkedHashMap<>();
        places.forEach(place -> place.settings().forEach(known -> values.put(VARIABLE + known.name(), known.usual())));
        listed().forEach(setting -> values.put(VARIABLE + setting.name(), setting.value()));
        return values;
    }

    /**
     * Returns the programs' cures, compared with these settings.
     *
     * @param nodes the process that the nodes run
     * @param timeouts the values of the timing settings
     * @param rtt the longest one, in nanoseconds
     * @param instances how many of a process there are
     */
    public List<SettingCure> cures(String nodes, Map<String, Long> timeouts, long rtt,
            ToLongFunction<String> instances) {
        Map<String, String> values = new LinkedHashMap<>();
        variables().forEach((variable, value) -> values.put(variable.substring(VARIABLE.length()), value));
        timeouts.forEach((name, value) -> values.put(name, value.toString()));
        values.values().removeIf(String::isEmpty);
        values.put("rtt", Long.toString(TimeUnit.NANOSECONDS.toMillis(rtt)));
        List<SettingCure> cures = new ArrayList<>();
        for (SettingPlace place : places) {
            values.put("instances", Long.toString(instances.applyAsLong(place.process())));
            String layer = place.process().equals(nodes) ? "" : place.process();
            place.list().cures().forEach(cure -> cure.applyTo(layer, values).ifPresent(cures::add));
        }
        return cures;
    }

    /** Whether a setting has another value than that of a switch that is off. */
    public boolean isOn(String name) {
        return !variables().getOrDefault(VARIABLE + name, "").matches("|false|off");
    }

    /** Whether standbys serve local reads; empty if no chosen value decides that. */
    public Optional<Boolean> readsLocally() {
        return chosen.values().stream().filter(choice -> !choice.known.localReads().isEmpty()).findFirst()
                .map(choice -> choice.setting.value().equals(choice.known.localReads()));
    }

    private List<Choice> written(String process) {
        return written().stream().filter(choice -> choice.place.process().equals(process)).toList();
    }

    /** Returns the files of a process with its settings. */
    public Map<String, String> files(String process, Map<String, String> files) {
        Map<String, String> changed = new LinkedHashMap<>(files);
        for (Choice choice : written(process)) {
            SettingPlace place = choice.place;
            changed.computeIfPresent(place.file(), (path, text) -> place.list().format()
                    .write(new Source(path, text), place.path(choice.known), choice.setting.value()));
        }
        return changed;
    }

    /** Returns what a process's settings add to the end of its command. */
    public List<String> arguments(String process) {
        List<String> arguments = new ArrayList<>();
        for (Choice choice : written(process)) {
            if (choice.place.list().format() == FileFormat.FLAGS) {
                arguments.add("--" + choice.setting.name() + "=" + choice.setting.value());
            }
        }
        return arguments;
    }

    /** Returns the variables of a process without those that a flag replaces. etcd does not start with both. */
    public Map<String, String> environment(String process, Map<String, String> variables) {
        Map<String, String> kept = new LinkedHashMap<>(variables);
        for (Choice choice : written(process)) {
            kept.keySet().removeIf(name -> !name.equals(choice.setting.name())
                    && SettingPlace.asFlag(choice.place.list(), name).equals(choice.setting.name()));
        }
        return kept;
    }
}
