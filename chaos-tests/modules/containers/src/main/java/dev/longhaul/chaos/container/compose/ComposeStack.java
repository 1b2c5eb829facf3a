package dev.longhaul.chaos.container.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.container.Engine;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.HostCommand;
import dev.longhaul.chaos.container.Images;
import dev.longhaul.chaos.container.LaunchChange;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The part of a Compose project that a test runs.
 *
 * @param nodes the services that have a region, by node id
 * @param jobs init containers, sidecars and other services that no fault targets
 * @param images the image of each container, by its name
 * @param shared the targets of mounts that several regions may write, because they carry no cluster data
 * @param platform present if the services are only the machines on which the system runs
 */
public record ComposeStack(ComposeProject project, List<Node> nodes, List<ComposeService> jobs,
        Map<String, String> images, List<String> shared, Optional<Platform> platform) {
    /** The name of the port to which clients connect. Other ports of a node are named by their number. */
    public static final String CLIENT_PORT = "client";
    /** How the name of each image that {@link #build()} makes begins. */
    public static final String BUILT_IMAGE = "longhaul/compose:";
    private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(30);

    public ComposeStack(ComposeProject project, List<Node> nodes, List<ComposeService> jobs, Map<String, String> images,
            List<String> shared) {
        this(project, nodes, jobs, images, shared, Optional.empty());
    }

    /**
     * A service that has a region.
     *
     * @param region the region's position in the topology, from 0
     * @param ports the ports to which Longhaul connects; the first is the one for clients
     */
    public record Node(ComposeService service, int region, List<Integer> ports) {
        /** The number of a named port. */
        public int port(String name) {
            return name.equals(CLIENT_PORT) ? ports.get(0) : Integer.parseInt(name);
        }
    }

    /** The nodes, followed by the jobs. */
    public List<ComposeService> services() {
        return Stream.concat(nodes.stream().map(Node::service), jobs.stream()).toList();
    }

    /** The services that have a network namespace of their own: the nodes, followed by the platform's hub. */
    public List<Node> hosts() {
        return Stream.concat(nodes.stream(), platform.flatMap(Platform::hub).stream()).toList();
    }

    /** The names of the nodes, by node id. */
    public List<String> names() {
        return nodes.stream().map(node -> node.service().name()).toList();
    }

    /** Returns this stack with the images of its {@link #services()}, in that order. */
    public ComposeStack withImages(List<String> resolved) {
        List<ComposeService> all = services();
        return new ComposeStack(project, nodes, jobs, IntStream.range(0, all.size()).boxed()
                .collect(Collectors.toMap(index -> all.get(index).name(), resolved::get)), shared, platform);
    }

    /** The engine allows a static subnet only once, so only one cluster of such a stack can run at a time. */
    public boolean hasStaticSubnet() {
        return new IsolatedModel(this, new Mounts(this)).networks().stream().anyMatch(one -> one.subnet().isPresent());
    }

    /** Names each service that needs {@code -Dprivileged}, with the reason. */
    public List<String> privileges() {
        return platform.map(Platform::privileges).orElseGet(() -> Hazards.privileges(project, services()));
    }

    /** The lines that tell the user about ignored and doubtful keys, and about a static subnet. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>(
                platform.map(Platform::warnings).orElseGet(() -> Hazards.warnings(project, services())));
        nodes.stream().map(Node::service).filter(one -> GlobalServices.isGlobal(one) && !GlobalServices.isCopy(one)
                && !GlobalServices.isConstrained(one) && GlobalServices.obstacle(project, one).isEmpty()
                && nodes.stream().anyMatch(node -> node.region() != nodes.get(0).region()))
                .forEach(one -> warnings.add(one + " runs on every machine (deploy.mode: global), but this test has one"
                        + " copy, which may be a single point of failure. Under 'regions', list " + one
                        + "-1 in the first"
                        + " region, " + one + "-2 in the second, and so on."));
        if (hasStaticSubnet()) {
            warnings.add(project.name() + " has a static subnet, so a run uses one cluster at a time.");
        }
        return warnings;
    }

    /** The image that the Compose file gives a service. A build gets a tag of ours, so it replaces no user's image. */
    public static String imageOf(ComposeProject project, ComposeService service) {
        return builder(project, service).map(built -> BUILT_IMAGE + UUID.nameUUIDFromBytes(
                (built.definition().get("build") + project.platform(built)).getBytes(StandardCharsets.UTF_8)))
                .orElse(service.text("image"));
    }

    /** One service may build an image that others only name. */
    private static Optional<ComposeService> builder(ComposeProject project, ComposeService service) {
        return Stream.concat(Stream.of(service), project.services().stream()
                .filter(other -> other.definition().has("image") && other.text("image").equals(service.text("image"))))
                .filter(candidate -> candidate.definition().has("build")).findFirst();
    }

    /**
     * Builds the images of the services that have a {@code build} key, unless the user has replaced them.
     *
     * @throws EngineException if a build fails; the message may contain secrets
     */
    public void build() {
        ObjectNode model = JsonNodeFactory.instance.objectNode();
        ObjectNode builds = model.putObject("services");
        Set<String> tags = new HashSet<>();
        for (ComposeService service : services()) {
            String tag = imageOf(project, service);
            builder(project, service).filter(built -> tag.equals(images.get(service.name())) && tags.add(tag))
                    .ifPresent(built -> builds.set(built.service(), buildOnly(built).put("image", tag)));
        }
        if (builds.isEmpty()) {
            return;
        }
        Optional.ofNullable(project.model().get("secrets")).ifPresent(secrets -> model.set("secrets", secrets));
        HostCommand.Result result = ComposeCli.await(compose("longhaul-build", model, Map.of(), "build"),
                BUILD_TIMEOUT);
        if (result.status() != 0) {
            throw new EngineException("'docker compose build' failed: " + ComposeCli.reason(result));
        }
    }

    static ObjectNode buildOnly(ComposeService service) {
        ObjectNode definition = service.definition().<ObjectNode>deepCopy().retain("build", "platform");
        definition.withObject("/build").remove(ComposeKeys.IGNORED.keys("services.build"));
        return definition;
    }

    /**
     * Pulls the images of services that have a platform, and those of hooks and mounts. The run finds the others.
     *
     * @param candidates the images that each container may use, by its name
     * @throws EngineException if an image is unavailable
     */
    public void pull(Map<String, List<String>> candidates) {
        platform.ifPresent(Platform::pull);
        for (ComposeService service : services()) {
            String platform = project.platform(service);
            String cure = "load the image, or change it in the service " + service.service();
            if (!platform.isEmpty()) {
                Images.anyOf(Engine.find(), candidates.get(service.name()), platform, cure + " (" + platform + ")");
            }
            furtherImages(service.definition(), (part, key) -> {
                if (replacement(service, part.path(key)).isEmpty()) {
                    Images.anyOf(Engine.find(), List.of(ComposeService.text(part.path(key))), platform, cure);
                }
            });
        }
    }

    /** Visits each hook and mount of a service that has an image, with the key that names the image. */
    static void furtherImages(JsonNode service, BiConsumer<ObjectNode, String> visitor) {
        service.path("pre_start").forEach(hook -> visitor.accept((ObjectNode) hook, "image"));
        ComposeService.items(service.path("volumes")).stream().filter(one -> one.path("type").asText().equals("image"))
                .forEach(mount -> visitor.accept((ObjectNode) mount, "source"));
    }

    /** If a hook or mount uses the image of a service, returns the image that this service has in the test. */
    Optional<String> replacement(ComposeService owner, JsonNode image) {
        return Stream.concat(Stream.of(owner), services().stream())
                .filter(one -> List.of("", one.text("image"), project.name() + "-" + one.service())
                        .contains(ComposeService.text(image)))
                .findFirst().map(one -> images.get(one.name()));
    }

    /** Has Compose create and start the containers of a model, in the order of their dependencies. */
    public CompletableFuture<HostCommand.Result> up(String name, JsonNode model, String run) {
        // The janitor kills every process that has the run's label in its environment.
        return compose(name, model, Map.of(Engine.RUN, run), "up", "--detach", "--no-build", "--pull=never");
    }

    /** Has Compose replace the container of one node. Its volumes stay. */
    public void recreate(String name, JsonNode model, String run, int node, LaunchChange change) {
        JsonNode changed = model.deepCopy();
        ObjectNode service = (ObjectNode) changed.path("services").path(names().get(node));
        if (!change.files().isEmpty() || !change.arguments().isEmpty() && !service.path("command").isArray()) {
            throw new EngineException("a Compose service takes 'image' and 'environment', and 'arguments' if it has a"
                    + " 'command'. To edit a file on a writable mount, use a 'run' step before the stop.");
        }
        change.image().ifPresent(image -> service.put("image", image));
        change.arguments().forEach(word -> service.withArray("/command").add(word.replace("$", "$$")));
        change.environment()
                .forEach((key, value) -> service.withObject("/environment").put(key, value.replace("$", "$$")));
        HostCommand.Result result = ComposeCli.await(compose(name, changed, Map.of(Engine.RUN, run), "up", "--detach",
                "--no-build", "--pull=never", "--no-deps", "--force-recreate", "--", names().get(node)), BUILD_TIMEOUT);
        if (result.status() != 0) {
            throw new EngineException("'docker compose up' failed: " + ComposeCli.reason(result));
        }
    }

    /** The model goes through the standard input, so that its secrets reach no file. */
    private CompletableFuture<HostCommand.Result> compose(String name, JsonNode model, Map<String, String> more,
            String... command) {
        Map<String, String> environment = new HashMap<>(project.source().variables());
        environment.putAll(more);
        environment.put("DOCKER_HOST", Engine.address());
        List<String> arguments = new ArrayList<>(List.of("--ansi=never", "--project-name=" + name,
                "--project-directory=" + project.source().directory(), "--file=-"));
        arguments.addAll(List.of(command));
        return ComposeCli.find().start(arguments, environment, model.toString(), project.secrets());
    }
}
