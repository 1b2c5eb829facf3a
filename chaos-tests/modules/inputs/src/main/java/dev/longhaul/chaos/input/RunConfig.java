package dev.longhaul.chaos.input;

import dev.longhaul.chaos.cluster.NodeTuning;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.input.schedule.Action;
import dev.longhaul.chaos.input.schedule.ScheduleChoice;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.cluster.InstalledSystem;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.text.Warnings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;

/**
 * The validated configuration of a run, which {@link RunProperties} builds. Read a setting with {@link #get} or
 * {@link #find}. The other components combine several settings, so a new setting needs no component.
 *
 * @param worlds the topologies, in the order given
 * @param systems the systems under test with their timeouts, in the order given
 * @param tuning the optional settings of the built-in node
 * @param faults the kinds of fault trials that may run
 * @param schedules the fault schedules, which run whichever suites are chosen
 * @param rounds how often each schedule runs in each configuration, or {@link Rounds#ENDLESS}
 * @param workload what clients do in fault trials, unless a schedule has its own workload
 * @param objectives the limits that the user set, by name
 * @param settings the effective settings as text, for {@code run.json}
 * @param command the command line that repeats the run
 * @param withLinks reads the same properties again, as if the user had also given {@code -Dlinks}
 */
public record RunConfig(SettingValues values, List<World> worlds, List<SystemChoice> systems, NodeTuning tuning,
        ImageNames images, Set<TrialKind> faults, List<ScheduleChoice> schedules, int rounds, Workload workload,
        Map<String, Long> objectives, Map<String, String> settings, String command,
        Function<LinkServer, RunConfig> withLinks) {
    /** The {@link #budget()} of a run without a time limit. */
    public static final long NO_BUDGET = Long.MAX_VALUE;

    /** The value of a setting that has a default. */
    public <T> T get(Setting<T> setting) {
        return values.get(setting);
    }

    /** The value of a setting, or empty if the user gave none and there is no default. */
    public <T> Optional<T> find(Setting<T> setting) {
        return values.find(setting);
    }

    /** The operator steps that the run executes, with those of the procedures that they call. */
    public List<Action> operatorSteps() {
        return Maintenance.steps(systems, worlds, schedules);
    }

    /** Prints a warning about a doubtful input, and keeps it for the report. */
    public void warn(String text) {
        Warnings.add(text);
        values.warnings.add(text);
    }

    /** Keeps a warning for the report only, because the console has shown it in another form. */
    public void note(String text) {
        values.warnings.add(text);
    }

    /** Records that a system's timeouts are those of the user's own cluster. */
    public void markCurrent(String system, Timeouts timeouts) {
        values.current.put(system, timeouts);
    }

    /** Records the timing settings that {@code advise} would change in a system. */
    public void advise(String system, Map<String, String> settings) {
        values.advised.put(system, settings);
    }

    public boolean isCurrent(Cell cell) {
        return cell.timeouts().equals(values.current.get(cell.system()));
    }

    /** Takes over the warnings and the current timeouts of the configuration that this one replaces. */
    public void inherit(RunConfig replaced) {
        values.warnings.addAll(replaced.values.warnings);
        values.current.putAll(replaced.values.current);
        values.advised.putAll(replaced.values.advised);
    }

    /** The warnings about this run's inputs. */
    public List<String> warnings() {
        return List.copyOf(values.warnings);
    }

    public long seed() {
        return get(Settings.SEED);
    }

    /** The time limit for all trials in nanoseconds, or {@link #NO_BUDGET}. */
    public long budget() {
        return find(Settings.BUDGET).orElse(NO_BUDGET);
    }

    /** The number of trials of each leader failure, if the user chose it. */
    public OptionalInt trials() {
        return find(Settings.TRIALS).stream().mapToInt(Long::intValue).findFirst();
    }

    public Set<Suite> suites() {
        return get(Settings.SUITES);
    }

    public String backend() {
        return get(Settings.CLUSTER);
    }

    /** The protections as result files spell them. */
    public String protection() {
        return get(Settings.PROTECTION).text();
    }

    public Optional<InstalledSystem> installation() {
        return find(Settings.INSTALLATION);
    }

    /** The timeouts of the first system. */
    public List<Timeouts> timeouts() {
        return systems.get(0).timeouts();
    }

    /** The systems other than the built-in node. */
    public List<DescribedSystem> others() {
        return systems.stream().flatMap(system -> system.running().stream()).toList();
    }

    /**
     * Returns this configuration, for a caller that judges products. Their timers alone are no evidence for that.
     *
     * @throws BadChoice if the built-in node would run in place of a product
     */
    public RunConfig withRealProducts() {
        systems.stream().filter(SystemChoice::timersOnly).findFirst().ifPresent(product -> {
            throw new BadChoice(Settings.CLUSTER.name(), backend(), product.described().orElseThrow().name()
                    + " needs containers. Use -Dcluster=containers. To simulate only its election timers, use"
                    + " 'longhaul run'" + (values.has(Settings.STUDY) ? " with -Dsystems, and without a study." : "."));
        });
        return this;
    }

    /** The first setting or system that the simulation lacks; empty if the whole run can be simulated. */
    public Optional<String> notSimulated() {
        return NodeSettings.all().filter(setting -> !setting.isUsedIn(Mode.SIMULATED) && find(setting).isPresent())
                .map(setting -> "-D" + setting.name()).findFirst()
                .or(() -> find(Settings.FILL).map(fills -> "-D" + Settings.FILL.name()))
                .or(() -> systems.stream().filter(system -> !system.isSimulated()).map(SystemChoice::name).findFirst());
    }
}
