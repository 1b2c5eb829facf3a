package dev.longhaul.chaos.input;

import dev.longhaul.chaos.cluster.runtime.NodeRuntimes;
import dev.longhaul.chaos.input.schedule.Scenario;
import dev.longhaul.chaos.input.schedule.Schedule;
import dev.longhaul.chaos.input.schedule.ScheduleChoice;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.product.descriptor.NodeTiming;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.Timing;
import dev.longhaul.chaos.product.tuning.OtherSettings;
import dev.longhaul.chaos.product.tuning.PreVote;
import dev.longhaul.chaos.product.tuning.Terms;
import dev.longhaul.chaos.product.tuning.TuningReading;
import dev.longhaul.chaos.workload.Mix;
import dev.longhaul.chaos.workload.Mix.Share;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.text.Warnings;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Compares the user's settings and configuration file with what a run tests. */
public final class Differences {
    private Differences() {
    }

    /** Prints a difference before the plan. The report lists it on its first screen. */
    static void report(String text) {
        Warnings.add(RunEvent.Note.DIFFERENCE + text);
    }

    /** Reports each chosen setting that a system, a schedule or the backend cannot apply. */
    static void report(SettingValues values, List<SystemChoice> systems, List<ScheduleChoice> schedules) {
        for (SystemChoice system : systems) {
            if (!system.isBuiltInRaft()) {
                unapplied(values, Stream.concat(NodeSettings.all(), Stream.of(Settings.PROTECTION)),
                        system.name() + ". It applies only to the built-in Raft node");
            } else if (system.timersOnly()) {
                unapplied(values, Stream.of(Settings.NODE_ELECTION_TIMER), system.name() + ", which has its own timer");
                reportPreVote(values, system);
                system.described().orElseThrow().descriptor().settings().written().stream()
                        .filter(choice -> choice.setting().source() != SystemRecord.Setting.Source.CONFIG)
                        .forEach(choice -> report("The simulation ignores " + choice.setting().key() + "."));
            }
            if (system.isBuiltIn()) {
                unapplied(values, Stream.of(Settings.SYSCTLS), system.name() + ". It applies only to products");
            }
            if (system.option().isPresent() && values.get(Settings.TIMEOUTS).stream().noneMatch(Terms::is)) {
                unapplied(values, Stream.of(Settings.TIMEOUTS), "deployments. Set the timeouts in their files");
            }
        }
        for (ScheduleChoice choice : schedules) {
            if (choice instanceof ScheduleChoice.Given file && file.schedule().workload().isPresent()) {
                unapplied(values, Stream.of(Settings.WORKLOAD, Settings.CLIENT_RATE, Settings.CLIENT_KEYS,
                        Settings.CLIENT_TIMEOUT), "the schedule " + file.schedule().name() + ". Edit its 'workload'");
            }
        }
        if (values.isIn(Mode.SIMULATED) && !values.get(Settings.UNTIL_CONFIDENT)) {
            unapplied(values, Stream.of(Settings.BUDGET), "a simulation. Use -Dtrials to shorten it");
        }
        if (values.isIn(Mode.EXISTING_CLUSTER) || !NodeRuntimes.canRunImages(values.get(Settings.CLUSTER))) {
            unapplied(values, Settings.all().stream().filter(setting -> setting.name().startsWith("image.")),
                    "this backend, which starts no containers");
        }
    }

    private static void reportPreVote(SettingValues values, SystemChoice system) {
        SystemDescriptor product = system.described().orElseThrow().descriptor();
        if (values.get(Settings.PROTECTION).preVote() && product.timing().flatMap(Timing::settings)
                .flatMap(own -> NodeTiming.others(product, own.tuning())).flatMap(OtherSettings::preVote)
                .filter(PreVote::isOff).isPresent()) {
            report("The simulation has pre-vote, but " + product.name() + " " + product.version() + " runs without it,"
                    + " and so has more elections. To simulate that, pass -Dprotection=checkquorum,stickiness.");
        }
    }

    private static void unapplied(SettingValues values, Stream<? extends Setting<?>> settings, String where) {
        settings.filter(values::has).map(Setting::name)
                .forEach(name -> report("The setting '" + name + "' has no effect on " + where + "."));
    }

    /** {@code -Dfaults} takes only the schedule of a scenario. Reports each setting that no property replaces. */
    static void report(SettingValues values, String file, Scenario scenario) {
        Set<String> dropped = new TreeSet<>(scenario.properties().keySet());
        scenario.world().filter(any -> !values.has(Settings.SITES)).ifPresent(any -> dropped.add("regions"));
        scenario.timeouts().ifPresent(any -> dropped.add("timeouts"));
        scenario.protection().ifPresent(any -> dropped.add("protection"));
        scenario.seed().ifPresent(any -> dropped.add("seed"));
        dropped.removeIf(name -> values.has(Settings.named(name).orElseThrow()));
        if (!dropped.isEmpty()) {
            report("-Dfaults takes only the schedule of " + file + ". To apply its other settings, use"
                    + " 'longhaul run " + ConfigurationFile.word(file) + "', or pass -D" + String.join(", -D", dropped)
                    + ".");
        }
    }

    /** Returns a schedule whose history can be checked on all of these systems, and reports a change. */
    static ScheduleChoice checkable(ScheduleChoice choice, List<SystemChoice> systems) {
        if (!(choice instanceof ScheduleChoice.Given given)) {
            return choice;
        }
        Schedule schedule = given.schedule();
        Workload load = schedule.workload().orElse(ClientChoices.USUAL);
        Optional<SystemChoice> system = systems.stream().filter(SystemChoice::reusesVersions).findFirst();
        if (system.isEmpty() || !load.mix().shares().keySet().containsAll(List.of(Share.DELETE, Share.CAS))) {
            return choice;
        }
        report("The schedule " + schedule.name() + " runs 'put' in place of 'cas'. After a 'delete', a version in "
                + system.get().name() + " no longer identifies a value. To test 'cas', remove 'delete'.");
        Map<Share, Double> shares = new EnumMap<>(load.mix().shares());
        shares.merge(Share.PUT, shares.remove(Share.CAS), Double::sum);
        return new ScheduleChoice.Given(new Schedule(schedule.name(), schedule.title(), schedule.length(),
                schedule.steps(), Optional.of(new Workload(new Mix(shares), load.rate(), load.keys(),
                        load.distribution(), load.valueBytes(), load.opTimeout(), load.keyPrefix())),
                schedule.procedure()));
    }

    /** Returns a sentence for each difference from a product's file that can affect availability or safety. */
    public static List<String> of(RunConfig run, TuningReading file) {
        return of(run, file, run.systems());
    }

    static List<String> of(RunConfig run, TuningReading file, List<SystemChoice> systems) {
        Set<String> all = new LinkedHashSet<>();
        systems.forEach(system -> all.addAll(of(file, system, run)));
        file.assumption().ifPresent(all::add);
        all.addAll(file.conflicts());
        all.addAll(file.untested());
        return List.copyOf(all);
    }

    /** Returns a system's other settings; empty if it is not the file's product. */
    public static Optional<OtherSettings> tested(TuningReading file, SystemChoice system) {
        if (file.untimed().isPresent()) {
            return system.described().flatMap(product -> NodeTiming.untimed(product.descriptor(), file.tuning()));
        }
        return system.described().flatMap(product -> NodeTiming.others(product.descriptor(), file.tuning(),
                system.timeouts().stream().findFirst()));
    }

    private static List<String> of(TuningReading file, SystemChoice system, RunConfig run) {
        Optional<OtherSettings> tested = tested(file, system);
        if (tested.isEmpty()) {
            return List.of(system.name() + " takes no setting from your file.");
        }
        List<String> all = new ArrayList<>(system.timersOnly()
                ? file.others().unsimulated()
                : file.others().differences(tested.get(), system.name()));
        all.addAll(ofSize(file, run.worlds().stream().map(system::place).toList()));
        file.others().lockMembers().ifPresent(size -> all.addAll(Quorums.differences(system, run.worlds(), size)));
        return all;
    }

    /** Returns a sentence for each topology that has another number of nodes than the file. */
    public static List<String> ofSize(TuningReading file, List<World> topologies) {
        return file.others().members().stream().flatMap(members -> topologies.stream()
                .filter(topology -> topology.nodes().size() != members)
                .map(topology -> "The cluster size is " + members + " in your file, but " + topology.nodes().size()
                        + " in " + topology.name() + ". To change it, list one site for each node in --sites."))
                .toList();
    }
}
