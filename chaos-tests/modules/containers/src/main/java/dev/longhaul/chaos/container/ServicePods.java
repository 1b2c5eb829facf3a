package dev.longhaul.chaos.container;

import com.github.dockerjava.api.command.CreateContainerCmd;
import dev.longhaul.links.packet.RouterClient;
import dev.longhaul.regions.Site;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The networks, the packet router and the pods of one cluster that Compose starts. Unlike a {@link PodSet}, the pods
 * have the networks, names and addresses of the user's project, and can reach nothing outside the cluster.
 */
public final class ServicePods implements PacketEnds, AutoCloseable {
    private static final int FIRST_FORWARDED_PORT = 27_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Pattern BLOCKED = Pattern.compile("(\\d+(?:\\.\\d+){3}) \\. (\\d+)");

    private final Owner owner;
    private final String image;
    private final Map<String, Subnet> subnets = new LinkedHashMap<>();
    private RouterContainer router;
    private List<Holder> nodes = List.of();
    private List<Holder> clients = List.of();
    private boolean networksHere;

    /** The idle container of a pod. */
    private record Holder(UnreapedContainer container, Map<String, String> addresses, PodHelper helper,
            PodKernel kernel) {
        String address() {
            return addresses.values().iterator().next();
        }
    }

    /**
     * @param image the image of the packet router
     * @param label the run's label
     * @param name the cluster's name, unique within the run
     */
    public ServicePods(Engine engine, String image, String label, String name) {
        owner = new Owner(engine, label, Owner.projectPrefix(label) + name);
        this.image = image;
    }

    /** Creates everything. After a failure, {@link #close()} removes what was created. */
    public void open(List<NetworkPlan> networks, List<PodPlan> pods, int clientRegions) {
        EngineException.translating("creating the networks and pods of " + name(), () -> {
            for (NetworkPlan plan : networks) {
                subnets.put(plan.name(), Subnet.create(owner, name() + "-" + subnets.size(), plan,
                        pods.stream().flatMap(pod -> Stream.ofNullable(pod.networks().get(plan.name())))
                                .flatMap(attachment -> attachment.address().stream()).collect(Collectors.toSet())));
            }
            router = new RouterContainer(owner, image);
            subnets.values().forEach(subnet -> router.join(subnet.id(), subnet.router(), List.of()));
            router.open();
            List<Map<String, String>> addresses = pods.stream().map(plan -> allocate(plan, pods)).toList();
            nodes = EngineCalls.each(IntStream.range(0, pods.size()).boxed().toList(),
                    node -> start(pods.get(node), addresses.get(node), hosts(pods.get(node), addresses), ""));
            clients = EngineCalls.each(Collections.nCopies(clientRegions, clientPlan()),
                    plan -> start(plan, allocate(plan, List.of()), List.of(), forwardedPorts(pods)));
            networksHere = owner.engine().onThisKernel()
                    && subnets.values().stream().allMatch(subnet -> PodNetwork.isLocal(subnet.engine()))
                    && NodeContainer.seen(owner.client(), router.getContainerId(), owner.mark()).isPresent();
            return this;
        });
    }

    private PodPlan clientPlan() {
        Map<String, PodPlan.Attachment> all = new LinkedHashMap<>();
        subnets.keySet().forEach(name -> all.put(name, new PodPlan.Attachment(List.of(), Optional.empty())));
        return new PodPlan(all, "", "", List.of(), PodPlan.Dns.DEFAULT, Map.of(), Map.of(),
                IntStream.range(0, nodes.size()).mapToObj(ServicePods::forwardedPort).toList(), PodPlan.Neighbors.NONE);
    }

    private String forwardedPorts(List<PodPlan> pods) {
        return IntStream.range(0, nodes.size()).mapToObj(
                node -> forwardedPort(node) + "=" + nodes.get(node).address() + ":" + pods.get(node).ports().get(0))
                .collect(Collectors.joining(" "));
    }

    /** The port of a client region's pod that leads to a node's port for clients. */
    public static int forwardedPort(int node) {
        return FIRST_FORWARDED_PORT + node;
    }

    /**
     * glibc sorts the addresses of a name by the prefix that they share with the caller's. If that order matters, each
     * region therefore gets a block of its own.
     */
    private Map<String, String> allocate(PodPlan plan, List<PodPlan> all) {
        boolean byRegion = all.stream().anyMatch(pod -> !pod.neighbors().hosts().isEmpty());
        int regions = all.stream().mapToInt(pod -> pod.neighbors().region() + 1).max().orElse(0);
        Map<String, String> addresses = new LinkedHashMap<>();
        plan.networks().forEach((name, attachment) -> addresses.put(name, attachment.address().orElseGet(() -> byRegion
                ? subnets.get(name).allocate(plan.neighbors().region(), regions)
                : subnets.get(name).allocate())));
        return addresses;
    }

    private static List<String> hosts(PodPlan plan, List<Map<String, String>> addresses) {
        List<String> hosts = new ArrayList<>(plan.extraHosts());
        plan.neighbors().hosts()
                .forEach((name, pods) -> pods.forEach(pod -> hosts.add(name + ":" + plan.networks().keySet()
                        .stream().map(addresses.get(pod)::get).filter(Objects::nonNull).findFirst().orElseThrow())));
        return hosts;
    }

    private Holder start(PodPlan plan, Map<String, String> addresses, List<String> hosts, String forwarded) {
        List<Subnet> own = addresses.keySet().stream().map(subnets::get).toList();
        UnreapedContainer pod = PacketPods.wired(owner, image, Map.of("SUBNET", list(own, Subnet::cidr), "ENGINE",
                list(own, Subnet::engine), "ROUTER", list(own, Subnet::router), "OWN",
                String.join(",", addresses.values()), "FORWARD", forwarded, "CLOSED", "yes"));
        PodKernel kernel = new PodKernel(owner, pod, true, plan.sysctls());
        kernel.configure();
        pod.withCreateContainerCmdModifier(create -> identify(create, plan, hosts, !forwarded.isEmpty()));
        addresses.forEach(
                (name, address) -> pod.join(subnets.get(name).id(), address, plan.networks().get(name).aliases()));
        pod.startPublishing(plan.ports());
        PodHelper helper = PodHelper.attach(owner.client(), pod.getContainerId()).orElseThrow(
                () -> new EngineException("the image " + image + " lacks bash 5. Remove -Dimage.packets"));
        kernel.verify();
        return new Holder(pod, addresses, helper, kernel);
    }

    private static String list(List<Subnet> subnets, Function<Subnet, String> address) {
        return subnets.stream().map(address).collect(Collectors.joining(","));
    }

    private static void identify(CreateContainerCmd create, PodPlan plan, List<String> hosts, boolean forwards) {
        Map<String, String> sysctls = new HashMap<>(forwards ? Map.of("net.ipv4.ip_forward", "1") : plan.ownSysctls());
        plan.sysctls().forEach((name, value) -> sysctls.put(Sysctls.fullName(name), value));
        create.withHostName(plan.hostname()).withDomainName(plan.domain()).getHostConfig().withSysctls(sysctls)
                .withExtraHosts(hosts.toArray(String[]::new)).withDns(plan.dns().servers())
                .withDnsSearch(plan.dns().searchDomains()).withDnsOptions(plan.dns().options());
    }

    /** The name of the cluster's Compose project, which is unique within the engine. */
    public String name() {
        return owner.cluster();
    }

    /** The limit for services that set none; empty if the engine's default stays. */
    public Optional<OpenFiles> openFiles() {
        return owner.openFiles(image);
    }

    /** What each container and volume of the project must carry, so that it is removed with the cluster. */
    public Map<String, String> labels() {
        return owner.labels();
    }

    /** The name of a service's container. */
    public String container(String service) {
        return name() + "-" + service;
    }

    /** The id of a node's pod. */
    public String pod(int node) {
        return nodes.get(node).container().getContainerId();
    }

    /** The id of a client region's pod. */
    public String clientPod(int region) {
        return clients.get(region).container().getContainerId();
    }

    /** The helper that signals the processes in a node's pod. */
    public PodHelper helper(int node) {
        return nodes.get(node).helper();
    }

    /**
     * Whether a container joins its pod's PID namespace. Images expect to own process 1, so it does that only where the
     * engine cannot pause it, and never if it runs an init system.
     */
    public boolean sharesPids(String serviceImage, List<String> entryPoint, List<String> command) {
        if (owner.engine().canPause()) {
            return false;
        }
        return EngineException.translating("inspecting image " + serviceImage, () -> !NodeDefinition
                .needsPid1(owner.client(), new Launch(serviceImage, entryPoint, command, Map.of(), Map.of())));
    }

    /** Starts a disk injector beside a running service, which may share the PID namespace of its pod. */
    public DiskInjector diskInjector(String service, boolean inPod, String cgroups, BiConsumer<String, String> hits) {
        return new DiskInjector(owner, image, container(service), inPod, cgroups, hits);
    }

    /** See {@link Pod#kernel()}. */
    public Map<String, String> kernel(int node) {
        return nodes.get(node).kernel().read();
    }

    /** A node's address in its first network. */
    public String address(int node) {
        return nodes.get(node).address();
    }

    /** Where the harness reaches a port of a node's {@link PodPlan}, without emulated latency. */
    public InetSocketAddress reached(int node, int port) {
        return nodes.get(node).container().published(port);
    }

    /** See {@link PodSet#startClient}. */
    public Process startClient(OptionalInt region, String clientImage, ClientLaunch launch) {
        return ClientContainer.start(owner, region.isPresent() ? clientPod(region.getAsInt()) : router.getContainerId(),
                clientImage, launch);
    }

    /** The containers and volumes that Compose creates for this cluster. */
    public ServiceContainers containers() {
        return new ServiceContainers(owner, image);
    }

    /** The destinations outside the cluster to which a node has tried to send, each as {@code ADDRESS:PORT}. */
    public List<String> blocked(int node) {
        return BLOCKED.matcher(shell(node, "nft -nn list set inet longhaul_closed blocked")).results()
                .map(match -> match.group(1) + ":" + match.group(2)).toList();
    }

    /** A node's addresses, routes and packet filter. Only a privileged service can change them. */
    public String wiring(int node) {
        return shell(node, "ip -4 -br address; ip rule; ip route; nft list table inet longhaul");
    }

    private String shell(int node, String script) {
        return ContainerCommand.run(owner.client(), pod(node), List.of("sh", "-c", script), TIMEOUT).printed();
    }

    @Override
    public RouterClient router() {
        return router.client();
    }

    @Override
    public Map<String, String> addresses(Site site) {
        return (site.isNode() ? nodes : clients).get(site.index()).addresses();
    }

    @Override
    public InetSocketAddress throughClientPod(int region, int port) {
        Holder pod = clients.get(region);
        return networksHere ? new InetSocketAddress(pod.address(), port) : pod.container().published(port);
    }

    @Override
    public List<String> retransmittingTo(int node) {
        return helper(node).retransmittingTo();
    }

    /** Removes the containers, networks and volumes of the cluster, including those that Compose has created. */
    @Override
    public void close() {
        Sweep.partly(owner.client(), name());
    }
}
