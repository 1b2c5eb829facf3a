package dev.longhaul.chaos.container.compose;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.HostCommand;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A user's Compose project, after Compose has merged its files and resolved variables, paths and {@code env_file}. */
public final class ComposeProject {
    /** Limits the containers of a project, including replicas. */
    public static final int MAX_SERVICES = 50;
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern DOT_ENV_NAME = Pattern.compile("(?m)^[ \\t]*(?:export\\s+)?([\\w.-]+)\\s*[=:]");

    private final Source source;
    private final JsonNode model;
    private final String defaultPlatform;
    private final List<ComposeService> services = new ArrayList<>();
    private final Map<String, String> values = new TreeMap<>();
    private final Secrets secrets;

    /**
     * What Compose reads.
     *
     * @param files later files override earlier ones
     * @param variables for the {@code ${NAME}} placeholders in the files; they override the environment
     * @param directory the project directory, which holds {@code .env} and is the base of relative paths
     */
    public record Source(List<Path> files, Map<String, String> variables, List<String> profiles, Path directory) {
        /** The project directory is that of the first file. */
        public Source(List<Path> files, Map<String, String> variables, List<String> profiles) {
            this(files, variables, profiles, files.get(0).toAbsolutePath().normalize().getParent());
        }

        /** Returns this source with another project directory. */
        public Source in(Path other) {
            return new Source(files, variables, profiles, other.toAbsolutePath().normalize());
        }

        /** The variables may contain secrets. */
        @Override
        public String toString() {
            return files.toString();
        }
    }

    /**
     * Takes the output of {@code docker compose config --format json}.
     *
     * @param withoutEnvFiles the output for the same project without its {@code env_file} keys
     * @param variables the variables that Compose knew, including those of {@code .env}
     */
    public ComposeProject(Source source, JsonNode model, JsonNode withoutEnvFiles, Map<String, String> variables) {
        this.source = source;
        this.model = model;
        secrets = new Secrets();
        defaultPlatform = variables.getOrDefault("DOCKER_DEFAULT_PLATFORM", "");
        ComposeService.fields(model.path("services")).forEach(this::addReplicas);
        collectEnvironments(withoutEnvFiles);
        ComposeService.fields(model.path("secrets")).forEach((name, secret) -> {
            String value = secret.has("file")
                    ? Secrets.read(secret.get("file"))
                    : variables.getOrDefault(ComposeService.text(secret.path("environment")), "");
            values.put(name, value);
            secrets.addWithParts(value);
        });
        variables.forEach(secrets::addVariable);
        collectDotEnv(variables);
        secrets.search(model);
        secrets.addUnlabeled(model.path("services"));
        model.path("configs").findValues("file").stream().filter(JsonNode::isTextual)
                .forEach(file -> secrets.searchFiles(Path.of(ComposeService.text(file))));
    }

    /**
     * Has Compose read the project. No container engine is needed.
     *
     * @throws EngineException if Compose is missing or rejects the files
     */
    public static ComposeProject load(Source source) {
        source.files().forEach(YamlLimits::check);
        Map<String, String> variables = variables(source, "");
        try {
            JsonNode model = JSON.readTree(config(source, "", "--format=json"));
            // Compose 2 ignores --no-env-resolution, and its --no-interpolate rejects valid files.
            String reset = ComposeService.fields(model.path("services")).keySet().stream()
                    .map(name -> "'" + name + "': {env_file: !reset []}")
                    .collect(Collectors.joining(", ", "services: {", "}"));
            return new ComposeProject(source, model, JSON.readTree(config(source, reset, "--format=json")), variables);
        } catch (JsonProcessingException garbled) {
            throw new EngineException("'docker compose config' did not print JSON. Update Docker Compose");
        }
    }

    /** Returns these variables, with those of the environment and of a directory's {@code .env}. */
    public static Map<String, String> variables(Path directory, Map<String, String> given) {
        return variables(new Source(List.of(), given, List.of(), directory), "{name: longhaul, services: {}}");
    }

    private static Map<String, String> variables(Source source, String override) {
        Map<String, String> variables = new HashMap<>();
        config(source, override, "--environment").lines().map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2).forEach(pair -> variables.put(pair[0], pair[1]));
        return variables;
    }

    /** @param override the text of a last Compose file; empty for none */
    private static String config(Source source, String override, String... options) {
        List<String> arguments = new ArrayList<>(List.of("--project-directory=" + source.directory()));
        source.files().forEach(file -> arguments.add("--file=" + file.toAbsolutePath()));
        if (!override.isEmpty()) {
            arguments.add("--file=-");
        }
        source.profiles().forEach(profile -> arguments.add("--profile=" + profile));
        arguments.add("config");
        arguments.addAll(List.of(options));
        HostCommand.Result result = ComposeCli.find().run(arguments, source.variables(), override);
        if (result.status() != 0) {
            String files = source.files().stream().map(Path::toString).collect(Collectors.joining(", "));
            throw new EngineException("Docker Compose rejected " + (files.isEmpty() ? source.directory() : files) + ": "
                    + ConfigError.explain(result.errors()));
        }
        return result.output();
    }

    private void addReplicas(String name, JsonNode definition) {
        int replicas = definition.path("scale").asInt(definition.at("/deploy/replicas").asInt(1));
        if (replicas > MAX_SERVICES - services.size()) {
            throw new EngineException(source.files().get(0) + " defines more than " + MAX_SERVICES
                    + " containers. Lower the number of replicas, or use profiles");
        }
        for (int replica = 1; replica <= replicas; replica++) {
            services.add(new ComposeService(replicas == 1 ? name : name + "-" + replica, name, definition));
        }
    }

    private ComposeProject(ComposeProject original, List<ComposeService> containers) {
        source = original.source;
        model = original.model;
        defaultPlatform = original.defaultPlatform;
        secrets = original.secrets;
        services.addAll(containers);
        values.putAll(original.values);
    }

    /**
     * Returns this project with copies of a global service, which are named like replicas.
     *
     * @throws EngineException if that makes too many containers
     */
    public ComposeProject withCopies(ComposeService global, int count) {
        if (count - 1 > MAX_SERVICES - services.size()) {
            throw new EngineException(count + " copies of " + global.service() + " make more than " + MAX_SERVICES
                    + " containers. Use fewer regions, or disable services with profiles");
        }
        return new ComposeProject(this, services.stream().flatMap(one -> one.equals(global)
                ? GlobalServices.copies(this, one, count).stream()
                : Stream.of(one)).toList());
    }

    private void collectEnvironments(JsonNode withoutEnvFiles) {
        Set<String> ambiguous = new HashSet<>();
        for (ComposeService service : services) {
            JsonNode inline = withoutEnvFiles.path("services").path(service.service()).path("environment");
            service.mapping("environment").forEach((name, value) -> {
                values.put(service.service() + "." + name, value);
                if (!value.equals(values.computeIfAbsent(name, first -> value))) {
                    ambiguous.add(name);
                }
                if (!inline.hasNonNull(name)) {
                    secrets.add(value);
                }
            });
        }
        values.keySet().removeAll(ambiguous);
    }

    /**
     * A value of {@code .env} counts like one of an {@code env_file} where it reaches a service. Those that only
     * choose an image or a published port must stay readable. Compose has resolved the quotes and references.
     */
    private void collectDotEnv(Map<String, String> variables) {
        List<String> used = new ArrayList<>();
        Stream.of("environment", "args", "command", "entrypoint", "test", "content")
                .flatMap(key -> model.findValues(key).stream())
                .forEach(part -> (part.isContainerNode() ? part : List.of(part))
                        .forEach(value -> used.add(ComposeService.text(value))));
        DOT_ENV_NAME.matcher(Secrets.read(TextNode.valueOf(source.directory().resolve(".env").toString()))).results()
                .map(name -> variables.getOrDefault(name.group(1), ""))
                .filter(value -> used.stream().anyMatch(text -> text.contains(value))).forEach(secrets::add);
    }

    /** For a generated project: sets what requests can use, and hides further secrets. */
    public void replaceValues(Map<String, String> usable, Set<String> hidden) {
        values.clear();
        values.putAll(usable);
        hidden.forEach(secrets::add);
    }

    public Source source() {
        return source;
    }

    public JsonNode model() {
        return model;
    }

    /** The name under which the user's own {@code docker compose up} would run the project. */
    public String name() {
        return model.path("name").asText();
    }

    /** All containers, ordered by service. */
    public List<ComposeService> services() {
        return List.copyOf(services);
    }

    /** The container with this name, or all replicas of the service with this name. */
    public List<ComposeService> named(String name) {
        return services.stream().filter(one -> one.name().equals(name) || one.service().equals(name)).toList();
    }

    /** The platform of a service's image, such as {@code linux/amd64}; empty for the engine's own. */
    String platform(ComposeService service) {
        return service.definition().path("platform").asText(defaultPlatform);
    }

    /** Whether another service waits for this one to complete, which makes it an init container. */
    public boolean isAwaited(ComposeService job) {
        return services.stream()
                .anyMatch(other -> "service_completed_successfully".equals(other.dependencies().get(job.service())));
    }

    /**
     * What requests can use: each Compose secret by name, and each environment variable as {@code SERVICE.NAME}, and
     * also as {@code NAME} if it has the same value in all services that set it.
     */
    public Map<String, String> values() {
        return Map.copyOf(values);
    }

    /** The values that no output may show. */
    public Set<String> secrets() {
        return secrets.values();
    }
}
