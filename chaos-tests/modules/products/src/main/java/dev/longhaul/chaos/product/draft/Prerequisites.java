package dev.longhaul.chaos.product.draft;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URL;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the operators, servers and node labels that a release expects in the cluster, and does not bring. */
final class Prerequisites {
    private static final String HOST = "([a-z][a-z0-9.-]{0,200}+)";
    private static final String LOGIN = "://(?:[^\\s/]{0,200}@)?+";
    /** Any host counts here, because a server cannot work without its store. */
    private static final Pattern STORE = Pattern.compile("\\b(?:postgres(?:ql)?|mysql|mariadb|mongodb|rediss?)" + LOGIN
            + HOST + "(?=:\\d+\\b|[/\\s\"'])(?!\\S*@)"
            + "|(?m)^\\w*(?:DB|DATABASE|POSTGRES|SQL|REDIS)\\w*_(?:HOST|HOSTNAME|ADDR)=" + HOST + "(?::\\d+)?$");
    private static final Pattern URL = Pattern.compile(LOGIN + HOST + ":\\d+\\b(?!\\S*@)");
    private static final Pattern IN_CLUSTER = Pattern.compile("[^.]+|[^.]+-\\d+\\.[^.]+|.*\\.svc(\\..*)?");
    private static final Pattern WORKER_LABEL = Pattern
            .compile("(beta\\.)?kubernetes\\.io/(os|arch|hostname)|topology\\.kubernetes\\.io/(zone|region)");
    private static final String LIST = " Make 'kubernetes' a list, with the operator first:"
            + " [{chart: OPERATOR}, {manifests: FILE}], or with a second chart.";

    private Prerequisites() {
    }

    /** Returns what the user must add or check. */
    static List<String> of(ChartModel model, Layout layout, Group product, String namespace) {
        List<String> doubts = new ArrayList<>();
        ChartObject owner = model.owner(product);
        List<ChartObject> undefined = model.objects().stream()
                .filter(one -> one.isCustom() && model.objects().stream().noneMatch(other -> other.defines(one)))
                .toList();
        if (!undefined.isEmpty()) {
            doubts.add("install the operator for " + undefined.stream().map(one -> one + " (" + one.group() + ")")
                    .collect(Collectors.joining(", ")) + ", which the release lacks." + LIST
                    + " If the test does not need an object, disable it instead.");
        }
        if (owner.isCustom()) {
            doubts.add("an operator creates the pods, Services and Secrets of " + owner + ", so take their names from"
                    + " its documentation." + (undefined.contains(owner)
                            ? ""
                            : " The operator must run before that object is created." + LIST));
        } else if (model.isController(owner) || !product.publishes() && !product.isKnown() && !owner.is("StatefulSet")
                && model.of("CustomResourceDefinition", "MutatingWebhookConfiguration").findAny().isPresent()) {
            doubts.add(owner.name() + " seems to be an operator or a controller, so add the cluster that it manages."
                    + LIST);
        }
        Map<String, String> texts = layout.all().stream().collect(Collectors.groupingBy(Evidence::set, TreeMap::new,
                Collectors.mapping(Evidence::text, Collectors.joining("\n"))));
        texts.forEach((workload, text) -> missingServers(model, workload, text, namespace).ifPresent(doubts::add));
        model.objects().forEach(one -> missingLabels(one).ifPresent(doubts::add));
        return doubts;
    }

    private static Optional<String> missingServers(ChartModel model, String workload, String text, String namespace) {
        List<String> hosts = Stream.concat(Evidence.captures(STORE, text),
                Evidence.captures(URL, text).filter(IN_CLUSTER.asMatchPredicate())).distinct()
                .filter(host -> !exists(model, host, namespace))
                .map(host -> model.isSecret(host) ? "a host in a Secret" : host).toList();
        return Optional.of(workload + " refers to " + String.join(", ", hosts) + ", which the release lacks. Pods reach"
                + " nothing outside the cluster. Add the server with --manifests, or pass the --release and"
                + " --namespace that the values assume.").filter(any -> !hosts.isEmpty());
    }

    private static Optional<String> missingLabels(ChartObject owner) {
        JsonNode pod = owner.pod().path("spec");
        Stream<String> required = pod.at("/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution")
                .findValues("matchExpressions").stream().flatMap(ChartObject::items)
                .filter(rule -> !rule.path("operator").asText().contains("Not")).map(rule -> rule.path("key").asText());
        String labels = Stream.concat(pod.path("nodeSelector").properties().stream().map(Map.Entry::getKey), required)
                .filter(WORKER_LABEL.asMatchPredicate().negate()).distinct().collect(Collectors.joining(", "));
        return Optional.of(owner.name() + " needs the node label " + labels + ", which no worker has. Remove it from"
                + " the nodeSelector or the node affinity, with --values or --set.").filter(any -> !labels.isEmpty());
    }

    private static boolean exists(ChartModel model, String host, String namespace) {
        return host.matches("true|false|yes|no|localhost|kubernetes(\\..*)?") || model.of("Service")
                .anyMatch(service -> host.matches(
                        "([^.]+\\.)?" + Pattern.quote(service.name()) + "(-\\d+)?(\\."
                                + Pattern.quote(service.json().at("/metadata/namespace").asText(namespace))
                                + "(\\.svc(\\..*)?)?)?"));
    }
}
