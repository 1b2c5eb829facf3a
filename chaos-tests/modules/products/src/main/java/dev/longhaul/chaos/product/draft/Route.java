package dev.longhaul.chaos.product.draft;

import static dev.longhaul.chaos.product.draft.ChartObject.items;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A TCP port of a Service, and a workload that it leads to. */
record Route(ChartObject service, JsonNode port, ChartObject workload) {
    private static final Pattern ONE_POD = Pattern.compile(".*kubernetes\\.io/pod-(name|index)");
    private static final Pattern FIXED_LABEL = Pattern.compile("(.*/)?(app|name|component|instance|release)");
    private static final Pattern FOR_CLIENTS = words("https?|api|clients?|rest|\\w*[sc]ql");
    private static final Pattern INTERNAL = words("dns|sync|metrics?|peers?|gossip|serf\\w*|raft|cluster|internal"
            + "|p2p|intra|inter\\w*|replication|election|follower|bus|health\\w*|probes?|stats|status|monitor(ing)?"
            + "|prom(etheus)?|exporter|telemetry|debug|pprof|jmx|webhooks?");
    private static final Pattern FOR_PEOPLE = words("ui|webui|console|dashboard|admin|management|mgmt");
    private static final Pattern READ_ONLY = words("standby|repl|replicas?|read(only)?|ro|slaves?|secondary|false");
    private static final Pattern SECURE = words("https|tls|ssl");

    private static Pattern words(String alternatives) {
        return Pattern.compile("(?i)(?<![a-z])(" + alternatives + ")(?![a-z])");
    }

    static Stream<Route> of(ChartObject service, List<ChartObject> workloads) {
        List<ChartObject> plausible = workloads.stream().filter(one -> maySelect(service, one)).toList();
        List<ChartObject> certain = plausible.stream().filter(one -> lateLabels(service, one).isEmpty()).toList();
        return (certain.isEmpty() ? plausible : certain).stream()
                .flatMap(workload -> items(service.spec().path("ports"))
                        .filter(port -> port.path("protocol").asText("TCP").equals("TCP"))
                        .map(port -> new Route(service, port, workload)));
    }

    /** A pod may label itself with its role. Without a selector, it may maintain the endpoints, as Patroni does. */
    private static boolean maySelect(ChartObject service, ChartObject workload) {
        JsonNode selector = service.spec().path("selector");
        if (selector.isEmpty()) {
            return service.name().equals(workload.name()) && !service.spec().has("externalName");
        }
        JsonNode labels = workload.pod().at("/metadata/labels");
        return lateLabels(service, workload).size() < selector.size() && selector.properties().stream()
                .allMatch(one -> labels.has(one.getKey())
                        ? labels.get(one.getKey()).asText().equals(one.getValue().asText())
                        : one.getKey().endsWith("/pod-name")
                                ? one.getValue().asText().replaceFirst("-\\d+$", "").equals(workload.name())
                                : !FIXED_LABEL.matcher(one.getKey()).matches());
    }

    /** The values of the selector that the pods do not have from the start. */
    private static List<String> lateLabels(ChartObject service, ChartObject workload) {
        return service.spec().path("selector").properties().stream()
                .filter(one -> !workload.pod().at("/metadata/labels").has(one.getKey())
                        && !ONE_POD.matcher(one.getKey()).matches())
                .map(one -> one.getValue().asText()).toList();
    }

    String endpoint() {
        return service.name() + ":" + port.path("port").asInt();
    }

    /** The port inside the pod. */
    int target() {
        return number(port.path("targetPort"), port.path("port").asInt());
    }

    private int number(JsonNode nameOrNumber, int otherwise) {
        return workload.containers().stream().flatMap(container -> items(container.path("ports")))
                .filter(one -> one.has("name") && one.get("name").equals(nameOrNumber)).findFirst()
                .map(one -> one.path("containerPort")).orElse(nameOrNumber).asInt(otherwise);
    }

    private String name() {
        return port.path("name").asText(port.path("targetPort").isTextual() ? port.get("targetPort").asText() : "");
    }

    /** The last word of the Service's name. The earlier ones come from the release. */
    private String suffix() {
        return service.name().replaceFirst("-(svc|service|hl|headless)$", "").replaceFirst(".*-|.*", "");
    }

    boolean isHeadless() {
        return service.spec().path("clusterIP").asText().equals("None");
    }

    boolean isForOnePod() {
        return service.spec().path("selector").properties().stream()
                .anyMatch(one -> ONE_POD.matcher(one.getKey()).matches());
    }

    /** Whether the pods decide which of them are in the Service. */
    boolean followsRole() {
        return service.spec().path("selector").isEmpty() || !lateLabels(service, workload).isEmpty();
    }

    boolean isReadOnly() {
        return Recipe.finds(READ_ONLY, suffix() + " " + name() + " " + lateLabels(service, workload));
    }

    boolean isInternal() {
        return Recipe.finds(INTERNAL, name()) || suffix().matches("metrics|exporter|webhook|dns");
    }

    boolean isForPeople() {
        return Recipe.finds(FOR_PEOPLE, suffix() + " " + name());
    }

    boolean isForClients() {
        return Recipe.finds(FOR_CLIENTS, name());
    }

    boolean isSecure() {
        return Recipe.finds(SECURE, name() + " " + port.path("appProtocol").asText())
                || workload.pod().findValues("httpGet").stream().anyMatch(probe -> probe.path("scheme").asText()
                        .equals("HTTPS") && number(probe.path("port"), 0) == target());
    }

    @Override
    public String toString() {
        return endpoint() + (name().isEmpty() ? "" : " (" + name() + ")");
    }
}
