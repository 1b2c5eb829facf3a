package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.container.compose.ComposeProject;
import dev.longhaul.chaos.container.compose.ComposeService;
import dev.longhaul.chaos.container.compose.ComposeStack;
import dev.longhaul.chaos.container.compose.GlobalServices;
import dev.longhaul.chaos.container.compose.Hazards;
import dev.longhaul.chaos.product.descriptor.ComposeFile.Endpoint;
import dev.longhaul.regions.World;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads which services of a Compose project run in which region, and the ports to which Longhaul connects. */
final class ComposePlacement implements ServicePlacement {
    private static final String REGIONS = "regions";
    private static final String CONNECT = "connect";
    /** Every node needs a port for clients. Nothing connects to this one, which is that of the discard service. */
    private static final int UNUSED_PORT = 9;
    private static final Pattern ENDPOINT = Pattern.compile("([^:\\s]+)(?::([1-9]\\d{0,4}))?");
    static final int MAX_PORT = 65_535;

    private final Fields file;
    private final ComposeProject project;
    private final World topology;
    private final Map<ComposeService, Integer> regions = new LinkedHashMap<>();
    private final List<ComposeService> jobs = new ArrayList<>();
    private final Set<ComposeService> listed = new HashSet<>();
    private final Map<Integer, Integer> clientPorts = new HashMap<>();
    private final Map<Integer, Set<Integer>> otherPorts = new HashMap<>();

    ComposePlacement(Fields file, ComposeProject project, World topology) {
        this.file = file;
        this.project = project;
        this.topology = topology;
        Fields byRegion = file.fields(REGIONS);
        List<String> known = topology.nodes().stream().distinct().toList();
        byRegion.keys().forEach(region -> services(byRegion, region)
                .forEach(service -> regions.put(service, position(byRegion, region, known))));
        if (regions.isEmpty()) {
            throw file.error(REGIONS, "no service has a region. Example: " + known.get(0) + ": [SERVICE]");
        }
        jobs.addAll(services(file, "jobs"));
        services(file, "without");
        for (ComposeService service : project.services()) {
            if (!listed.contains(service)) {
                if (!project.isAwaited(service) && service.sidecarOf().isEmpty()) {
                    throw file.error(REGIONS, "the service " + service.name() + " has no region. Add it to a region, to"
                            + " 'jobs' if it only sets the cluster up, or to 'without' to leave it out.");
                }
                jobs.add(service);
            }
        }
        regions.keySet().forEach(this::requireNode);
        Stream.concat(regions.keySet().stream(), jobs.stream())
                .forEach(service -> Hazards.refusal(service).ifPresent(why -> {
                    throw file.error(ComposeFile.KEY, "cannot stretch the service " + service.name() + ": " + why
                            + ". Override that key in a second Compose file, or list the service under 'without'.");
                }));
    }

    /** Gives each global service as many copies as {@code regions} lists, as in {@code gateway-1, gateway-2}. */
    static ComposeProject withListedCopies(Fields file, ComposeProject original) {
        Fields byRegion = file.fields(REGIONS);
        List<String> listed = byRegion.keys().stream().flatMap(region -> oneOrMore(byRegion, region).stream())
                .filter(name -> original.named(name).isEmpty()).toList();
        ComposeProject project = original;
        for (ComposeService service : original.services()) {
            int copies = listed.stream().filter(name -> name.matches(Pattern.quote(service.name()) + "-[1-9]\\d?"))
                    .mapToInt(name -> Integer.parseInt(name.substring(service.name().length() + 1))).max().orElse(0);
            if (copies > 0 && GlobalServices.isGlobal(service)) {
                GlobalServices.obstacle(original, service).ifPresent(why -> {
                    throw file.error(REGIONS, service + " cannot have copies, because " + why + ". List it once, or"
                            + " change that in a second Compose file.");
                });
                project = project.withCopies(service, copies);
            }
        }
        return project;
    }

    private void requireNode(ComposeService service) {
        if (project.isAwaited(service) || service.sidecarOf().isPresent()) {
            throw file.error(REGIONS, service.name() + (project.isAwaited(service)
                    ? " is an init container"
                    : " shares the network of " + service.sidecarOf().orElseThrow())
                    + ", so it has no region of its own. List it under 'jobs'.");
        }
    }

    static int position(Fields fields, String region, List<String> known) {
        int position = region.matches("[1-9]\\d?") ? Integer.parseInt(region) - 1 : known.indexOf(region);
        if (position < 0 || position >= known.size()) {
            throw fields.error(region, "the topology has no such region" + Nearest.hint(region, known) + " (regions: "
                    + String.join(", ", known) + ")");
        }
        return position;
    }

    /** Reads one text, or a list of them; empty if the key is missing. */
    static List<String> oneOrMore(Fields fields, String key) {
        if (!fields.has(key)) {
            return List.of();
        }
        return fields.value(key) instanceof Yaml.Sequence
                ? fields.texts(key, 0, ComposeProject.MAX_SERVICES)
                : List.of(fields.text(key));
    }

    private List<ComposeService> services(Fields fields, String key) {
        List<ComposeService> found = new ArrayList<>();
        for (String name : oneOrMore(fields, key)) {
            for (ComposeService service : named(fields, key, name, name, project.services())) {
                if (!listed.add(service)) {
                    throw fields.errorAt(key, name, service.name() + " is listed twice. Remove one of the entries.");
                }
                found.add(service);
            }
        }
        return found;
    }

    private List<ComposeService> named(Fields fields, String key, String text, String name,
            Collection<ComposeService> among) {
        List<ComposeService> found = project.named(name).stream().filter(among::contains).toList();
        if (found.isEmpty()) {
            List<String> names = among.stream().map(ComposeService::name).toList();
            throw fields.errorAt(key, text, "unknown service '" + name + "'" + Nearest.hint(name, names)
                    + " (valid here: " + String.join(", ", names) + ")");
        }
        return found;
    }

    /** Reads {@code clients.connect}. Call this before {@link #endpoints}. */
    @Override
    public Map<Integer, List<Integer>> connect(Fields clients) {
        Map<Integer, List<Integer>> nodes = new LinkedHashMap<>();
        if (clients.value(CONNECT) instanceof Yaml.Mapping) {
            Fields byRegion = clients.fields(CONNECT);
            byRegion.keys().forEach(
                    region -> nodes.put(position(byRegion, region, topology.clients()), clientNodes(byRegion, region)));
            if (nodes.size() < topology.clients().size()) {
                throw clients.error(CONNECT, "each of these regions needs an entry: "
                        + String.join(", ", topology.clients()));
            }
        } else {
            nodes.put(ComposeFile.ANY_REGION, clientNodes(clients, CONNECT));
        }
        return nodes;
    }

    private List<Integer> clientNodes(Fields fields, String key) {
        List<Endpoint> endpoints = parse(fields, key, true);
        for (Endpoint endpoint : endpoints) {
            int port = Integer.parseInt(endpoint.port());
            if (clientPorts.computeIfAbsent(endpoint.node(), first -> port) != port) {
                throw fields.error(key, "clients can use only one port of each service. Remove the other.");
            }
        }
        return endpoints.stream().map(Endpoint::node).toList();
    }

    /**
     * Reads the targets of a request, each as {@code SERVICE} or {@code SERVICE:PORT}.
     *
     * @param needsPort whether the request goes to a port, which may be left out if clients use it
     */
    @Override
    public List<Endpoint> endpoints(Fields fields, String key, boolean needsPort) {
        List<Endpoint> endpoints = parse(fields, key, false);
        if (!needsPort) {
            return endpoints.stream().map(one -> new Endpoint(one.node(), ComposeStack.CLIENT_PORT)).toList();
        }
        for (Endpoint endpoint : endpoints) {
            if (!endpoint.port().equals(ComposeStack.CLIENT_PORT)) {
                otherPorts.computeIfAbsent(endpoint.node(), first -> new TreeSet<>())
                        .add(Integer.parseInt(endpoint.port()));
            } else if (!clientPorts.containsKey(endpoint.node())) {
                throw fields.error(key, "the port is missing. Write " + nodes().get(endpoint.node()) + ":PORT.");
            }
        }
        return endpoints;
    }

    private List<Endpoint> parse(Fields fields, String key, boolean requiresPort) {
        List<Endpoint> endpoints = new ArrayList<>();
        for (String text : oneOrMore(fields, key)) {
            Matcher parts = ENDPOINT.matcher(text);
            if (!parts.matches()
                    || (parts.group(2) == null ? requiresPort : Integer.parseInt(parts.group(2)) > MAX_PORT)) {
                throw fields.errorAt(key, text, "'" + text + "' is not SERVICE:PORT. Use the name of a service and the"
                        + " port inside its container, such as haproxy:8200.");
            }
            named(fields, key, text, parts.group(1), nodes()).forEach(service -> endpoints.add(new Endpoint(
                    nodes().indexOf(service), Objects.requireNonNullElse(parts.group(2), ComposeStack.CLIENT_PORT))));
        }
        if (endpoints.isEmpty()) {
            throw fields.error(key, fields.value(key).place(), "name at least one service, such as haproxy:8200");
        }
        return endpoints;
    }

    private List<ComposeService> nodes() {
        return List.copyOf(regions.keySet());
    }

    /** Call this after all endpoints have been read. */
    @Override
    public ComposeStack stack(Function<ComposeService, String> image) {
        if (DraftMode.isOn()) {
            // A step that the user adds later may address a server behind the load balancer.
            IntStream.range(0, regions.size()).forEach(
                    node -> otherPorts.computeIfAbsent(node, first -> new TreeSet<>()).addAll(clientPorts.values()));
        }
        List<ComposeStack.Node> nodes = new ArrayList<>();
        regions.forEach((service, region) -> nodes.add(new ComposeStack.Node(service, region,
                Stream.concat(Stream.of(clientPorts.getOrDefault(nodes.size(), UNUSED_PORT)),
                        otherPorts.getOrDefault(nodes.size(), Set.of()).stream()).distinct().toList())));
        return new ComposeStack(project, nodes, jobs, Stream.concat(regions.keySet().stream(), jobs.stream())
                .collect(Collectors.toMap(ComposeService::name, image)), oneOrMore(file, "shared"));
    }
}
