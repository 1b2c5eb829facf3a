package dev.longhaul.chaos.input;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.NodeParameter;
import dev.longhaul.chaos.cluster.NodeTuning;
import dev.longhaul.chaos.cluster.network.Capability;
import dev.longhaul.chaos.cluster.runtime.NodeRuntimes;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.input.schedule.Scenario;
import dev.longhaul.chaos.input.schedule.ScheduleChoice;
import dev.longhaul.chaos.input.schedule.ScheduleReader;
import dev.longhaul.chaos.product.cluster.InstalledSystem;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.text.Warnings;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Builds one {@link RunConfig}. The reader decides which {@link Mode modes} apply, and derives the values that depend
 * on several settings. A setting that stands on its own needs no code here.
 */
final class RunConfigReader {
    private final SettingValues values;
    private final Function<LinkServer, RunConfig> withLinks;
    private String commandWithoutSeed;
    private List<World> worlds;
    private List<SystemChoice> systems;
    private NodeTuning tuning = NodeTuning.NONE;
    private Set<TrialKind> faults = Set.of();
    private List<ScheduleChoice> schedules = List.of();
    private ImageNames images = ImageNames.DEFAULTS;
    private Map<String, Scenario.Given> fromFile = Map.of();

    RunConfigReader(SettingValues values, String commandWithoutSeed, Function<LinkServer, RunConfig> withLinks) {
        this.values = values;
        this.withLinks = withLinks;
        this.commandWithoutSeed = commandWithoutSeed;
    }

    /** Reads a run that compares products. A study supplies the values that the user did not give. */
    RunConfig decision(long freshSeed) {
        Optional<Study> study = values.find(Settings.STUDY).map(Study::read);
        if (study.isPresent() && !values.has(Settings.INSTALLATION)) {
            study.get().fill(values);
        }
        RunConfig run = suites(Mode.DECISION, freshSeed).withRealProducts();
        study.ifPresent(file -> file.candidates().forEach(candidate -> candidate.compare(run)));
        return run;
    }

    /** Reads a run that measures the chosen suites. */
    RunConfig suites(Mode command, long freshSeed) {
        if (values.has(Settings.INSTALLATION)) {
            values.enter(Mode.EXISTING_CLUSTER);
        }
        if (values.get(Settings.UNTIL_CONFIDENT)) {
            values.defaultTo(Settings.BUDGET, "2h");
        }
        Maintenance.imply(values);
        ApplicationChoices.imply(values);
        FaultChoices.imply(values);
        values.enter(command);
        if (command == Mode.DECISION && values.has(Settings.OPTIONS)) {
            values.enter(Mode.DEPLOYMENTS);
        }
        if (values.has(Settings.PARTITIONS) && !values.get(Settings.SUITES).contains(Suite.RECOVERY)) {
            values.set(Settings.SUITES, values.text(Settings.SUITES) + "," + Suite.RECOVERY.text());
        }
        DisturbanceChoices.implySuite(values);
        values.find(Settings.INSTALLATION).ifPresentOrElse(this::readExistingCluster, this::readNewCluster);
        EarlierSettings.takeClientDefaults(values, systems);
        return config(defaultSeed(freshSeed), rounds());
    }

    private void readExistingCluster(InstalledSystem cluster) {
        FillChoices.imply(values);
        if (values.get(Settings.SUITES).contains(Suite.REGION_LOSS)) {
            throw values.error(Settings.SUITES, "on an existing cluster, Longhaul can only fail the leader's region."
                    + " Use -Dfaults=region instead of the RegionLoss suite.");
        }
        Timeouts timeouts = cluster.described().usual().orElseThrow(() -> values.error(Settings.INSTALLATION,
                "the descriptor named by 'like' has no 'timeouts' key. Add one, so that Longhaul knows how long to"
                        + " wait for a leader."));
        worlds = List.of(cluster.installation().world());
        systems = List.of(new SystemChoice(Optional.of(cluster.described()), List.of(timeouts)));
        faults = FaultChoices.kinds(values, cluster);
        values.enter(Mode.WITH_PRODUCTS);
        values.override(Settings.CLUSTER, Optional.of("installation"));
    }

    private void readNewCluster() {
        List<SystemChoice> chosenSystems = SystemChoices.of(values);
        ownTopology(chosenSystems).ifPresent(topology -> {
            values.enter(Mode.COMPOSE);
            values.defaultTo(Settings.REGIONS, topology);
        });
        FillChoices.imply(values);
        Set<Suite> suites = EnumSet.copyOf(values.get(Settings.SUITES));
        if (suites.equals(Set.of(Suite.SAFETY))) {
            values.defaultTo(Settings.FAULTS, "each");
        }
        EarlierSettings earlier = new EarlierSettings(values, chosenSystems);
        earlier.takeLinks().ifPresent(links -> commandWithoutSeed += " -Dlinks=" + links);
        worlds = TopologyChoices.of(values);
        Optional<Integer> dcsHosts = values.file.flatMap(file -> file.reading().others().lockMembers());
        if (dcsHosts.isPresent()) {
            worlds = worlds.stream().map(world -> Quorums.withHosts(world, chosenSystems, dcsHosts.get())).toList();
        }
        useSystems(chosenSystems);
        if (systems.stream().anyMatch(SystemChoice::isBuiltIn)) {
            earlier.takeNodeImage();
        }
        if (systems.stream().noneMatch(SystemChoice::isBuiltInRaft)) {
            values.refuse(Settings.PROTECTION, Settings.BUILT_IN_ONLY);
        }
        FaultChoices chosen = new FaultChoices(values, worlds, systems);
        schedules = new ArrayList<>(chosen.schedules());
        Maintenance.schedule(values).ifPresent(schedules::add);
        faults = chosen.kinds();
        boolean named = suites.contains(Suite.REGION_LOSS);
        // A leaderless system has no leader's region to lose, so all systems also lose each region in turn.
        if (named || faults.contains(TrialKind.REGION_LOSS)
                && systems.stream()
                        .anyMatch(system -> system.traits().leaderless() && !system.traits().faultsServices())) {
            suites.add(Suite.REGION_LOSS);
            schedules.add(new ScheduleChoice.EachRegion(named));
        }
        if (DirectLinks.chosen(values)) {
            DirectLinks.check(worlds, faults, schedules, suites);
        }
        readNetworkAndNodes();
        if (!schedules.isEmpty()) {
            suites.add(Suite.SAFETY);
        }
        values.set(Settings.SUITES, suites.stream().map(Suite::text).collect(Collectors.joining(",")));
    }

    /** The default topology of a run whose systems all place their own nodes; empty for other runs. */
    private static Optional<String> ownTopology(List<SystemChoice> chosen) {
        return chosen.stream().allMatch(system -> system.packaging().placesNodes())
                ? chosen.get(0).packaging().defaultTopology()
                : Optional.empty();
    }

    /** Reads a run that repeats fault schedules for a set time. */
    RunConfig chaos(long freshSeed) {
        values.enter(Mode.CHAOS);
        if (!testsOnlyBuiltInNode()) {
            throw values.error(Settings.SYSTEMS, "chaos mode uses faults that only the built-in node supports. Use"
                    + " 'longhaul run' or -Pcross-region, and select faults with -Dfaults.");
        }
        worlds = TopologyChoices.of(values);
        useSystems(List.of(SystemChoice.builtInRaft(SystemChoices.of(values).get(0).timeouts())));
        useOnlySchedules(new FaultChoices(values, worlds, systems).schedulesOnly());
        values.override(Settings.BUDGET, values.find(Settings.FOR));
        return config(freshSeed, Rounds.ENDLESS);
    }

    /** Reads a run of the schedule in a scenario file. An error in a value from the file names its place there. */
    RunConfig scenario(Path file, long freshSeed) {
        values.enter(Mode.SCENARIO);
        boolean hasTopology = values.has(Settings.REGIONS) || values.has(Settings.SITES);
        worlds = hasTopology ? TopologyChoices.of(values) : List.of();
        Scenario header = ScheduleReader.withoutSteps(file, Settings.IN_FILES);
        fromFile = takeValues(header);
        try {
            List<SystemChoice> chosen = SystemChoices.of(values);
            if (!hasTopology) {
                values.ignore(Settings.REGIONS);
                worlds = header.world().or(() -> ownTopology(chosen).map(World::load)).stream().toList();
            }
            Scenario scenario = ScheduleReader.read(file, backend(), SystemChoice.placement(chosen, worlds),
                    Settings.IN_FILES);
            if (worlds.isEmpty()) {
                throw missing(file, "the scenario has no topology. Add a 'topology' key or pass -Dregions.");
            }
            useSystems(chosen);
            if (!values.has(Settings.TIMEOUTS) && !systems.stream().allMatch(SystemChoice::hasDescriptor)) {
                throw missing(file, "the scenario has no election timeouts. Add a key such as"
                        + " 'timeouts: 150-300/50' or pass -Dtimeouts.");
            }
            useOnlySchedules(List.of(new ScheduleChoice.Given(scenario.schedule())));
            return config(scenario.seed().orElse(defaultSeed(freshSeed)), rounds());
        } catch (BadChoice wrong) {
            Scenario.Given source = fromFile.get(wrong.property());
            throw source == null ? wrong : source.refusal().apply(wrong.cure());
        }
    }

    /** Takes the file's value for each setting that the user did not give. Returns the properties that it took. */
    private Map<String, Scenario.Given> takeValues(Scenario scenario) {
        // The file's timeouts are meant for the file's system, and not for one that the user puts in its place.
        if (testsOnlyBuiltInNode() && !values.has(Settings.TIMEOUTS)) {
            scenario.timeouts().ifPresent(timeouts -> values.set(Settings.TIMEOUTS, timeouts.label()));
        }
        scenario.protection().filter(any -> !values.has(Settings.PROTECTION))
                .ifPresent(protection -> values.set(Settings.PROTECTION, protection));
        Map<String, Scenario.Given> taken = new HashMap<>(scenario.properties());
        taken.keySet().removeIf(name -> values.has(Settings.named(name).orElseThrow()));
        if (!testsOnlyBuiltInNode() && !values.has(Settings.TIMEOUTS)
                && (taken.remove(Settings.TIMEOUTS.name()) != null || scenario.timeouts().isPresent())) {
            Differences.report("The scenario's key 'timeouts' has no effect with -Dsystems. Pass -Dtimeouts too.");
        }
        taken.forEach((name, source) -> values.set(Settings.named(name).orElseThrow(), source.value()));
        return taken;
    }

    private static ProfileException missing(Path file, String message) {
        return new ProfileException(file.toString(), new Yaml.Place(1, 1), message);
    }

    private boolean testsOnlyBuiltInNode() {
        return values.get(Settings.SYSTEMS).equals(List.of(Cell.OWN));
    }

    /** Takes the systems, enters the modes that they imply, and makes sure that the backend can run them. */
    private void useSystems(List<SystemChoice> chosen) {
        systems = chosen;
        for (SystemChoice system : systems) {
            List<String> privileges = system.packaging().privileges();
            if (!privileges.isEmpty() && !values.get(Settings.PRIVILEGED)) {
                throw new BadChoice(Settings.SYSTEMS.name(), system.name(), "these services could take control of the"
                        + " engine's host: " + String.join(", ", privileges) + ". Pass -Dprivileged if you trust them."
                        + " In a Compose project, you can also list them under 'without'.");
            }
            if (backend().equals(Backend.SIMULATED) && system.isBuiltIn() && !system.isSimulated()) {
                throw new BadChoice(Settings.CLUSTER.name(), backend(),
                        system.name() + " cannot be simulated. Use -Dcluster=processes.");
            }
            if (system.needsContainers() && !NodeRuntimes.canRunImages(backend())) {
                throw new BadChoice(Settings.CLUSTER.name(), backend(),
                        system.name() + " needs containers. Use -Dcluster=containers.");
            }
            if (system.needsContainers() && backend().equals(Backend.AUTO)) {
                values.set(Settings.CLUSTER, Backend.CONTAINERS);
            }
        }
        if (systems.stream().anyMatch(SystemChoice::hasDescriptor)) {
            values.enter(Mode.WITH_PRODUCTS);
        }
        if (systems.stream().allMatch(SystemChoice::hasDescriptor)) {
            values.enter(Mode.ONLY_PRODUCTS);
        }
        if (backend().equals(Backend.SIMULATED)) {
            values.enter(Mode.SIMULATED);
        }
    }

    private void useOnlySchedules(List<ScheduleChoice> chosen) {
        schedules = chosen;
        values.set(Settings.SUITES, Suite.SAFETY.text());
        readNetworkAndNodes();
    }

    private void readNetworkAndNodes() {
        Optional<String> needsPackets = worlds.stream().map(Capability::refusalWithoutPackets).flatMap(Optional::stream)
                .findFirst();
        if (needsPackets.isPresent() && !NodeRuntimes.canRunImages(backend())) {
            throw values.error(Settings.REGIONS, needsPackets.get());
        }
        images = ProxyChoice.of(values, backend(), systems, worlds, schedules);
        boolean runsAnywhere = images.mayFallBack() && !values.has(Settings.FILL)
                && systems.stream().noneMatch(SystemChoice::needsContainers);
        if (images.choosesPackets() && !runsAnywhere) {
            // 'auto' would fall back to local processes, and with them to a proxy.
            values.set(Settings.CLUSTER, Backend.CONTAINERS);
        }
        tuning = NodeSettings.tuning(values, worlds, systems);
        // The simulations after a real run support only one node setting, the election timer.
        boolean supported = needsPackets.isEmpty() && !values.has(Settings.FILL)
                && tuning.parameters().stream().allMatch(NodeParameter.Timer.class::isInstance);
        if (values.get(Settings.TWIN) > 0 && (backend().equals(Backend.SIMULATED) || !supported)) {
            if (values.has(Settings.TWIN)) {
                Differences.report("-Dsimulation has no effect on a simulated run, or with -Dfill, node settings or"
                        + " packet effects.");
            }
            values.set(Settings.TWIN, "off");
        }
    }

    private String backend() {
        return values.get(Settings.CLUSTER);
    }

    private long defaultSeed(long freshSeed) {
        return values.has(Settings.SHARD) ? TrialOptions.SHARD_SEED : freshSeed;
    }

    private int rounds() {
        return values.find(Settings.TRIALS).orElse(1L).intValue();
    }

    private void checkRemedy() {
        Optional<Scenario.Given> inFile = Optional.ofNullable(fromFile.get(Maintenance.REMEDY.name()));
        Maintenance.unknownRemedy(values, systems).ifPresent(why -> {
            if (inFile.isEmpty()) {
                throw values.error(Maintenance.REMEDY, why);
            }
            boolean replaced = values.has(Settings.SYSTEMS) && !fromFile.containsKey(Settings.SYSTEMS.name());
            if (!replaced) {
                throw inFile.get().refusal().apply(why);
            }
            // The user's own choice of systems leaves nothing to compare.
            Differences.report("The scenario's key 'remedy' has no effect with these systems.");
        });
    }

    private RunConfig config(long defaultSeed, int rounds) {
        values.defaultTo(Settings.SEED, Long.toString(defaultSeed));
        values.validate();
        Differences.report(values, systems, schedules);
        if (!values.isIn(Mode.EXISTING_CLUSTER)) {
            ProcessChoices.checkTopologies(systems, worlds);
            Quorums.warnings(systems, worlds).forEach(Warnings::add);
        }
        schedules = schedules.stream().map(choice -> Differences.checkable(choice, systems)).toList();
        systems = ApplicationChoices.apply(values, Maintenance.apply(values, systems));
        Maintenance.check(values, systems, worlds, schedules);
        checkRemedy();
        return new RunConfig(values, worlds, systems, tuning, images, faults, schedules, rounds,
                ClientChoices.of(values, systems, worlds), ObjectiveSettings.chosen(values), values.effective(),
                commandWithoutSeed + " -Dseed=" + values.get(Settings.SEED), withLinks);
    }
}
