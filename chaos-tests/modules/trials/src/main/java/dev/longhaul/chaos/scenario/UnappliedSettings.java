package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.runtime.NodeRuntimes;
import dev.longhaul.chaos.schedule.Scenario;
import dev.longhaul.chaos.schedule.ScheduleChoice;
import dev.longhaul.chaos.tuning.Terms;
import dev.longhaul.text.Warnings;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Warns of each chosen setting that a system, a schedule or the backend of a run cannot apply. */
final class UnappliedSettings {
    private UnappliedSettings() {
    }

    static void warn(SettingValues values, List<SystemChoice> systems, List<ScheduleChoice> schedules) {
        for (SystemChoice system : systems) {
            if (system.running().isPresent()) {
                warn(values, Stream.concat(NodeSettings.all(), Stream.of(Settings.PROTECTION)),
                        system.name() + ". It applies only to the built-in Raft node");
            } else if (system.timersOnly()) {
                warn(values, Stream.of(Settings.NODE_ELECTION_TIMER), system.name() + ", which has its own timer");
            }
            if (system.isOwnNode()) {
                warn(values, Stream.of(Settings.SYSCTLS), system.name() + ". It applies only to products");
            }
            if (system.option().isPresent() && values.get(Settings.TIMEOUTS).stream().noneMatch(Terms::is)) {
                warn(values, Stream.of(Settings.TIMEOUTS), "deployments. Set the timeouts in their files");
            }
        }
        for (ScheduleChoice choice : schedules) {
            if (choice instanceof ScheduleChoice.Given file && file.schedule().workload().isPresent()) {
                warn(values, Stream.of(Settings.WORKLOAD, Settings.CLIENT_RATE, Settings.CLIENT_KEYS,
                        Settings.CLIENT_TIMEOUT), "the schedule " + file.schedule().name() + ". Edit its 'workload'");
            }
        }
        if (values.isIn(Mode.SIMULATED) && !values.get(Settings.UNTIL_CONFIDENT)) {
            warn(values, Stream.of(Settings.BUDGET), "a simulation. Use -Dtrials to shorten it");
        }
        if (values.isIn(Mode.EXISTING_CLUSTER) || !NodeRuntimes.canRunImages(values.get(Settings.CLUSTER))) {
            warn(values, Settings.all().stream().filter(setting -> setting.name().startsWith("image.")),
                    "this backend, which starts no containers");
        }
    }

    private static void warn(SettingValues values, Stream<? extends Setting<?>> settings, String where) {
        settings.filter(values::has).map(Setting::name)
                .forEach(name -> Warnings.add("the setting '" + name + "' has no effect on " + where + "."));
    }

    /** {@code -Dfaults} takes only the schedule of a scenario. Warns of each setting that no property replaces. */
    static void warn(SettingValues values, String file, Scenario scenario) {
        Set<String> dropped = new TreeSet<>(scenario.properties().keySet());
        scenario.world().filter(any -> !values.has(Settings.SITES)).ifPresent(any -> dropped.add("regions"));
        scenario.timeouts().ifPresent(any -> dropped.add("timeouts"));
        scenario.protection().ifPresent(any -> dropped.add("protection"));
        scenario.seed().ifPresent(any -> dropped.add("seed"));
        dropped.removeIf(name -> values.has(Settings.named(name).orElseThrow()));
        if (!dropped.isEmpty()) {
            Warnings.add("-Dfaults takes only the schedule of " + file + ". To apply its other settings, use"
                    + " 'longhaul run " + file + "', or pass -D" + String.join(", -D", dropped) + ".");
        }
    }
}
