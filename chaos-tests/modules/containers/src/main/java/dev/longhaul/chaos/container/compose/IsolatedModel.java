package dev.longhaul.chaos.container.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.container.NetworkPlan;
import dev.longhaul.chaos.container.OpenFiles;
import dev.longhaul.chaos.container.PodPlan;
import dev.longhaul.chaos.container.ServicePods;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Rewrites a project for one cluster. Each service joins the network namespace of a pod, which takes over the service's
 * names and addresses. Containers and volumes get the cluster's names, and writable bind mounts go to copies.
 */
public final class IsolatedModel {
    /** The {@link ComposeKeys#REWRITTEN} keys that the pod or the harness has taken over. */
    private static final List<String> REMOVED = List.of("networks", "ports", "expose", "hostname", "domainname",
            "extra_hosts", "dns", "dns_search", "dns_opt", "links", "build", "profiles", "scale", "restart",
            "label_file");
    private static final String DEFAULT_NETWORK = "default";

    private final ComposeStack stack;
    private final Mounts mounts;

    public IsolatedModel(ComposeStack stack, Mounts mounts) {
        this.stack = stack;
        this.mounts = mounts;
    }

    /** The networks that the nodes are in. */
    public List<NetworkPlan> networks() {
        return stack.nodes().stream().flatMap(node -> attachments(node.service()).keySet().stream()).distinct()
                .map(name -> {
                    JsonNode range = ComposeService
                            .items(stack.project().model().path("networks").path(name).at("/ipam/config")).stream()
                            .filter(config -> config.path("subnet").asText().contains(".")).findFirst()
                            .orElse(MissingNode.getInstance());
                    return new NetworkPlan(name, optional(range.path("subnet")), optional(range.path("gateway")));
                }).toList();
    }

    private static Optional<String> optional(JsonNode text) {
        return Optional.of(ComposeService.text(text)).filter(value -> !value.isEmpty());
    }

    /** The pod of a node. */
    public PodPlan pod(int node, Map<String, String> sysctls) {
        ComposeService service = stack.hosts().get(node).service();
        Map<String, String> ownSysctls = service.mapping("sysctls");
        ownSysctls.keySet().removeIf(name -> !name.startsWith("net."));
        return new PodPlan(attachments(service), service.text("hostname"), service.text("domainname"),
                service.texts("extra_hosts").stream().map(entry -> entry.replaceFirst("=", ":")).toList(),
                new PodPlan.Dns(service.texts("dns"), service.texts("dns_search"), service.texts("dns_opt")),
                ownSysctls, sysctls, stack.hosts().get(node).ports(), neighbors(stack.hosts().get(node)));
    }

    /** A name that several copies of a global service share leads to the copy of the caller's region first. */
    private PodPlan.Neighbors neighbors(ComposeStack.Node caller) {
        Set<String> reachable = attachments(caller.service()).keySet();
        Map<String, List<Integer>> copies = new LinkedHashMap<>();
        IntStream.range(0, stack.nodes().size()).boxed()
                .filter(id -> GlobalServices.isCopy(stack.nodes().get(id).service()))
                .sorted(Comparator.comparing(id -> stack.nodes().get(id).region() != caller.region()))
                .forEach(id -> attachments(stack.nodes().get(id).service()).entrySet().stream()
                        .filter(network -> reachable.contains(network.getKey()))
                        .flatMap(network -> network.getValue().aliases().stream()).distinct()
                        .forEach(alias -> copies.computeIfAbsent(alias, first -> new ArrayList<>()).add(id)));
        copies.values().removeIf(ids -> ids.size() == 1);
        // The engine lists a pod's own host name and extra hosts itself.
        copies.keySet().removeIf(name -> name.equals(caller.service().text("hostname"))
                || caller.service().texts("extra_hosts").stream()
                        .anyMatch(entry -> entry.split("[=:]")[0].equals(name)));
        return new PodPlan.Neighbors(caller.region(), copies);
    }

    private Map<String, PodPlan.Attachment> attachments(ComposeService service) {
        Map<String, JsonNode> networks = ComposeService.fields(service.definition().path("networks"));
        if (networks.isEmpty()) {
            networks.put(DEFAULT_NETWORK, MissingNode.getInstance());
        }
        Map<String, PodPlan.Attachment> attachments = new LinkedHashMap<>();
        networks.forEach((name, settings) -> attachments.put(name, new PodPlan.Attachment(
                Stream.concat(names(service), ComposeService.items(settings.path("aliases")).stream()
                        .map(ComposeService::text)).filter(alias -> !alias.isEmpty())
                        .flatMap(alias -> Stream.of(alias, alias + "." + engineName(name))).distinct().toList(),
                optional(settings.path("ipv4_address")))));
        return attachments;
    }

    /** The name that a network has when the user runs the project. Docker resolves {@code ALIAS.NAME}. */
    private String engineName(String network) {
        return optional(stack.project().model().path("networks").path(network).path("name"))
                .orElse(stack.project().name() + "_" + network);
    }

    /** Every name under which the service could be found in the user's own project. */
    private Stream<String> names(ComposeService service) {
        int replica = stack.project().named(service.service()).indexOf(service) + 1;
        Stream<String> links = stack.services().stream().flatMap(other -> other.texts("links").stream())
                .map(link -> link.split(":")).filter(link -> link[0].equals(service.service()))
                .map(link -> link[link.length - 1]);
        return Stream.concat(links, Stream.of(service.name(), service.service(), "tasks." + service.service(),
                service.text("container_name"), service.text("hostname"),
                stack.project().name() + "-" + service.service() + "-" + replica));
    }

    /**
     * Returns the model for {@code docker compose up}.
     *
     * @param copies the directory on the engine's host that holds the copies of {@link Mounts#copied()}
     */
    public ObjectNode model(ServicePods pods, String copies) {
        ObjectNode model = JsonNodeFactory.instance.objectNode();
        ObjectNode services = model.putObject("services");
        stack.services().forEach(service -> services.set(service.name(), service(service, pods, copies)));
        ObjectNode volumes = model.putObject("volumes");
        // A volume's name, driver and options could lead to the user's data.
        Stream.concat(ComposeService.fields(stack.project().model().path("volumes")).keySet().stream(),
                stack.services().stream().filter(GlobalServices::isCopy).flatMap(copy -> copy.mounts().stream())
                        .filter(mount -> mount.path("type").asText().equals("volume") && mount.has("source"))
                        .map(mount -> mount.get("source").asText()))
                .forEach(name -> pods.labels().forEach(volumes.putObject(name).putObject("labels")::put));
        Stream.of("configs", "secrets").filter(stack.project().model()::has)
                .forEach(key -> model.set(key, stack.project().model().get(key)));
        return model;
    }

    private ObjectNode service(ComposeService service, ServicePods pods, String copies) {
        ObjectNode copy = service.definition().deepCopy();
        int node = stack.hosts().stream().map(host -> host.service().name()).toList().indexOf(service.name());
        copy.remove(REMOVED).remove(ComposeKeys.IGNORED.keys("services"));
        copy.put("image", stack.images().get(service.name())).put("container_name", pods.container(service.name()));
        ComposeStack.furtherImages(copy,
                (part, key) -> stack.replacement(service, part.path(key)).ifPresent(image -> part.put(key, image)));
        copy.withObject("/deploy").retain("resources");
        pods.labels().forEach(copy.withObject("/labels")::put);
        copy.putObject("logging").put("driver", "json-file").putObject("options").put("max-size", "512m");
        completeLimits(copy.withObject("/ulimits"), pods.openFiles());
        ObjectNode sysctls = copy.withObject("/sysctls");
        sysctls.remove(service.mapping("sysctls").keySet().stream().filter(name -> name.startsWith("net.")).toList());
        if (!service.texts("cap_drop").toString().matches("(?i).*(ALL|NET_RAW).*")) {
            copy.withArray("cap_drop").add("NET_RAW");
        }
        int host = service.sidecarOf().map(stack.names()::indexOf).orElse(node);
        copy.put("network_mode", "container:" + (host < 0 ? pods.clientPod(0) : pods.pod(host)));
        if (node < 0) {
            // Longhaul itself restarts a node that has crashed, because the engine would also undo a kill.
            copy.put("restart", jobRestart(service));
        } else if (!copy.has("pid") && pods.sharesPids(stack.images().get(service.name()), service.texts("entrypoint"),
                service.texts("command"))) {
            copy.put("pid", "container:" + pods.pod(node));
        }
        copy.set("depends_on", dependencies(service));
        mounts.rewrite(copy, copies);
        return copy;
    }

    private static void completeLimits(ObjectNode limits, Optional<OpenFiles> openFiles) {
        // Compose leaves a limit of 0 out of its JSON model, and then rejects that model.
        for (JsonNode limit : limits) {
            if (limit instanceof ObjectNode pair) {
                Stream.of("soft", "hard").forEach(key -> pair.putIfAbsent(key, pair.numberNode(0)));
            }
        }
        openFiles.ifPresent(limit -> limits.putIfAbsent("nofile",
                limits.objectNode().put("soft", limit.soft()).put("hard", limit.hard())));
    }

    /** A job must not start again when the engine does. */
    private static String jobRestart(ComposeService job) {
        return job.restartsAfter(1, 0) ? "on-failure" : "no";
    }

    /** Replaces a service by its replicas, and drops the services that the test leaves out. */
    private ObjectNode dependencies(ComposeService service) {
        ObjectNode all = JsonNodeFactory.instance.objectNode();
        ComposeService.fields(service.definition().path("depends_on")).forEach((name, how) -> stack.services().stream()
                .filter(other -> other.service().equals(name)).forEach(other -> all.set(other.name(), how)));
        return all;
    }
}
