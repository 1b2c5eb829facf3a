package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.cluster.Companion;
import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.cluster.ForeignSystem;
import dev.longhaul.chaos.cluster.Ground;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.Simulated;
import dev.longhaul.chaos.container.compose.ComposeStack;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.product.descriptor.ProcessKind;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.product.descriptor.Timing;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.chaos.product.request.NodeCertificate;
import dev.longhaul.chaos.product.tuning.ProductSettings;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.SpareSites;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.Timeouts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * Somebody else's product in the nodes' place, unmodified, as its descriptor tells it.
 *
 * @param images under which the image of each kind of processes is there, in the order of the descriptor
 */
public record DescribedSystem(SystemDescriptor descriptor, List<String> images) implements ForeignSystem {
    /** What only Longhaul's own node lets be reached. */
    private static final Set<FaultNature.Hits> INSIDE = EnumSet.of(FaultNature.Hits.CLOCK, FaultNature.Hits.MACHINE);

    /**
     * By the name of a descriptor, or the path of a file; with the first of its images.
     *
     * @throws dev.longhaul.text.yaml.ProfileException if there is none, or it is wrong
     */
    public static DescribedSystem load(String nameOrPath) {
        return of(SystemFiles.load(nameOrPath));
    }

    private static DescribedSystem of(SystemDescriptor descriptor) {
        return new DescribedSystem(descriptor,
                descriptor.processes().stream().map(kind -> kind.images().get(0)).toList());
    }

    @Override
    public String name() {
        return descriptor.name();
    }

    /** Whether it describes the built-in node in another mode, which runs wherever that node does. */
    public boolean isBuiltIn() {
        return descriptor.processes().stream().allMatch(ProcessKind::isBuiltIn);
    }

    /** Whether the packet router's image is the only one of Longhaul's that the system and its clients need. */
    public boolean needsRouterOnly() {
        return descriptor.compose().isPresent() && descriptor.containers().stream().noneMatch(ProcessKind::isBuiltIn);
    }

    @Override
    public Optional<Simulated> simulated() {
        return isBuiltIn()
                ? PaxosCommand.conflicts(descriptor.nodes().command())
                        .map(conflicts -> new Simulated(conflicts, descriptor.stay(), descriptor.readsLocally()))
                : Optional.empty();
    }

    /** Longhaul's own nodes send one way over each connection. */
    @Override
    public boolean answersRideBack() {
        return !isBuiltIn();
    }

    /** What the vendor ships; a cluster that is to have just that gets no setting. Empty if the descriptor does not say. */
    public Optional<Timeouts> usual() {
        return descriptor.timing().map(Timing::usual);
    }

    @Override
    public List<Port> ports() {
        return descriptor.nodes().ports();
    }

    /** @throws IllegalArgumentException if one is to be where the world has no region */
    @Override
    public List<Companion> beside(World world) {
        List<Companion> beside = new ArrayList<>();
        if (descriptor.packaging().placesNodes()) {
            return beside;
        }
        for (ProcessKind kind : descriptor.processes().subList(1, descriptor.processes().size())) {
            List<String> places = places(kind, world);
            int count = world.processes().has(kind.name()) ? places.size() : kind.count().orElse(places.size());
            for (int number = 0; number < count; number++) {
                beside.add(new Companion(kind.name(), places.get(number % places.size()), kind.ports()));
            }
        }
        try {
            world.with(beside.stream().map(Companion::region).toList());
        } catch (IllegalArgumentException noRtt) {
            throw new IllegalArgumentException(name() + " has supporting processes in sites without a node, but "
                    + noRtt.getMessage() + ". Add that RTT under 'roundTrips' in the topology.", noRtt);
        }
        return beside;
    }

    /** An even number of members gets a tie-breaker if it is clear where that belongs. */
    private List<String> places(ProcessKind kind, World world) {
        if (world.processes().has(kind.name())) {
            return world.processes().sites(kind.name());
        }
        if (!kind.regions().isEmpty()) {
            return regions(kind, world);
        }
        return Stream.concat(world.nodes().stream(), new SpareSites(world).only()
                .filter(site -> kind.quorum() && kind.followsNodes() && world.nodes().size() % 2 == 0).stream())
                .toList();
    }

    @Override
    public List<String> serviceNames() {
        return descriptor.packaging().services();
    }

    private List<String> regions(ProcessKind kind, World world) {
        try {
            return new SpareSites(world).sitesOf(kind.regions());
        } catch (IllegalArgumentException none) {
            throw new IllegalArgumentException(name() + " places '" + kind.name() + "' " + none.getMessage(), none);
        }
    }

    /** The same by another name and title. */
    public DescribedSystem called(String name, String title) {
        return new DescribedSystem(descriptor.called(name, title), images);
    }

    /** See {@link SystemDescriptor#withQuietLogs}. */
    public DescribedSystem withQuietLogs(boolean awaitSteady) {
        return new DescribedSystem(descriptor.withQuietLogs(awaitSteady), images);
    }

    /** See {@link SystemDescriptor#withImage}. */
    public DescribedSystem withImage(String image) {
        return new DescribedSystem(descriptor.withImage(image),
                Stream.concat(Stream.of(image), images.stream().skip(1)).toList());
    }

    /** See {@link SystemDescriptor#withVersion}. */
    public DescribedSystem withVersion(String process, String release) {
        return of(descriptor.withVersion(process, release));
    }

    /** See {@link SystemDescriptor#withSettings}. */
    public DescribedSystem withSettings(ProductSettings settings) {
        return new DescribedSystem(descriptor.withSettings(settings), images);
    }

    /** Returns this system with further sysctls for all its processes. */
    public DescribedSystem withSysctls(Map<String, String> more) {
        return new DescribedSystem(descriptor.withSysctls(more), images);
    }

    @Override
    public Map<String, String> sysctls(Optional<Companion> process) {
        return process.map(Companion::kind).map(descriptor::kind).orElse(descriptor.nodes()).sysctls();
    }

    @Override
    public int enough(World world) {
        if (descriptor.roles().leaderless()) {
            return 0;
        }
        return descriptor.roles().alone() ? 1 : ForeignSystem.super.enough(world);
    }

    @Override
    public Set<NodeRole> nodeRoles() {
        Set<NodeRole> roles = EnumSet.of(NodeRole.VOTER);
        roles.addAll(descriptor.nodeRoles().keySet());
        return roles;
    }

    @Override
    public Set<FaultKind> supports() {
        Set<FaultKind> kinds = EnumSet.allOf(FaultKind.class);
        kinds.removeIf(kind -> INSIDE.contains(kind.nature().hits())
                || isBuiltIn() && kind.nature().hits() == FaultNature.Hits.DISK);
        kinds.removeIf(kind -> kind.needsPods() && !runsInPods());
        return Collections.unmodifiableSet(kinds);
    }

    private boolean runsInPods() {
        return descriptor.compose().flatMap(file -> file.stack().platform()).isPresent();
    }

    @Override
    public Deployment deploy(Ground ground, NodeOptions options, Streams random) {
        ClusterNames names = names(ground, options, random);
        options.fill().ifPresent(fill -> names.expectFill(options.shortLog()));
        return deploy(names);
    }

    public DescribedNodes deploy(ClusterNames names) {
        Optional<SSLContext> trust = descriptor.compose().isPresent() ? Optional.empty() : certify(names);
        DescribedNodes cluster = deployment(names, trust);
        RequestSession.current().ifPresent(session -> session.attach(cluster, edited -> deployment(edited, trust)));
        cluster.logins.start(cluster);
        return cluster;
    }

    private DescribedNodes deployment(ClusterNames names, Optional<SSLContext> trust) {
        if (runsInPods()) {
            return new KubernetesDeployment(names);
        }
        return descriptor.compose().isPresent()
                ? new ComposeDeployment(names)
                : new DescribedDeployment(names, images, trust);
    }

    @Override
    public Optional<ComposeStack> compose() {
        return descriptor.compose().map(file -> file.stack().withImages(images));
    }

    /** Fetches the client libraries, and creates the variables and secrets of a new cluster. */
    ClusterNames names(Ground ground, NodeOptions options, Streams random) {
        descriptor.prepare().ifPresent(missing -> {
            throw new SystemFailure(Reason.own(name() + " ").then(missing));
        });
        Optional<Timeouts> chosen = Optional.of(options.timeouts())
                .filter(wanted -> !usual().equals(Optional.of(wanted)))
                .map(wanted -> descriptor.timing().orElseThrow(() -> new IllegalArgumentException(name()
                        + " has no configurable election timeout. Remove -Dtimeouts.")).of(name(), wanted));
        String run = "longhaul-" + Long.toHexString(random.named("run").seed());
        return new ClusterNames(descriptor, ground, run, chosen);
    }

    /** Creates the nodes' certificate if clients use TLS, and returns the context that trusts it. */
    Optional<SSLContext> certify(ClusterNames names) {
        Optional<NodeCertificate> made = descriptor.requirements().tls()
                ? Optional.of(NodeCertificate.of(hosts(names.ground())))
                : Optional.empty();
        made.ifPresent(names::keep);
        return made.map(NodeCertificate::trust);
    }

    /** By which clients and other nodes reach the nodes. */
    private SortedSet<String> hosts(Ground ground) {
        SortedSet<String> hosts = new TreeSet<>(List.of("localhost", "127.0.0.1"));
        hosts.addAll(ground.clientHosts());
        for (int node = 0; node < ground.size(); node++) {
            hosts.add(ClusterNames.node(node));
            hosts.add(ground.reached(node, descriptor.nodes().clientPort()).getHostString());
        }
        return hosts;
    }
}
