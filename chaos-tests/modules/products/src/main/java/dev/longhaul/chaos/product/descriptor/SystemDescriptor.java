package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.chaos.product.descriptor.Operation.Kind;
import dev.longhaul.chaos.product.log.LogForm;
import dev.longhaul.chaos.product.log.LogRule;
import dev.longhaul.chaos.product.tuning.ProductSettings;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.Routing;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.text.yaml.ProfileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A system that can stand in the nodes' place, as its file tells it.
 *
 * @param name how people choose it: the file's name
 * @param title for people
 * @param version of the product, as its images have it
 * @param licence of the product
 * @param tried whether Longhaul's own tests have run it
 * @param processes its kinds of processes; the first stands in the nodes' place: all else here is about it
 * @param lists texts about several nodes, by name
 * @param secrets how many bytes of chance each has, by name; made anew for each cluster
 * @param timing how election timeouts are set; empty: they cannot be
 * @param ready of a node that can be set up or, later, serves
 * @param setUp what a new cluster is asked for once, in this order
 * @param roles how roles, terms and leaders are read
 * @param operations what clients can ask for
 * @param tokens how it gives them out and withdraws them; empty if it has none
 * @param requirements what it needs of the machine of the run
 * @param steps what people have to do for it after faults
 * @param connect how a connection to a node is made, such as the address that its JDBC driver takes; empty where host and port say it
 * @param program that speaks its protocol for clients; empty where Longhaul does
 * @param stay nanoseconds that clients wait for an answer of the node nearest to them, which passes requests on; empty: they ask the leader
 * @param spots where its keys stand, to be named when one of them turns out to be wrong
 * @param nodeRoles how a node gets each role that the product has; empty if it has only voters
 * @param compose present if a Compose project defines the processes; each of them is then a node or a job
 * @param procedures what an operator can ask of a running cluster
 * @param category the job that the system does, such as "secrets manager"; empty if unknown
 * @param settings what its programs get besides the descriptor's own text
 */
public record SystemDescriptor(String name, String title, String version, String licence, boolean tried,
        List<ProcessKind> processes, Map<String, TextList> lists, Map<String, Integer> secrets,
        Optional<Timing> timing, SetUpStep ready, List<SetUpStep> setUp, RoleSources roles,
        Map<Kind, Operation> operations, Optional<Tokens> tokens, Optional<Template> connect,
        Optional<ClientProgram> program, Requirements requirements, List<ManualTask> steps, OptionalLong stay,
        Spots spots, Map<NodeRole, NodeRoleSetup> nodeRoles, Optional<ComposeFile> compose, Procedures procedures,
        String category, ProductSettings settings) {

    /** The same by another name and title. */
    public SystemDescriptor called(String otherName, String otherTitle) {
        return new SystemDescriptor(otherName, otherTitle, version, licence, tried, processes, lists, secrets, timing,
                ready, setUp, roles, operations, tokens, connect, program, requirements, steps, stay, spots, nodeRoles,
                compose, procedures, category, settings);
    }

    /** Returns this descriptor with another image for its nodes. The image's tag becomes the version. */
    public SystemDescriptor withImage(String image) {
        return withImages(nodes(), List.of(image), image.replaceFirst(".*[:/]", ""));
    }

    /** Returns this descriptor with another release of one kind of process. */
    public SystemDescriptor withVersion(String process, String release) {
        ProcessKind kind = kind(process);
        return withImages(kind, kind.images(release), kind == nodes() ? release : version);
    }

    private SystemDescriptor withImages(ProcessKind kind, List<String> images, String nodeVersion) {
        List<ProcessKind> changed = new ArrayList<>(processes);
        changed.set(processes.indexOf(kind), kind.withImages(images));
        return new SystemDescriptor(name, title, nodeVersion, licence, tried, changed, lists,
                secrets, timing, ready, setUp, roles, operations, tokens, connect, program, requirements, steps, stay,
                spots, nodeRoles, compose, procedures, category, settings);
    }

    /** Returns this descriptor with other settings. They can decide whether its reads are linearizable. */
    public SystemDescriptor withSettings(ProductSettings others) {
        Map<Kind, Operation> asked = new EnumMap<>(operations);
        Optional<Boolean> local = others.readsLocally();
        if (shipsLocalReads() && local.isPresent() && !local.equals(settings.readsLocally())) {
            asked.put(Kind.GET, operations.get(Kind.GET).withStrict(!local.get()));
        }
        return new SystemDescriptor(name, title, version, licence, tried, processes, lists, secrets, timing, ready,
                setUp, roles, asked, tokens, connect, program, requirements, steps, stay, spots, nodeRoles, compose,
                procedures, category, others);
    }

    /** Returns how its processes get their roles before each trial, if that applies with its settings. */
    public Optional<Procedures.Placement> placement() {
        return procedures.placement().filter(placed -> placed.setting().map(settings::isOn).orElse(true));
    }

    /** Returns this descriptor with further sysctls for all process types. */
    public SystemDescriptor withSysctls(Map<String, String> more) {
        List<ProcessKind> changed = processes.stream().map(kind -> kind.withSysctls(more)).toList();
        return new SystemDescriptor(name, title, version, licence, tried, changed, lists, secrets, timing,
                ready, setUp, roles, operations, tokens, connect, program, requirements, steps, stay, spots, nodeRoles,
                compose, procedures, category, settings);
    }

    /**
     * Returns this descriptor with the log level for measuring capacity.
     *
     * @param awaitSteady whether to give a new node the longest wait for a line that this level may hide
     */
    public SystemDescriptor withQuietLogs(boolean awaitSteady) {
        Map<String, String> changes = procedures.application().get().quietLogs;
        Optional<LogForm> log = roles.log().map(form -> new LogForm(form.time(), form.message(), form.line(),
                form.rules().stream().filter(rule -> awaitSteady || changes.isEmpty() || !rule.steady()).toList()));
        return new SystemDescriptor(name, title, version, licence, tried,
                processes.stream().map(kind -> kind.withFilesChanged(changes)).toList(), lists, secrets, timing, ready,
                setUp, new RoleSources(log, roles.polls(), roles.alone(), roles.leaderless()), operations, tokens,
                connect, program, requirements, steps, stay, spots, nodeRoles, compose, procedures, category, settings);
    }

    /** Returns all sysctls by short name. A name is {@code TYPE:NAME} unless all process types have the same value. */
    public Map<String, String> sysctls() {
        Map<String, String> all = new TreeMap<>();
        for (ProcessKind kind : processes) {
            kind.sysctls().forEach((key, value) -> {
                boolean shared = processes.stream().allMatch(other -> value.equals(other.sysctls().get(key)));
                all.put(shared ? key : kind.name() + ":" + key, value);
            });
        }
        return all;
    }

    /** Returns the application's login, unless the file turns login probes off. */
    public Optional<NamedOperation> login() {
        if (!procedures.clients().loginProbes()) {
            return Optional.empty();
        }
        try {
            return procedures.application().get().login;
        } catch (ProfileException unusable) {
            // A descriptor can inherit a shipped application whose secrets it lacks.
            return Optional.empty();
        }
    }

    /** Returns the terms of its clients, if this share of their requests are logins. */
    public SystemRecord.Clients clients(double loginShare) {
        return new SystemRecord.Clients(takesDetours(), login().isPresent(), loginShare);
    }

    /** A project's clients keep their endpoints. A built-in node's clients are those of its simulation. */
    public boolean takesDetours() {
        return routing() != Routing.ENDPOINTS && !processes.stream().allMatch(ProcessKind::isBuiltIn);
    }

    /** Returns how its clients choose a node. */
    public Routing routing() {
        if (packaging().placesNodes()) {
            return Routing.ENDPOINTS;
        }
        if (stay.isEmpty()) {
            return Routing.LEADER;
        }
        return stay.getAsLong() == LoadSite.WHILE_HEALTHY ? Routing.NEAREST : Routing.STAY;
    }

    /** Returns what the system's own deployment files decide. */
    public Packaging packaging() {
        return compose.isPresent() ? compose.get() : Packaging.NONE;
    }

    /** Returns the lines that tell the user about doubtful input. */
    public List<String> warnings() {
        Stream<String> unseal = setUp.stream().filter(SetUpStep::repeatsUnseal).limit(1)
                .map(step -> "the setup of " + name + " repeats the unseal request, which can cause"
                        + " split-brain. Move its 'where' to a following step that asks GET /v1/sys/seal-status.");
        Stream<String> timers = timing.flatMap(Timing::settings).stream().flatMap(own -> own.warnings().stream());
        return Stream.of(packaging().warnings().stream(), unseal, timers).flatMap(lines -> lines).toList();
    }

    /** @throws IllegalArgumentException if the descriptor's own text would keep the nodes from having these timeouts */
    public void confirm(Timeouts chosen) {
        NodeTiming.confirm(this, chosen);
    }

    /** Returns this descriptor as one that Longhaul's tests have not run. */
    SystemDescriptor untried() {
        return new SystemDescriptor(name, title, version, licence, false, processes, lists, secrets, timing, ready,
                setUp, roles, operations, tokens, connect, program, requirements, steps, stay, spots, nodeRoles,
                compose, procedures, category, settings);
    }

    /** Returns the file from which this descriptor was read. */
    public String file() {
        return spots.file();
    }

    /** The same, from a file in this folder. */
    public SystemDescriptor in(Path folder) {
        return new SystemDescriptor(name, title, version, licence, tried, processes, lists, secrets, timing, ready,
                setUp, roles, operations, tokens, connect, program.map(one -> one.in(folder)),
                requirements.in(folder), steps, stay, spots, nodeRoles, compose, procedures, category, settings);
    }

    /**
     * The same product as somebody runs it. What its descriptor's steps do on machines of ours says nothing of theirs; and who leads there is known by
     * that node's own word alone.
     */
    public SystemDescriptor installed(String as, String another, String itsVersion, String itsLicence,
            Optional<Template> jdbcUrl, boolean loginProbes) {
        ClientSetup clients = procedures.clients().withLoginProbes(loginProbes);
        return new SystemDescriptor(as, another, itsVersion, itsLicence, tried, processes, lists, secrets, timing,
                ready, setUp, new RoleSources(roles.log(), roles.polls(), true, roles.leaderless()), operations, tokens,
                jdbcUrl, program.map(ClientProgram::onHost), requirements.toAsk(), List.of(), stay, spots, Map.of(),
                Optional.empty(), Procedures.only(procedures.application(), Map.of(), clients), category,
                ProductSettings.NONE);
    }

    /** In which clients ask. */
    public Protocol protocol() {
        return Protocols.of(operations.get(Kind.PUT).ask().method());
    }

    /** Those of all requests that clients send. */
    public Stream<Protocol> clientProtocols() {
        return operations.values().stream().flatMap(Operation::asks).map(Ask::protocol).distinct();
    }

    /** All in which it is asked. */
    public Set<Protocol> protocols() {
        return Stream.of(Stream.concat(Stream.of(ready), setUp.stream()).map(SetUpStep::ask),
                nodeRoles.values().stream().flatMap(role -> Stream.concat(role.join().stream(), role.ready().stream()))
                        .map(SetUpStep::ask),
                procedures.steps().map(SetUpStep::ask), procedures.dataRequests(),
                roles.polls().stream().map(Poll::ask), asks())
                .flatMap(asks -> asks)
                .map(ask -> Protocols.of(ask.method())).collect(Collectors.toSet());
    }

    /** What is asked of it when it can be used. */
    private Stream<Ask> asks() {
        return Stream.concat(operations.values().stream().flatMap(Operation::asks), tokens.stream()
                .flatMap(of -> Stream.of(of.grant().ask(), of.use().ask(), of.revoke().ask())));
    }

    /** The secrets that people have to tell of one that already runs: those of connections, and those that its set-up would have kept for requests. */
    public Set<String> toldSecrets() {
        Set<String> kept = setUp.stream().flatMap(step -> step.keep().keySet().stream()).collect(Collectors.toSet());
        kept.addAll(requirements.variables().keySet());
        Stream<Template> ofConnections = Stream.concat(connect.stream(),
                program.stream().flatMap(one -> one.environment().values().stream()));
        return Stream.concat(ofConnections.flatMap(Template::secrets),
                asks().flatMap(Ask::secrets).filter(kept::contains))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** What this machine lacks to run and ask it, and what helps; empty if nothing. */
    public Optional<Reason> missing() {
        return requirements.missing(variable -> Optional.ofNullable(System.getenv(variable))).map(Reason::own)
                .or(() -> neededLibraries().missing().map(Reason::quoted))
                .or(() -> protocols().stream().flatMap(protocol -> protocol.missing(this).stream()).findFirst()
                        .map(Reason::quoted));
    }

    /** The Maven coordinates that a run on this machine still has to fetch. */
    public List<String> toFetch() {
        return neededLibraries().toFetch();
    }

    /** Fetches its libraries unless they are there. Returns what this machine still lacks; empty if nothing. */
    public Optional<Reason> prepare() {
        return missing().or(() -> neededLibraries().fetch(LibraryCache.USERS).map(Reason::quoted)).or(this::missing);
    }

    private Libraries neededLibraries() {
        Libraries all = requirements.libraries();
        return protocols().stream().anyMatch(protocol -> protocol.needsLibraries(this)) ? all : all.local();
    }

    /** The processes that stand in the nodes' place. */
    public ProcessKind nodes() {
        return processes.get(0);
    }

    /** The process types, and then the client program if it runs in a container: everything that needs an image. */
    public List<ProcessKind> containers() {
        return Stream.concat(processes.stream(), program.filter(ClientProgram::inRegion)
                .map(client -> new ProcessKind("the client program", client.images(), Optional.empty(),
                        Optional.empty(), List.of(), List.of(), List.of(), Map.of(), Map.of(), Optional.empty()))
                .stream()).toList();
    }

    /** The kind of processes of this name. */
    public ProcessKind kind(String called) {
        return processes.stream().filter(kind -> kind.name().equals(called)).findFirst().orElseThrow();
    }

    /** Whether it says of its reads that they are local; of one that says nothing they are held to be linearizable. */
    public boolean readsLocally() {
        return spots.has("clients.operations.get.reads") && !operations.get(Kind.GET).strict();
    }

    /** Whether reads are linearizable by a setting that the descriptor makes, and that an installation need not have. */
    public boolean shipsLocalReads() {
        return spots.has("clients.operations.get.shipped");
    }

    /** Whether it does one write of a key after the other, each with several commits: over distance a few keys take less than clients ask for. */
    public boolean needsManyKeys() {
        return spots.has("clients.keys") || compose.isPresent() && !usesCommands();
    }

    /** Whether each request of a client starts a process. */
    public boolean usesCommands() {
        return clientProtocols().anyMatch(Protocol::startsProcesses);
    }

    /** Whether a new connection starts a process, in the client or in the server. */
    public boolean connectsSlowly() {
        return clientProtocols().anyMatch(Protocol::connectsSlowly);
    }

    /** Whether a TCP proxy cannot carry its traffic, because it uses UDP or advertises its IP address. */
    public boolean needsPackets() {
        return spots.has("links") || compose.isPresent();
    }

    /** Whether a node that is asked who leads can name somebody; where no answer is said to do so clients find him by trying. */
    public boolean tellsWhoLeads() {
        return operations.get(Kind.STATUS).answers().stream()
                .anyMatch(meaning -> meaning.leads() || meaning.leader().isPresent());
    }

    /** Whether people have to do something when a whole region is cut off, and nothing when a node is. */
    public boolean isAboutRegions() {
        return steps.stream().anyMatch(ManualTask::afterCut);
    }

    /** Whether a node says when its start changes its timing no more. */
    public boolean tellsWhenSteady() {
        return roles.log().stream().flatMap(log -> log.rules().stream()).anyMatch(LogRule::steady);
    }

    /**
     * Where roles, terms and leaders come from.
     *
     * @param log the first source
     * @param polls for what the log does not say
     * @param alone whether a node leads by its own word, however few others know of it
     * @param leaderless whether nobody ever leads: then nothing is read
     */
    public record RoleSources(Optional<LogForm> log, List<Poll> polls, boolean alone, boolean leaderless) {
        /** Those of a system that has a leader. */
        public RoleSources(Optional<LogForm> log, List<Poll> polls, boolean alone) {
            this(log, polls, alone, false);
        }
    }
}
