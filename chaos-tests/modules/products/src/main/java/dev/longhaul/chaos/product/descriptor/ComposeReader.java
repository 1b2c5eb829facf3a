package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.cluster.SystemUnderTest.Port;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.compose.ComposeProject;
import dev.longhaul.chaos.container.compose.ComposeService;
import dev.longhaul.chaos.container.compose.ComposeStack;
import dev.longhaul.chaos.container.kubernetes.Kubernetes;
import dev.longhaul.chaos.product.descriptor.ComposeFile.Endpoint;
import dev.longhaul.chaos.product.descriptor.Operation.Kind;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor.RoleSources;
import dev.longhaul.chaos.product.tuning.ProductSettings;
import dev.longhaul.regions.World;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.UserPaths;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a file with a {@code compose} key into a descriptor that has one process type for each service. The descriptor
 * declares no leader, so the system is judged by what its clients see. Keys: {@code docs/reference/compose.md}.
 */
final class ComposeReader {
    static final List<String> KEYS = List.of(ComposeFile.KEY, "name", "title", "variables", "profiles", "images",
            "topology", "regions", "jobs", "without", "shared", "failover", "clients", "setup", "write", "read",
            "delete", Declaration.KEY, "leader", "category", "directory", ApplicationForms.KEY, NamedProcedures.KEY,
            "storesData", KubernetesPlacement.KEY);
    static final String[] CLIENTS = {"connect", "tls", "headers", "jdbc", "libraries", "vendored", "program", "image",
            "environment", "copy", ClientSetup.EXPIRED, ClientSetup.LOGIN_PROBES};
    private static final String DEFAULT_TOPOLOGY = "us-eu-ap";
    private static final long SECOND = 1_000_000_000;
    private static final long DEFAULT_FAILOVER = 15 * SECOND;
    private static final long MAX_FAILOVER = 600 * SECOND;
    static final Pattern SECRET = Pattern.compile("\\$\\{secret\\.([^}|]+)");

    private final Path path;
    private final Fields file;
    private final Fields clients;
    private final Spots spots;
    private final Optional<KubernetesPlacement> kubernetes;
    private final ComposeProject project;
    private final Map<String, String> values = new HashMap<>();
    private final Set<String> secrets = new HashSet<>();

    private ComposeReader(String shownName, Path path, Yaml document) {
        this.path = path.toAbsolutePath().normalize();
        file = Fields.of(shownName, "", document, KEYS);
        clients = file.fields("clients", CLIENTS);
        spots = Spots.of(shownName, document);
        kubernetes = Forms.optional(file, KubernetesPlacement.KEY,
                key -> new KubernetesPlacement(file, this.path.getParent(), load(topology()), failover()));
        project = kubernetes.map(KubernetesPlacement::project).orElseGet(this::loadProject);
        project.secrets().forEach(Redaction::register);
        // Only the values that a request uses are secrets of the cluster. The others may be as common as "1".
        Stream.concat(SECRET.matcher(document.toString()).results().map(match -> match.group(1)),
                CurlCommand.variablesIn(document))
                .filter(project.values()::containsKey).forEach(name -> values.put(name, project.values().get(name)));
        project.values().keySet().forEach(name -> secrets.add(Template.SECRET + name));
    }

    /** @throws ProfileException with the place of the mistake and its fix */
    static SystemDescriptor read(String shownName, Path path, Yaml document) {
        return new ComposeReader(shownName, path, document).descriptor();
    }

    private ComposeProject loadProject() {
        List<Path> files = new ArrayList<>();
        for (String name : ComposePlacement.oneOrMore(file, ComposeFile.KEY)) {
            files.add(path.resolveSibling(name).normalize());
            if (!Files.isRegularFile(files.get(files.size() - 1))) {
                throw file.errorAt(ComposeFile.KEY, name, "no such file in " + path.getParent());
            }
        }
        if (files.isEmpty()) {
            throw file.error(ComposeFile.KEY, "name the Compose file, such as compose.yaml");
        }
        Map<String, String> variables = new HashMap<>();
        Forms.optional(file, "variables", file::fields).ifPresent(named -> named.keys().forEach(name -> {
            if (!name.matches("(?!DOCKER_|COMPOSE_|LD_|PATH$|HOME$)[A-Za-z_]\\w*")) {
                throw named.error(name, "this file cannot set that variable. Export it in your shell instead.");
            }
            variables.put(name, Forms.whole(named, name));
        }));
        Optional<Path> directory = Forms.optional(file, "directory", file::text).map(path::resolveSibling);
        if (directory.isPresent() && !Files.isDirectory(directory.get())) {
            throw file.error("directory", "no such directory. Give a path relative to " + path.getParent());
        }
        ComposeProject.Source source = new ComposeProject.Source(files, variables,
                ComposePlacement.oneOrMore(file, "profiles"));
        try {
            return ComposePlacement.withListedCopies(file,
                    ComposeProject.load(directory.map(source::in).orElse(source)));
        } catch (EngineException rejected) {
            throw Forms.rejected(file, ComposeFile.KEY, rejected);
        }
    }

    private SystemDescriptor descriptor() {
        String topology = topology();
        ServicePlacement placement = kubernetes.isPresent()
                ? kubernetes.get()
                : new ComposePlacement(file, project, load(topology));
        Map<Integer, List<Integer>> endpoints = placement.connect(clients);
        ComposeRequests requests = new ComposeRequests(file, clients, placement, secrets,
                endpoints.values().stream().flatMap(List::stream).distinct().toList());
        Map<Kind, Operation> operations = requests.operations();
        Operation write = operations.get(Kind.PUT);
        Operation read = operations.get(Kind.GET);
        List<Endpoint> leaderAt = requests.leaderTargets();
        ComposeStack stack = placement.stack(service -> images(service).get(0));
        long failover = failover();
        ClientSetup setup = ClientSetup.read(file, clients, secrets, requests.steps());
        Stream<Ask> asks = Stream.of(operations.values().stream().flatMap(Operation::asks),
                requests.steps().stream().map(SetUpStep::ask),
                setup.declaration().stream().map(declaration -> declaration.step().ask()),
                requests.leader().stream().map(Poll::ask)).flatMap(each -> each);
        Set<String> methods = asks.map(Ask::method).collect(Collectors.toSet());
        String name = name();
        List<String> stores = dataStores(stack);
        return new SystemDescriptor(name, file.has("title") ? file.text("title") : name, "", "", false,
                stack.services().stream().map(service -> kind(service, stores)).toList(), Map.of(), Map.of(),
                Optional.of(TimingForms.fixed(failover)),
                new SetUpStep(SetUpStep.At.ANY, false, false, read.ask(), read.answers().get(0).when(), failover,
                        Map.of()),
                requests.steps(), new RoleSources(Optional.empty(), requests.leader().stream().toList(), false, true),
                operations, Optional.empty(), jdbc(methods), program(methods),
                new Requirements(new Libraries(ComposePlacement.oneOrMore(clients, "libraries"), Optional.empty(),
                        spots.at("clients.libraries"), Forms.optional(clients, "vendored", clients::text)), Map.of(),
                        Forms.yes(clients, "tls")),
                List.of(), OptionalLong.empty(), spots, Map.of(),
                Optional.of(new ComposeFile(stack, topology, failover, endpoints, requests.stepTargets(), leaderAt,
                        Map.copyOf(values),
                        stack.services().stream().collect(Collectors.toMap(ComposeService::name, this::images)))),
                Procedures.only(ApplicationForms.read(file, spots, clients, write.ask(), secrets),
                        NamedProcedures.read(file), setup),
                Forms.optional(file, "category", file::text).orElse(""), ProductSettings.NONE)
                .in(path.getParent());
    }

    /** A file called {@code longhaul.yaml} takes the name of its project. */
    private String name() {
        String stem = ProjectFiles.stem(path);
        String name = file.has("name") ? file.text("name") : stem.equals(SystemFiles.OWN) ? project.name() : stem;
        if (!name.matches("\\w[\\w.-]{0,62}") || name.equals(SystemFiles.OWN)) {
            throw file.error("name", "'" + name + "' cannot name a system. Set 'name' to a word of letters, digits and"
                    + " hyphens, such as my-cluster.");
        }
        return name;
    }

    private long failover() {
        long usual = file.has(KubernetesPlacement.KEY) ? Kubernetes.FAILOVER.toNanos() : DEFAULT_FAILOVER;
        return file.has("failover") ? file.duration("failover", SECOND, MAX_FAILOVER) : usual;
    }

    private String topology() {
        String text = file.has("topology") ? file.text("topology") : DEFAULT_TOPOLOGY;
        return UserPaths.isPath(text) ? path.resolveSibling(text).toString() : text;
    }

    private World load(String topology) {
        try {
            return World.load(topology);
        } catch (ProfileException wrong) {
            throw file.error("topology", wrong.getMessage());
        }
    }

    private ProcessKind kind(ComposeService service, List<String> stores) {
        return new ProcessKind(service.name(), images(service), Optional.empty(), Optional.empty(), List.of(),
                List.of(new Port(ComposeStack.CLIENT_PORT, false, true)), List.of(), Map.of(), Map.of(),
                Optional.empty(), Optional.empty(), List.of(), Map.of(), List.of(), false,
                stores.contains(service.name()));
    }

    private List<String> dataStores(ComposeStack stack) {
        List<String> listed = ComposePlacement.oneOrMore(file, "storesData");
        for (String name : listed) {
            if (!stack.names().contains(name)) {
                throw file.errorAt("storesData", name, "no region has a service '" + name + "'. Use one of "
                        + String.join(", ", stack.names()) + ".");
            }
        }
        return listed;
    }

    private List<String> images(ComposeService service) {
        if (kubernetes.isPresent()) {
            return kubernetes.get().nodeImages();
        }
        Optional<Fields> replaced = Forms.optional(file, "images", file::fields);
        List<String> valid = project.services().stream().flatMap(ComposeReader::imageKeys).distinct().toList();
        replaced.ifPresent(named -> named.keys().stream().filter(key -> !valid.contains(key)).findFirst()
                .ifPresent(key -> {
                    throw named.error(key, "the Compose file has no service or image with this name"
                            + Nearest.hint(key, valid) + " (valid names: " + String.join(", ", valid) + ")");
                }));
        return replaced.flatMap(named -> imageKeys(service).filter(named::has)
                .map(key -> ComposePlacement.oneOrMore(named, key)).filter(names -> !names.isEmpty()).findFirst())
                .orElseGet(() -> List.of(ComposeStack.imageOf(project, service)));
    }

    /** An entry of {@code images} names a service, or an image with or without its tag. */
    private static Stream<String> imageKeys(ComposeService service) {
        String image = service.text("image");
        return Stream.of(service.service(), image, image.replaceFirst("(:[^/@]*)?(@.*)?$", ""))
                .filter(key -> !key.isEmpty());
    }

    private Optional<Template> jdbc(Set<String> methods) {
        if (!methods.contains("SQL")) {
            return Optional.empty();
        }
        require("jdbc", "SQL", "jdbc:postgresql://${address}/postgres?user=postgres");
        Set<String> known = new HashSet<>(secrets);
        known.add(SystemReader.ADDRESS);
        return Optional.of(Forms.template(clients, "jdbc", known));
    }

    private Optional<ClientProgram> program(Set<String> methods) {
        if (methods.contains("PROGRAM")) {
            if (methods.contains(Protocol.IN_REGION)) {
                throw file.error("clients", "a file cannot have both PROGRAM and RUN requests. Use EXEC in steps.");
            }
            require("program", "PROGRAM", "{command: [python3, client.py], images: [python:3]}");
            return Optional.of(new ProgramForms(clients.fields("program", ProgramForms.KEYS), secrets, Map.of())
                    .read(spots, true));
        }
        if (!methods.contains(Protocol.IN_REGION)) {
            return Optional.empty();
        }
        require("image", Protocol.IN_REGION, "the name of a service whose image has the command");
        List<String> images = project.named(clients.text("image")).stream().findFirst().map(this::images)
                .orElseGet(() -> replaced(clients.text("image")));
        return Optional.of(new ClientProgram(List.of("/bin/sh"), Forms.templatesByName(clients, "environment", secrets),
                Optional.empty(), spots.at("clients.image"), images, ProgramForms.copied(clients)));
    }

    /** Clients that use an image of a release also use its replacement. */
    private List<String> replaced(String image) {
        return kubernetes.flatMap(release -> Forms.optional(file, "images", file::fields))
                .flatMap(named -> named.keys().stream()
                        .filter(key -> image.matches(Pattern.quote(key) + "([:@][^/]*)?")).findFirst()
                        .map(key -> ComposePlacement.oneOrMore(named, key)))
                .orElse(List.of(image));
    }

    private void require(String key, String method, String example) {
        if (!clients.has(key)) {
            throw file.error("clients", "the key '" + key + "' is missing, and " + method + " requests need it."
                    + " Example: " + example);
        }
    }
}
