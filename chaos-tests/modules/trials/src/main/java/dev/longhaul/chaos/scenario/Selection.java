package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.cluster.NodeFlags;
import dev.longhaul.chaos.cluster.NodeParameter;
import dev.longhaul.chaos.cluster.NodeTuning;
import dev.longhaul.chaos.cluster.Protections;
import dev.longhaul.chaos.engine.ImageNames;
import dev.longhaul.chaos.schedule.ScheduleChoice;
import dev.longhaul.chaos.system.DescribedSystem;
import dev.longhaul.chaos.system.InstalledSystem;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.World;
import dev.longhaul.results.decision.Documented;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * What a person chose to run.
 *
 * @param worlds in the order given
 * @param systems what stands in the nodes' place, each with its settings, in the order given
 * @param protection "all", "none" or a list of prevote, checkquorum, stickiness
 * @param nodeFlags further flags of Longhaul's own nodes
 * @param backend "auto", "containers", "processes" or "simulated"
 * @param images what containers are made of
 * @param trials how many kills and how many cut-offs per cell; empty: the default
 * @param faults kinds of trials with a fault that may run
 * @param schedules of the trials with faults of a schedule, which run whatever the suites
 * @param rounds how often each schedule is played in each cell; {@link Rounds#ENDLESS}: until the budget is spent
 * @param suites what is to be answered
 * @param seed of every random stream of the run
 * @param budget nanoseconds that the trials of the run may take; numbers of trials are cut to fit; {@link #NO_BUDGET}: all run
 * @param underLoad whether clients work while the leader is lost
 * @param workload what they do then, and under schedules that do not say it
 * @param twin nanoseconds of quiet operation that the simulated twin of each cell goes through; 0: there is none
 * @param objectives name to limit in nanoseconds
 * @param documented what the decision page is to show beside what is measured
 * @param added directory of an earlier run whose trials this one is to have as well
 * @param installation the system that already runs, where the run starts none
 * @param command the line that repeats the run
 * @deprecated use {@link RunConfig}. This record is a view of it, and gains no more components.
 */
@Deprecated
public record Selection(List<World> worlds, List<SystemChoice> systems, String protection,
        List<String> nodeFlags, String backend,
        ImageNames images, OptionalInt trials,
        Set<TrialKind> faults, List<ScheduleChoice> schedules, int rounds, Set<Suite> suites, long seed, long budget,
        boolean underLoad, Workload workload, long twin,
        Map<String, Long> objectives, List<Documented> documented,
        Optional<Path> added, Optional<InstalledSystem> installation, String command) {
    /** A {@link #budget()} that cuts nothing. */
    public static final long NO_BUDGET = RunConfig.NO_BUDGET;

    /** @deprecated {@link Properties} reads it from what a person chose; this is of Longhaul's own node alone */
    @Deprecated
    public Selection(List<World> worlds, List<Timeouts> timeouts, String protection, String backend, ImageNames images,
            OptionalInt trials, Set<TrialKind> faults, List<ScheduleChoice> schedules, int rounds, Set<Suite> suites,
            long seed, long budget, boolean underLoad, Workload.Kind workload, long twin, Map<String, Long> objectives,
            String command) {
        this(worlds, List.of(SystemChoice.own(timeouts)), protection, List.of(), backend, images, trials, faults,
                schedules, rounds, suites, seed, budget, underLoad, ClientChoices.usual(workload), twin, objectives,
                List.of(), Optional.empty(), Optional.empty(), command);
    }

    /** @deprecated ask for the {@link #timeouts()}; this is the one in the middle */
    @Deprecated
    public Timeouts middle() {
        return systems.get(0).middle();
    }

    /** The settings of its first system, in the order given. */
    public List<Timeouts> timeouts() {
        return systems.get(0).timeouts();
    }

    /** The systems other than Longhaul's own node. */
    public List<DescribedSystem> others() {
        return config().others();
    }

    /** Whether any chosen suite uses trials of this kind, and it was not left out by the choice of faults. */
    public boolean wants(TrialKind kind) {
        return TrialTypes.of(kind).isSelected(config());
    }

    /** Returns the released view of a configuration. */
    @API(status = API.Status.INTERNAL)
    public static Selection of(RunConfig config) {
        return new Selection(config.worlds(), config.systems(), config.protection(), config.tuning().arguments(),
                config.backend(), config.images(), config.trials(), config.faults(), config.schedules(),
                config.rounds(), config.suites(), config.seed(), config.budget(), config.get(Settings.LOAD),
                config.workload(),
                config.get(Settings.TWIN), config.objectives(), config.find(Settings.DOCUMENTED).orElse(List.of()),
                config.find(Settings.ADD), config.installation(), config.command());
    }

    /** Returns the configuration of this view. A setting that has no component here is read from the command. */
    @API(status = API.Status.INTERNAL)
    public RunConfig config() {
        SettingValues values = new SettingValues(Stream.of(command.split(" -D")).skip(1).map(pair -> pair.split("=", 2))
                .filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (a, b) -> b)));
        NodeTuning tuning = NodeFlags.parse(nodeFlags);
        values.override(Settings.NODE_READS, tuning.find(NodeParameter.Reads.class));
        values.override(Settings.NODE_SEGMENT_BYTES, tuning.find(NodeParameter.SegmentBytes.class));
        values.override(Settings.PROTECTION, Optional.of(Protections.parse(protection)));
        values.override(Settings.CLUSTER, Optional.of(backend));
        values.override(Settings.TRIALS, trials.stream().asLongStream().boxed().findFirst());
        values.override(Settings.SUITES, Optional.of(suites));
        values.override(Settings.SEED, Optional.of(seed));
        values.override(Settings.BUDGET, Optional.of(budget));
        values.override(Settings.LOAD, Optional.of(underLoad));
        values.override(Settings.TWIN, Optional.of(twin));
        values.override(Settings.DOCUMENTED, Optional.of(documented).filter(rows -> !rows.isEmpty()));
        values.override(Settings.ADD, added);
        values.override(Settings.INSTALLATION, installation);
        return new RunConfig(values, worlds, systems, tuning, images, faults, schedules, rounds, workload,
                objectives, Map.of(), command, links -> config());
    }
}
