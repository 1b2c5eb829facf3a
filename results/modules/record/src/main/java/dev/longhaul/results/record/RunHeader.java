package dev.longhaul.results.record;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.longhaul.results.record.cure.CureRecord;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * {@code run.json}: what was to be run, on what, and how it ended. Written at the start and again at the end.
 *
 * @param format version of the run directory, {@link #FORMAT} of what is written
 * @param id name of the directory
 * @param startedAt wall-clock time of the origin, ISO-8601 with zone
 * @param command the line that repeats the run
 * @param seed of all streams
 * @param backend the name of the backend; its meaning is in {@code backendDescription}
 * @param backendReason why it is this one
 * @param backendFacts what that was, name to value, for example engine -> "Docker 20.10.24"; sorted by name
 * @param worlds the worlds of the run as they were resolved
 * @param systems what stood in the nodes' place; none in directories of format 5, which know Longhaul's own node alone
 * @param cells planned cells in order, with the planned number of each kind of trial
 * @param objectives name to limit, for example timeToLeader -> 2 s in ns
 * @param machine facts: os, cores, memory, java, kernel
 * @param versions of Longhaul and of what it drives
 * @param status running, complete, interrupted, failed
 * @param exitCode 0 as wanted, 1 unsafe, 2 unknown, 3 objective missed, 4 the harness failed; -1 while running
 * @param wall nanoseconds from origin to the end; 0 while running
 * @param insideTrials share of the wall time that was inside a trial of at least one cluster, 0 to 1
 * @param earlierRuns whose trials it has beside its own, the first one first
 * @param harnessFailures in the order in which they occurred
 * @param backendDescription what the backend says about itself
 * @param settings the effective value of each property, by its released name; empty in older runs
 * @param inputs by input file, the digest of each of its parts; empty in older runs
 * @param origins the runs behind a comparison; empty unless they differ in their systems
 */
public record RunHeader(int format, String id, String startedAt, String command, long seed, String backend,
        String backendReason, Map<String, String> backendFacts,
        List<WorldRecord> worlds, List<SystemRecord> systems, List<PlannedCell> cells, Map<String, Long> objectives,
        Map<String, String> machine,
        Map<String, String> versions, String status, int exitCode, long wall, double insideTrials,
        List<EarlierRun> earlierRuns,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<HarnessFailure> harnessFailures,
        BackendDescription backendDescription,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> settings,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Map<String, String>> inputs,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Origin> origins) {
    /** The format that is written. */
    public static final int FORMAT = 6;
    /** The key in {@link #machine} that describes the load of other programs, if the run started on a busy host. */
    public static final String BUSY_AT_START = "busy_at_start";
    /** Starts the keys of {@link #versions()} that give the whole ID of an image. The image's name follows. */
    public static final String IMAGE_PREFIX = "image ";
    /** Starts the keys of {@link #versions()} that give the registry digests of an image. The image's name follows. */
    public static final String DIGEST_PREFIX = "digest ";
    /** The oldest format that is read. */
    static final int OLDEST = 5;

    public RunHeader {
        backendFacts = Collections.unmodifiableSortedMap(new TreeMap<>(backendFacts));
        settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
        inputs = Collections.unmodifiableSortedMap(new TreeMap<>(inputs));
        systems = List.copyOf(systems);
        earlierRuns = List.copyOf(earlierRuns);
        harnessFailures = List.copyOf(harnessFailures);
    }

    /** Creates a header whose systems were all measured by the same runs. */
    public RunHeader(int format, String id, String startedAt, String command, long seed, String backend,
            String backendReason, Map<String, String> backendFacts, List<WorldRecord> worlds,
            List<SystemRecord> systems, List<PlannedCell> cells, Map<String, Long> objectives,
            Map<String, String> machine, Map<String, String> versions, String status, int exitCode, long wall,
            double insideTrials, List<EarlierRun> earlierRuns, List<HarnessFailure> harnessFailures,
            BackendDescription backendDescription, Map<String, String> settings,
            Map<String, Map<String, String>> inputs) {
        this(format, id, startedAt, command, seed, backend, backendReason, backendFacts, worlds, systems, cells,
                objectives, machine, versions, status, exitCode, wall, insideTrials, earlierRuns, harnessFailures,
                backendDescription, settings, inputs, List.of());
    }

    /** Creates a header without digests of its inputs. */
    public RunHeader(int format, String id, String startedAt, String command, long seed, String backend,
            String backendReason, Map<String, String> backendFacts, List<WorldRecord> worlds,
            List<SystemRecord> systems, List<PlannedCell> cells, Map<String, Long> objectives,
            Map<String, String> machine, Map<String, String> versions, String status, int exitCode, long wall,
            double insideTrials, List<EarlierRun> earlierRuns, List<HarnessFailure> harnessFailures,
            BackendDescription backendDescription, Map<String, String> settings) {
        this(format, id, startedAt, command, seed, backend, backendReason, backendFacts, worlds, systems, cells,
                objectives, machine, versions, status, exitCode, wall, insideTrials, earlierRuns, harnessFailures,
                backendDescription, settings, Map.of());
    }

    /** Of a run without failures of the harness. */
    public RunHeader(int format, String id, String startedAt, String command, long seed, String backend,
            String backendReason, Map<String, String> backendFacts, List<WorldRecord> worlds,
            List<SystemRecord> systems, List<PlannedCell> cells, Map<String, Long> objectives,
            Map<String, String> machine, Map<String, String> versions, String status, int exitCode, long wall,
            double insideTrials, List<EarlierRun> earlierRuns) {
        this(format, id, startedAt, command, seed, backend, backendReason, backendFacts, worlds, systems, cells,
                objectives, machine, versions, status, exitCode, wall, insideTrials, earlierRuns, List.of(),
                BackendDescription.implied(backend, backendFacts), Map.of());
    }

    /** Of a run that has no trials but its own. */
    public RunHeader(int format, String id, String startedAt, String command, long seed, String backend,
            String backendReason, Map<String, String> backendFacts, List<WorldRecord> worlds,
            List<SystemRecord> systems, List<PlannedCell> cells, Map<String, Long> objectives,
            Map<String, String> machine, Map<String, String> versions, String status, int exitCode, long wall,
            double insideTrials) {
        this(format, id, startedAt, command, seed, backend, backendReason, backendFacts, worlds, systems, cells,
                objectives, machine, versions, status, exitCode, wall, insideTrials, List.of());
    }

    /** Returns this header with another plan. */
    public RunHeader withCells(List<PlannedCell> others) {
        return new RunHeader(format, id, startedAt, command, seed, backend, backendReason, backendFacts, worlds,
                systems, others, objectives, machine, versions, status, exitCode, wall, insideTrials, earlierRuns,
                harnessFailures, backendDescription, settings, inputs, origins);
    }

    /** Returns this header with some objectives added or replaced. */
    public RunHeader withObjectives(Map<String, Long> changed) {
        Map<String, Long> all = new TreeMap<>(objectives);
        all.putAll(changed);
        return new RunHeader(format, id, startedAt, command, seed, backend, backendReason, backendFacts, worlds,
                systems, cells, all, machine, versions, status, exitCode, wall, insideTrials, earlierRuns,
                harnessFailures, backendDescription, settings, inputs, origins);
    }

    public RunHeader withWorlds(List<WorldRecord> others) {
        return new RunHeader(format, id, startedAt, command, seed, backend, backendReason, backendFacts, others,
                systems, cells, objectives, machine, versions, status, exitCode, wall, insideTrials, earlierRuns,
                harnessFailures, backendDescription, settings, inputs, origins);
    }

    /** Returns this header with other systems, and the digests of their inputs. */
    public RunHeader withSystems(List<SystemRecord> others, Map<String, Map<String, String>> digests) {
        return new RunHeader(format, id, startedAt, command, seed, backend, backendReason, backendFacts, worlds,
                others, cells, objectives, machine, versions, status, exitCode, wall, insideTrials, earlierRuns,
                harnessFailures, backendDescription, settings, digests, origins);
    }

    public RunHeader withHarnessFailures(List<HarnessFailure> others) {
        return new RunHeader(format, id, startedAt, command, seed, backend, backendReason, backendFacts, worlds,
                systems, cells, objectives, machine, versions, status, exitCode, wall, insideTrials, earlierRuns,
                others, backendDescription, settings, inputs, origins);
    }

    /** What stood in the place of a cell's nodes, where the run says more of it than the name. */
    public Optional<SystemRecord> system(Cell cell) {
        return systems.stream().filter(one -> one.name().equals(cell.system())).findFirst();
    }

    /** Returns what a report can propose to change in a configuration's system. */
    public CureRecord cures(Cell cell) {
        return system(cell).flatMap(SystemRecord::cures).orElse(CureRecord.NONE);
    }

    /** Returns a configuration's chosen and non-default settings; none in older runs. */
    public List<SystemRecord.Setting> settings(Cell cell) {
        return system(cell).map(system -> system.productSettings().get(cell.timeouts().label())).orElse(List.of());
    }

    /** Returns the header with the backend, host and settings of the run that measured a configuration. */
    public RunHeader of(Cell cell) {
        return origins.isEmpty() ? this : Origin.latest(this, List.of(cell.system())).orElse(this);
    }

    /** Returns whether a configuration is a cluster that Longhaul did not start. */
    public boolean existingCluster(Cell cell) {
        return of(cell).backendDescription.existingCluster();
    }

    /** Returns whether a configuration is an existing cluster that stands beside the systems of another network. */
    public boolean onAnotherNetwork(Cell cell) {
        return !origins.isEmpty() && existingCluster(cell)
                && !(backendDescription.existingCluster() && cell.world().equals(worlds.get(0).name()));
    }

    /** Returns the names of the topologies in which systems are compared. */
    public List<String> topologies() {
        List<String> others = cells.stream().map(PlannedCell::cell).filter(this::onAnotherNetwork).map(Cell::world)
                .toList();
        return worlds.stream().filter(world -> !others.contains(world.name())).map(WorldRecord::topology).distinct()
                .toList();
    }

    /** Returns the data that a configuration's clusters were loaded with. */
    public Optional<FillRecord> fill(Cell cell) {
        return system(cell).flatMap(SystemRecord::fill);
    }

    /** Returns whether two configurations run the same software. A deployment gives it another name. */
    public boolean sameProduct(Cell a, Cell b) {
        return Cell.withoutFill(a.system()).equals(Cell.withoutFill(b.system()))
                || system(a).filter(one -> !one.images().isEmpty()).flatMap(one -> system(b)
                        .filter(other -> other.images().equals(one.images())
                                && other.shipped().equals(one.shipped())))
                        .isPresent();
    }

    /** Returns whether two configurations have different sysctls, and are otherwise the same. */
    public boolean differOnlyInSysctls(Cell a, Cell b) {
        return withoutSysctls(a).filter(rest -> withoutSysctls(b).equals(Optional.of(rest))).isPresent()
                && !system(a).map(SystemRecord::sysctls).equals(system(b).map(SystemRecord::sysctls));
    }

    /** Leaves out names, because a deployment gives its own name to its system and to its topology. */
    private Optional<List<Object>> withoutSysctls(Cell cell) {
        return system(cell).map(SystemRecord::descriptor).filter(file -> !file.isEmpty())
                .flatMap(file -> worlds.stream().filter(world -> world.name().equals(cell.world())).findFirst()
                        .map(world -> List.of(file, cell.timeouts(), cell.protection(), world.nodesWithRoles(),
                                world.links(), world.clientLinks(), cell.earlierSettings())));
    }

    /** Returns the {@link Cell#timersOf() product} of each system that has only a product's timers, by system name. */
    public Map<String, String> imitatedProducts() {
        Map<String, String> products = new LinkedHashMap<>();
        cells.stream().map(PlannedCell::cell).filter(Cell::timersOnly)
                .forEach(cell -> products.put(cell.system(), cell.timersOf()));
        return products;
    }

    /** Whether no node of a cell's system ever leads. */
    public boolean leaderless(Cell cell) {
        return system(cell).filter(SystemRecord::leaderless).isPresent();
    }

    /** Returns the service name of each node if the configuration is a Compose project, and otherwise nothing. */
    public List<String> services(Cell cell) {
        return system(cell).map(SystemRecord::services).orElse(List.of());
    }

    /** Returns whether the configuration's system has a trait. */
    public boolean has(Cell cell, SystemTrait trait) {
        return SystemTrait.of(services(cell)).contains(trait);
    }

    /** Returns the configuration's label for people. A Compose project has no timeouts to show. */
    public String label(Cell cell) {
        return has(cell, SystemTrait.OWN_TIMEOUTS) ? cell.world() + EarlierVariant.note(cell.system()) : cell.label();
    }

    /**
     * A run whose trials a later one has, too; the fields are those of its {@code run.json}. Only {@link MergedParts}
     * have the last three.
     *
     * @param shard such as "2/8"; empty for a whole plan
     * @param prefix what the names of its clusters and trials begin with
     * @param machine its host, including the container engine
     */
    public record EarlierRun(String id, String startedAt, String command, long seed,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String shard,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String prefix,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> machine) {
        /** A run that a later one continued. */
        public EarlierRun(String id, String startedAt, String command, long seed) {
            this(id, startedAt, command, seed, "", "", Map.of());
        }
    }

    /**
     * How often each kind of trial is planned for a cell.
     *
     * @param leftOut planned trials that did not run, known when the cell has ended
     * @param givenUp why Longhaul stopped testing the configuration, whether or not trials remained; otherwise empty
     * @param current whether its timeouts are the user's own
     * @param ownWords of {@code givenUp}; see {@link Reason}
     */
    public record PlannedCell(Cell cell, Map<TrialKind, Integer> trials, List<LeftOut> leftOut, String givenUp,
            boolean current, String ownWords) {
        public PlannedCell(Cell cell, Map<TrialKind, Integer> trials, List<LeftOut> leftOut, Reason givenUp,
                boolean current) {
            this(cell, trials, leftOut, givenUp.text(), current, givenUp.ownWords());
        }

        public PlannedCell(Cell cell, Map<TrialKind, Integer> trials, List<LeftOut> leftOut) {
            this(cell, trials, leftOut, Reason.NONE, false);
        }

        public PlannedCell with(Reason whyGivenUp, boolean isCurrent) {
            return new PlannedCell(cell, trials, leftOut, whyGivenUp, isCurrent);
        }

        public Reason whyGivenUp() {
            return new Reason(givenUp, ownWords);
        }
    }

    /** Trials of one kind that were planned and did not run, and why; 0 trials: all further ones, where as many as time allows were planned. */
    public record LeftOut(TrialKind kind, int trials, String why, SkipCause cause, String ownWords) {
        /** Why, where other programs left too little of the machine. */
        public static final String BUSY = "the machine was too busy for it";

        public LeftOut(TrialKind kind, int trials, Reason why, SkipCause cause) {
            this(kind, trials, why.text(), cause, why.ownWords());
        }

        /** Skipped trials as older releases recorded them: the rest follows from their wording. */
        public LeftOut(TrialKind kind, int trials, String why) {
            this(kind, trials, why, OlderReasons.ofSkipped(why), OlderReasons.ownWords(why));
        }

        public Reason reason() {
            return new Reason(why, ownWords);
        }
    }

    /**
     * A world as resolved.
     *
     * @param nodes region of each node, by id
     * @param clients region of each client
     * @param links every directed link between two nodes
     * @param clientLinks one-way delays from each client's region to each node
     * @param sources parameter to its source, or "assumed"
     * @param nonVoters ids of the nodes that count toward no quorum
     * @param witnesses ids of the nodes that vote, but serve no clients
     * @param packets the pairs of sites whose links have burst loss, duplication, reordering or an MTU
     * @param disturbances how often the sites are disturbed
     * @param failures how often the leader fails
     * @param observed the elections of the user's own cluster; at most one entry
     * @param supportLinks every directed link of a site that has supporting processes, but no node
     */
    public record WorldRecord(String name, String title, List<String> nodes, List<String> clients,
            List<LinkRecord> links,
            List<ClientLinkRecord> clientLinks, Map<String, String> sources,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Integer> nonVoters,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Integer> witnesses,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<PacketRecord> packets,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ExposureRecord.Series> disturbances,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ExposureRecord.FailureRate> failures,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ExposureRecord.Observed> observed,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<SupportLinkRecord> supportLinks) {

        /** A topology that does not need packet links. */
        public WorldRecord(String name, String title, List<String> nodes, List<String> clients, List<LinkRecord> links,
                List<ClientLinkRecord> clientLinks, Map<String, String> sources, List<Integer> nonVoters,
                List<Integer> witnesses) {
            this(name, title, nodes, clients, links, clientLinks, sources, nonVoters, witnesses, List.of(), List.of(),
                    List.of(), List.of(), List.of());
        }

        public Optional<SupportLinkRecord> supportLink(String from, String to) {
            return supportLinks.stream().filter(link -> link.from().equals(from) && link.to().equals(to)).findFirst();
        }

        /** Returns the name without that of a deployment that places its own nodes. */
        public String topology() {
            return name.replaceFirst("/.*", "");
        }

        public WorldRecord named(String other) {
            return new WorldRecord(other, title, nodes, clients, links, clientLinks, sources, nonVoters, witnesses,
                    packets, disturbances, failures, observed, supportLinks);
        }

        /** Returns this topology with another exposure. */
        public WorldRecord exposedTo(List<ExposureRecord.Series> series, List<ExposureRecord.FailureRate> rates) {
            return new WorldRecord(name, title, nodes, clients, links, clientLinks, sources, nonVoters, witnesses,
                    packets, series,
                    rates, List.of(), supportLinks);
        }

        /** Returns this topology with the whole exposure of another. */
        public WorldRecord exposedAs(WorldRecord other) {
            return exposedTo(other.disturbances, other.failures, other.observed);
        }

        /** Returns this topology with another exposure and count of elections. */
        public WorldRecord exposedTo(List<ExposureRecord.Series> series, List<ExposureRecord.FailureRate> rates,
                List<ExposureRecord.Observed> counts) {
            return new WorldRecord(name, title, nodes, clients, links, clientLinks, sources, nonVoters, witnesses,
                    packets, series, rates, counts, supportLinks);
        }

        /** Whether a node counts toward a quorum. */
        public boolean votes(int node) {
            return !nonVoters.contains(node);
        }

        /** Whether a node can be elected and then serve clients. */
        public boolean mayLead(int node) {
            return votes(node) && !witnesses.contains(node);
        }

        /** The ids of the voters and witnesses. */
        public List<Integer> votingNodes() {
            return IntStream.range(0, nodes.size()).filter(this::votes).boxed().toList();
        }

        /** How many voting nodes make a quorum. */
        public int quorum() {
            return votingNodes().size() / 2 + 1;
        }

        /** Each node's region, followed by its role unless it is a voter: {@code eu-west-1 (witness)}. */
        public List<String> nodesWithRoles() {
            return IntStream.range(0, nodes.size())
                    .mapToObj(id -> nodes.get(id) + (mayLead(id) ? "" : votes(id) ? " (witness)" : " (non-voter)"))
                    .toList();
        }
    }

    /** A directed link: nominal one-way delay, jitter and slow episodes (rate per hour, mean length, largest factor), and share of packets lost. Times in ns. */
    public record LinkRecord(int from, int to, long delay, long jitter, double episodesPerHour, long episodeLength,
            double episodeFactor, @JsonInclude(JsonInclude.Include.NON_DEFAULT) double loss,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) long episodeAdded) {}

    /** A directed link between two sites: its one-way delay in ns, and the share of packets lost. */
    public record SupportLinkRecord(String from, String to, long delay, double loss) {}

    /** A client's way to a node, there and back: delays in ns, and shares of packets lost. */
    public record ClientLinkRecord(String client, int node, long there, long back,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) double lossThere,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) double lossBack) {}
}
