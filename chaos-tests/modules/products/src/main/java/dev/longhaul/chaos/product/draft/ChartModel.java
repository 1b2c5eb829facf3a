package dev.longhaul.chaos.product.draft;

import static dev.longhaul.chaos.product.draft.ChartObject.items;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.longhaul.chaos.container.kubernetes.Kubernetes;
import dev.longhaul.chaos.container.kubernetes.Manifests;
import dev.longhaul.chaos.product.draft.Recipe.Role;
import dev.longhaul.chaos.product.draft.Workload.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Translates the objects of a Kubernetes release into workloads. Clients reach those through Services. */
final class ChartModel implements Model {
    private static final Pattern CONTROLLER = Pattern
            .compile("(?<![a-z])(operator|controller|injector|webhooks?|csi)(?![a-z])");
    private static final Pattern COMMON_WORD = Pattern
            .compile(".{0,2}|helm|charts?|cluster|server|k8s|kubernetes|oss|docker|enterprise|community|release");
    private static final int DAEMONS = 3;
    private static final int MAX_REPLICAS = 100;

    private final List<ChartObject> objects;
    private final String chart;
    private final List<Route> routes;
    private final List<ChartObject> servers;
    private final List<Workload> workloads = new ArrayList<>();
    private final Map<String, String> values;

    /**
     * @param chart the name of the chart
     * @param chosen the name of an object that is a server, whatever it looks like
     */
    ChartModel(Manifests manifests, String chart, Optional<String> chosen) {
        this.chart = chart;
        objects = manifests.objects().stream().map(ChartObject::new).toList();
        values = manifests.secretValues();
        List<ChartObject> running = candidates().stream().filter(ChartObject::keepsRunning).toList();
        List<Route> all = of("Service").flatMap(service -> Route.of(service, running)).toList();
        Predicate<ChartObject> named = one -> chosen.equals(Optional.of(one.name()));
        routes = all.stream().filter(route -> named.test(route.workload()) || !isController(route.workload())
                && !isBackend(route, "MutatingWebhookConfiguration", "ValidatingWebhookConfiguration", "APIService"))
                .toList();
        servers = Routes.prefer(Routes.prefer(candidates(), named.or(this::isServer)),
                named.or(one -> !isController(one) || one.isOperated()));
        objects.stream().filter(one -> servers.contains(one) || !one.containers().isEmpty()).forEach(this::add);
    }

    List<ChartObject> objects() {
        return objects;
    }

    Stream<ChartObject> of(String... kinds) {
        return objects.stream().filter(one -> one.is(kinds));
    }

    /** The objects that can be tested. */
    List<ChartObject> candidates() {
        return objects.stream().filter(one -> (one.keepsRunning() || one.isOperated()) && replicas(one) > 0).toList();
    }

    ChartObject owner(Group group) {
        return servers.stream().filter(one -> one.name().equals(group.first().set())).findFirst().orElseThrow();
    }

    /** Whether its pods act on Kubernetes objects, instead of serving clients. */
    boolean isController(ChartObject one) {
        return one.keepsRunning() && !one.is("StatefulSet") && (Recipe.finds(CONTROLLER,
                one.name().replaceFirst(".*-", "") + " " + one.containers().get(0).path("image").asText())
                || one.containers().get(0).toString().contains("-leader-elect"));
    }

    private boolean isServer(ChartObject one) {
        return one.isOperated()
                ? size(one).isPresent()
                : one.is("StatefulSet") || routes(one).anyMatch(route -> !route.isInternal());
    }

    private Stream<Route> routes(ChartObject one) {
        return routes.stream().filter(route -> route.workload() == one);
    }

    private boolean isBackend(Route route, String... kinds) {
        return of(kinds).flatMap(one -> Stream.of("service", "backendRefs")
                .flatMap(key -> one.json().findValues(key).stream()))
                .anyMatch(backend -> backend.findValuesAsText("name").contains(route.service().name()));
    }

    private boolean isEntry(Route route) {
        return route.service().spec().path("type").asText().matches("LoadBalancer|NodePort")
                || isBackend(route, "Ingress", "HTTPRoute")
                || route.workload().containers().stream().anyMatch(this::isEponymous);
    }

    private boolean isEponymous(JsonNode container) {
        String path = Workload.Image.withoutVersion(container.path("image").asText()).replaceFirst("^[^/]*\\..*?/", "");
        return Stream.of(chart.split("\\W")).filter(word -> !COMMON_WORD.matcher(word).matches())
                .anyMatch(List.of(path.split("[\\W_]"))::contains);
    }

    private static Optional<Integer> size(ChartObject custom) {
        return Stream.of("instances", "replicas", "size", "members", "nodes", "count", "clusterSize")
                .flatMap(key -> custom.spec().findValues(key).stream()).filter(JsonNode::isInt).map(JsonNode::asInt)
                .findFirst();
    }

    int replicas(ChartObject one) {
        int declared = one.isCustom()
                ? size(one).orElse(1)
                : one.spec().path("replicas").asInt(one.is("DaemonSet") ? DAEMONS : 1);
        return Math.min(MAX_REPLICAS, of("HorizontalPodAutoscaler").map(ChartObject::spec)
                .filter(scaler -> scaler.at("/scaleTargetRef/name").asText().equals(one.name()))
                .mapToInt(scaler -> scaler.path("minReplicas").asInt(1)).reduce(declared, Math::max));
    }

    /** Only the pods of a StatefulSet have names that are known in advance. */
    private List<String> pods(ChartObject one) {
        int first = one.spec().at("/ordinals/start").asInt();
        return IntStream.range(0, replicas(one))
                .mapToObj(index -> one.is("StatefulSet") ? one.name() + "-" + (first + index) : one.name()).toList();
    }

    /** A pod has one server, and perhaps a locator. Its other containers are sidecars. */
    private void add(ChartObject owner) {
        List<JsonNode> containers = owner.containers().isEmpty()
                ? List.of(MissingNode.getInstance())
                : owner.containers();
        Map<JsonNode, Role> roles = new HashMap<>();
        containers.forEach(one -> roles.put(one,
                Recipe.of(new Evidence(workload(owner, owner.name(), one, Kind.HELPER))).role()));
        List<JsonNode> main = Routes.prefer(containers, one -> roles.get(one) != Role.DASHBOARD);
        main = Routes.prefer(main, this::isEponymous);
        main = Routes.prefer(main, one -> roles.get(one) != Role.LOCATOR || one == containers.get(0));
        main = Routes.prefer(main, one -> roles.get(one) == Role.PRODUCT && !ports(one).isEmpty()
                || one == containers.get(0) && ports(one).isEmpty() && roles.get(one) != Role.JOB);
        for (JsonNode container : containers) {
            boolean serves = servers.contains(owner)
                    && (container == main.get(0) || roles.get(container) == Role.LOCATOR
                            && !ports(container).isEmpty());
            String suffix = container == containers.get(0) ? "" : "/" + container.path("name").asText();
            pods(owner).stream().limit(serves ? MAX_REPLICAS : 1).forEach(pod -> workloads
                    .add(workload(owner, pod + suffix, container, serves ? Kind.SERVER : Kind.HELPER)));
        }
    }

    private static List<Integer> ports(JsonNode container) {
        return Evidence.ports(items(container.path("ports")).map(port -> port.path("containerPort").asText()));
    }

    private Workload workload(ChartObject owner, String name, JsonNode container, Kind kind) {
        String image = container.path("image").asText();
        List<String> hosts = Stream.concat(routes(owner).map(route -> route.service().name()),
                Stream.of(name.replaceFirst("/.*", "")).filter(pod -> owner.is("StatefulSet"))).distinct().toList();
        // If nothing marks an entry, any Service may be one.
        boolean entry = Routes.prefer(routes, this::isEntry).stream()
                .anyMatch(route -> route.workload() == owner && !route.isHeadless());
        return new Workload(name, owner.name(), kind,
                new Workload.Image(List.of(image), Workload.Image.withoutVersion(image), false, isEponymous(container)),
                ContainerReader.read(objects, owner, container),
                new Workload.Network(hosts, ports(container), List.of(), entry), Workload.References.NONE);
    }

    @Override
    public List<Workload> workloads() {
        return workloads;
    }

    @Override
    public Map<String, String> values() {
        return values;
    }

    @Override
    public boolean isSecret(String value) {
        return values.containsValue(value);
    }

    @Override
    public Access access(Group target, Function<Evidence, List<Integer>> ports) {
        List<String> sets = target.services().stream().map(Evidence::set).toList();
        return Routes.choose(target, routes.stream().filter(route -> sets.contains(route.workload().name())).toList(),
                target.isKnown() ? ports.apply(target.first()) : List.of());
    }

    @Override
    public Map<String, String> templateValues(Group product) {
        ChartObject owner = owner(product);
        String image = product.first().workload().image().names().get(0);
        return Map.of("pods", "", owner.is("StatefulSet") ? "inOrder" : "unnamed", "",
                "domain", "." + owner.spec().path("serviceName").asText(owner.name()),
                "image", image.isEmpty() ? "IMAGE" : YamlText.word(image), "override", "the chart's values",
                "failover", "# Each fault lasts at least this long, so that Kubernetes notices a lost node.\nfailover: "
                        + leastFailover() + " s");
    }

    @Override
    public long leastFailover() {
        return Kubernetes.FAILOVER.toSeconds();
    }
}
