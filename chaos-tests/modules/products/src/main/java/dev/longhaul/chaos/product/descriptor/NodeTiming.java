package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.product.tuning.OtherSettings;
import dev.longhaul.chaos.product.tuning.SettingPlace;
import dev.longhaul.chaos.product.tuning.Source;
import dev.longhaul.chaos.product.tuning.StatedSetting;
import dev.longhaul.chaos.product.tuning.Terms;
import dev.longhaul.chaos.product.tuning.Tuning;
import dev.longhaul.chaos.product.tuning.TuningReading;
import dev.longhaul.results.record.SystemRecord.Setting;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.text.BadFile;
import dev.longhaul.text.Nearest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The timing settings that a descriptor's nodes have, in the product's terms.
 *
 * @param shipped the timeouts with the product's defaults
 * @param values what the descriptor's own files, arguments and variables give the nodes
 */
public record NodeTiming(Tuning tuning, Timeouts shipped, Map<String, Long> values, List<String> warnings) {
    private static final String PLACEHOLDER = "${timeouts}";

    /** Returns the timing with the timeouts that the processes really have, which a {@code change} may have set. */
    static Timing observe(String system, Timing declared, List<ProcessKind> processes) {
        if (declared.settings().isEmpty()) {
            return declared;
        }
        Tuning tuning = declared.settings().get().tuning();
        try {
            TuningReading reading = read(tuning, processes, "", List.of());
            Map<String, Long> values = tuning.effective(reading.values());
            List<String> warnings = Stream
                    .concat(reading.warnings().stream(), tuning.violations(reading.values()).stream())
                    .map(text -> "Warning: " + system + ": " + text).toList();
            return declared.with(tuning.changed(values).isEmpty() || tuning.refuses(values)
                    ? declared.usual()
                    : tuning.timeouts(values, List.of()), new NodeTiming(tuning, declared.usual(), values, warnings));
        } catch (BadFile | IllegalArgumentException unclear) {
            return declared.with(declared.usual(), new NodeTiming(tuning, declared.usual(), tuning.defaults(),
                    List.of("Warning: the timeouts of " + system + " are unclear, so reports show 'timeouts.usual'. "
                            + unclear.getMessage())));
        }
    }

    /** Returns the other settings of a system's nodes; empty if they are unclear or another product's. */
    public static Optional<OtherSettings> others(SystemDescriptor system, Tuning product) {
        return others(system, product, Optional.empty());
    }

    /** The same, with the switches that these timeouts set. */
    public static Optional<OtherSettings> others(SystemDescriptor system, Tuning product, Optional<Timeouts> chosen) {
        Map<String, Long> switches = Terms.parse(chosen.map(Timeouts::terms).orElse(""));
        switches.keySet().retainAll(product.switches());
        try {
            return system.timing().flatMap(Timing::settings).filter(own -> own.tuning.title().equals(product.title()))
                    .map(own -> read(product, system.processes(), product.text(switches), product.arguments(switches))
                            .others().inVersion(system.version()).with(system.settings()));
        } catch (BadFile unclear) {
            return Optional.empty();
        }
    }

    /** For a product whose own timing settings do not govern failover: those of nodes with the same storage. */
    public static Optional<OtherSettings> untimed(SystemDescriptor system, Tuning product) {
        try {
            TuningReading nodes = read(product, List.of(system.nodes()), "", List.of());
            return nodes.untimed().map(any -> nodes.others().inVersion(system.version()).with(system.settings()));
        } catch (BadFile unclear) {
            return Optional.empty();
        }
    }

    private static List<ProcessKind> tuned(List<ProcessKind> processes) {
        return processes.stream()
                .filter(kind -> kind.files().values().stream().anyMatch(file -> file.text().contains(PLACEHOLDER)))
                .toList();
    }

    /** What users call the program that has a system's timing settings. */
    private static String program(SystemDescriptor system) {
        String process = tuned(system.processes()).stream().findFirst().orElse(system.nodes()).name();
        return system.settings().places().stream().filter(place -> place.process().equals(process))
                .map(SettingPlace::name).findFirst().orElse(process);
    }

    /** Returns the timing setting that a key under {@code settings} names, if it names one. */
    public static Optional<String> name(SystemDescriptor system, String key) {
        String prefix = program(system) + ".";
        String name = key.startsWith(prefix) ? key.substring(prefix.length()) : key;
        return system.timing().flatMap(Timing::settings).flatMap(own -> own.tuning.nameAtPath(name));
    }

    /** The timeouts that Longhaul expects would not follow a timing setting under a descriptor's own key. */
    static void refuse(SystemDescriptor system, List<StatedSetting> stated) {
        for (StatedSetting entry : stated) {
            if (entry.value().isPresent() && name(system, entry.key()).isPresent()) {
                throw entry.error("this is a timing setting. Set it in a deployment or a study.");
            }
        }
    }

    /** Returns the timing settings and switches of nodes with these timeouts, as far as they are known. */
    public static Map<String, Long> values(SystemDescriptor system, Timeouts chosen) {
        Timing timing = system.timing().orElseThrow();
        Map<String, Long> values = new LinkedHashMap<>();
        if (timing.settings().isEmpty()) {
            return values;
        }
        NodeTiming own = timing.settings().get();
        if (chosen.terms().isEmpty() && !chosen.equals(timing.usual())) {
            values.putAll(own.tuning.ofRange(chosen));
        } else {
            values.putAll(own.values);
        }
        own.tuning.switches().forEach(name -> values.put(name, system.settings().isOn(name) ? 1L : 0L));
        values.putAll(Terms.parse(chosen.terms()));
        return values;
    }

    /** Returns a timing setting as a run stores it. */
    public static Setting setting(SystemDescriptor system, String name, long value, String reason,
            Setting.Source source) {
        Tuning tuning = system.timing().flatMap(Timing::settings).orElseThrow().tuning;
        boolean isSwitch = tuning.switches().contains(name);
        return new Setting(program(system), name, isSwitch ? String.valueOf(value != 0) : String.valueOf(value),
                isSwitch ? "false" : tuning.defaults().get(name).toString(), reason, source);
    }

    /** Returns the chosen and non-default settings of a configuration, after all of its timing settings. */
    public static List<Setting> listed(SystemDescriptor system, Timeouts chosen) {
        Map<String, Long> shipped = values(system, system.timing().orElseThrow().usual());
        Map<String, Setting> all = new LinkedHashMap<>();
        values(system, chosen).forEach((name, value) -> {
            Setting.Source source = value.equals(shipped.get(name)) ? Setting.Source.SHIPPED : Setting.Source.TIMEOUTS;
            Setting actual = setting(system, name, value, "", source);
            Setting stated = system.settings().timing().getOrDefault(name, actual);
            all.put(actual.key(), stated.value().equals(actual.value()) ? stated : actual);
        });
        system.settings().listed().forEach(setting -> all.putIfAbsent(setting.key(), setting));
        return List.copyOf(all.values());
    }

    private static TuningReading read(Tuning tuning, List<ProcessKind> processes, String text, List<String> arguments) {
        List<ProcessKind> tuned = tuned(processes);
        List<Source> sources = new ArrayList<>();
        for (ProcessKind kind : tuned.isEmpty() ? processes : tuned) {
            sources.add(new Source("command", Stream.concat(kind.command().stream().map(word -> filled(word, text)),
                    arguments.stream()).collect(Collectors.joining(" "))));
            kind.files().forEach((path, file) -> sources.add(new Source(path, filled(file, text))));
            kind.environment().forEach((name, value) -> sources.add(Source.variable(name, filled(value, text))));
        }
        return TuningReading.ofContainer(tuning, sources);
    }

    /** A variable on a line of its own stands for further lines, and any other for a value. */
    private static String filled(Template template, String timeouts) {
        return template.text().replace(PLACEHOLDER, timeouts).replaceAll("(?m)^[ \\t]*\\$\\{[^}]*}$", "")
                .replaceAll("\\$\\{[^}]*}", "x");
    }

    /**
     * Returns the timeouts for settings such as {@code ttl=60}. Other settings keep the descriptor's values.
     *
     * @throws IllegalArgumentException if the product lacks a setting, or would not use the values
     */
    public Timeouts of(Map<String, Long> terms) {
        Map<String, Long> chosen = new LinkedHashMap<>(values);
        List<String> named = new ArrayList<>();
        terms.forEach((spelling, value) -> {
            String name = tuning.nameOrSwitch(spelling).orElseThrow(() -> new IllegalArgumentException(tuning.title()
                    + " has no timing setting '" + spelling + "'" + Nearest.hint(spelling, names()) + ". "
                    + hint()));
            if (tuning.switches().contains(name) && value > 1) {
                throw new IllegalArgumentException(name + " is a switch. Use " + name + "=1 or " + name + "=0.");
            }
            named.add(name);
            chosen.put(name, value);
        });
        if (tuning.refuses(chosen) || !tuning.effective(chosen).equals(chosen)) {
            Map<String, Long> fixed = tuning.fixed(chosen);
            fixed.keySet().removeIf(name -> !named.contains(name) && fixed.get(name).equals(values.get(name)));
            throw new IllegalArgumentException(String.join(" ", tuning.violations(chosen)) + " A valid setting is "
                    + Terms.text(fixed) + ".");
        }
        return tuning.timeouts(chosen, named);
    }

    /** Tells the user how to write timeouts in the product's terms. */
    public String hint() {
        return "Its settings and their defaults are " + Terms.text(tuning.defaults())
                + tuning.switches().stream().map(name -> "+" + name + "=0").collect(Collectors.joining()) + ".";
    }

    /** The names of the settings and the switches. */
    public List<String> names() {
        return Stream.concat(values.keySet().stream(), tuning.switches().stream()).toList();
    }

    /** @throws IllegalArgumentException if the descriptor's own text would keep the nodes from having these timeouts */
    static void confirm(SystemDescriptor system, Timeouts chosen) {
        Timing timing = system.timing().orElseThrow();
        if (timing.settings().isEmpty() || chosen.equals(timing.usual())) {
            return;
        }
        NodeTiming own = timing.settings().get();
        String why;
        try {
            TuningReading reading = read(own.tuning, system.processes(), timing.fileText(chosen),
                    timing.commandArguments(chosen));
            Map<String, Long> actual = new LinkedHashMap<>(own.tuning.effective(reading.values()));
            Map<String, Long> named = Terms.parse(chosen.terms());
            named.keySet().stream().filter(own.tuning.switches()::contains)
                    .forEach(name -> actual.put(name, reading.others().switches().getOrDefault(name, 0L)));
            Timeouts result = own.tuning.timeouts(actual, named.keySet());
            if (named.isEmpty() ? result.min() == chosen.min() : result.equals(chosen)) {
                return;
            }
            why = "its nodes would have " + Terms.text(actual);
        } catch (BadFile conflict) {
            why = "it sets " + Terms.text(own.tuning.changed(own.values)) + " itself";
        }
        throw new IllegalArgumentException("the descriptor of " + system.name() + " overrides this setting: " + why
                + ". Remove the setting from the descriptor, or use 'default'.");
    }
}
