package dev.longhaul.chaos.container.kubernetes;

import static dev.longhaul.chaos.container.kubernetes.Documents.items;
import static dev.longhaul.chaos.container.kubernetes.Documents.kind;
import static dev.longhaul.chaos.container.kubernetes.Documents.name;

import com.fasterxml.jackson.databind.JsonNode;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.compose.Secrets;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The Kubernetes objects of a {@link Release}. */
public final class Manifests {
    private static final String STATEFUL_SET = "StatefulSet";
    private static final int MAX_REPLICAS = 100;
    private static final Pattern CAPABILITY = Pattern.compile("(?i)\\b(?:CAP_)?(ALL|SYS_ADMIN|DAC_READ_SEARCH)\\b");

    private final List<JsonNode> objects;
    private final String namespace;

    /** Drops tests and the hooks of other operations than an installation. */
    Manifests(List<JsonNode> documents, String namespace) {
        this(documents, namespace, "install");
    }

    Manifests(List<JsonNode> documents, String namespace, String operation) {
        this.namespace = namespace;
        objects = documents.stream().flatMap(Manifests::flatten).filter(one -> one.has("kind"))
                .filter(one -> hook(one).isEmpty() || hook(one).contains("-" + operation)).toList();
        if (replicas() > MAX_REPLICAS) {
            throw new EngineException("the release has more than " + MAX_REPLICAS + " pods. Lower its replicas");
        }
    }

    private static Stream<JsonNode> flatten(JsonNode object) {
        return object.path("items").isArray()
                ? items(object.get("items")).flatMap(Manifests::flatten)
                : Stream.of(object);
    }

    static String hook(JsonNode object) {
        return object.at("/metadata/annotations/helm.sh~1hook").asText();
    }

    public List<JsonNode> objects() {
        return objects;
    }

    String namespace(JsonNode object) {
        String own = object.at("/metadata/namespace").asText("");
        return own.isEmpty() ? namespace : own;
    }

    Stream<JsonNode> of(String... kinds) {
        return objects.stream().filter(one -> List.of(kinds).contains(kind(one)));
    }

    static JsonNode podSpec(JsonNode object) {
        return object.at(switch (kind(object)) {
            case "Pod" -> "/spec";
            case "CronJob" -> "/spec/jobTemplate/spec/template/spec";
            default -> "/spec/template/spec";
        });
    }

    static Stream<JsonNode> containers(JsonNode object) {
        return Stream.of("containers", "initContainers").flatMap(key -> items(podSpec(object).path(key)))
                .filter(container -> container.hasNonNull("image"));
    }

    public List<String> images() {
        return objects.stream().flatMap(Manifests::containers).map(one -> one.get("image").asText()).distinct()
                .toList();
    }

    private long replicas() {
        return of(STATEFUL_SET, "Deployment").mapToLong(Manifests::replicas).sum();
    }

    static int replicas(JsonNode workload) {
        return Math.max(0, workload.at("/spec/replicas").asInt(1));
    }

    /** Only the pods of a StatefulSet have names that are known in advance. */
    static List<String> pods(JsonNode workload) {
        int first = workload.at("/spec/ordinals/start").asInt();
        return IntStream.range(0, kind(workload).equals(STATEFUL_SET) ? replicas(workload) : 0)
                .mapToObj(index -> name(workload) + "-" + (first + index)).toList();
    }

    public List<String> pods() {
        return objects.stream().flatMap(one -> pods(one).stream()).toList();
    }

    /** Each {@code SERVICE:PORT} that has a cluster IP. */
    public List<String> servicePorts() {
        return of("Service").flatMap(Manifests::ports).toList();
    }

    private static Stream<String> ports(JsonNode service) {
        return items(service.at("/spec/ports")).filter(port -> !isHeadless(service))
                .filter(port -> port.path("protocol").asText("TCP").equals("TCP"))
                .map(port -> name(service) + ":" + port.path("port").asInt());
    }

    private static boolean isHeadless(JsonNode service) {
        return service.at("/spec/clusterIP").asText().equals("None") || service.path("spec").has("externalName");
    }

    private String configuration(JsonNode workload) {
        List<String> used = podSpec(workload).findValuesAsText("name");
        return Stream.concat(containers(workload).flatMap(container -> Stream.concat(
                Stream.of("image=" + container.get("image").asText(), Stream.of("command", "args")
                        .flatMap(key -> items(container.path(key))).map(JsonNode::asText)
                        .collect(Collectors.joining(" "))),
                items(container.path("env")).map(one -> one.path("name").asText() + "=" + one.path("value").asText()))),
                of("ConfigMap").filter(map -> used.contains(name(map))).flatMap(map -> items(map.path("data")))
                        .map(JsonNode::asText))
                .collect(Collectors.joining("\n")).replaceAll("(?m)^\\s*#.*", "");
    }

    /** The values of the Secrets, each under {@code SECRET.KEY}. */
    public Map<String, String> secretValues() {
        Map<String, String> values = new TreeMap<>();
        of("Secret").forEach(secret -> values.putAll(values(secret)));
        return values;
    }

    public static Map<String, String> values(JsonNode secret) {
        Map<String, String> values = new TreeMap<>();
        secret.path("data").properties()
                .forEach(one -> values.put(name(secret) + "." + one.getKey(), decoded(one.getValue().asText(""))));
        secret.path("stringData").properties()
                .forEach(one -> values.put(name(secret) + "." + one.getKey(), one.getValue().asText("")));
        return values;
    }

    private static String decoded(String base64) {
        try {
            return new String(Base64.getDecoder().decode(base64.replaceAll("\\s", "")), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException invalid) {
            return base64;
        }
    }

    /** Tells the versions of a remote chart apart, if the release names none. */
    List<String> chartVersions() {
        return Stream.concat(images().stream(),
                objects.stream().map(one -> one.at("/metadata/labels/helm.sh~1chart").asText())).distinct().sorted()
                .toList();
    }

    /** What no output may show: the Secrets, and passwords in variables, commands and ConfigMaps. */
    Set<String> secrets() {
        Secrets secrets = new Secrets();
        secretValues().values().forEach(secrets::addWithParts);
        objects.stream().flatMap(Manifests::containers).flatMap(one -> items(one.path("env")))
                .forEach(one -> secrets.addVariable(one.path("name").asText(), one.path("value").asText("")));
        objects.forEach(one -> secrets.search(configuration(one)));
        return secrets.values();
    }

    /** Names each object whose pods can take control of their node, with the reasons. */
    public List<String> privileged() {
        List<String> found = new ArrayList<>();
        objects.stream().filter(one -> !kind(one).equals("CustomResourceDefinition")).forEach(object -> {
            JsonNode spec = object.path("spec");
            Set<String> reasons = new LinkedHashSet<>();
            Stream.of("privileged", "hostNetwork", "hostPID", "hostIPC")
                    .filter(key -> spec.findValues(key).stream().anyMatch(JsonNode::asBoolean)).forEach(reasons::add);
            spec.findValues("hostPath").forEach(mount -> reasons.add("hostPath " + mount.path("path").asText()));
            spec.findValues("capabilities").forEach(set -> CAPABILITY.matcher(set.path("add").toString()).results()
                    .forEach(match -> reasons.add("capability " + match.group(1))));
            if (!reasons.isEmpty()) {
                found.add(kind(object) + " " + name(object) + " (" + String.join(", ", reasons) + ")");
            }
        });
        return found;
    }

    /** Names each Secret and ConfigMap that a pod requires and these objects lack, as in "the Secret license". */
    public List<String> missing() {
        List<String> present = of("Secret", "ConfigMap").map(one -> "the " + kind(one) + " " + name(one)).toList();
        return objects.stream().map(Manifests::podSpec)
                .flatMap(spec -> Stream.concat(required(spec, "secret", "Secret"),
                        required(spec, "configMap", "ConfigMap")))
                .filter(one -> !present.contains(one) && !one.endsWith(" kube-root-ca.crt")).distinct().toList();
    }

    private static Stream<String> required(JsonNode spec, String key, String kind) {
        return Stream.of(key, key + "Ref", key + "KeyRef").flatMap(field -> spec.findValues(field).stream())
                .filter(reference -> !reference.path("optional").asBoolean())
                .map(reference -> reference.path("secretName").asText(reference.path("name").asText("")))
                .filter(name -> !name.isEmpty()).map(name -> "the " + kind + " " + name);
    }
}
