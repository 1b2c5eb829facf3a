package dev.longhaul.chaos.compose.init;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the operators and servers that a release expects in the cluster, and does not bring. */
final class Prerequisites {
    private static final String HOST = "([a-z][a-z0-9.-]{0,200}+)";
    private static final String LOGIN = "://(?:[^\\s/]{0,200}@)?+";
    /** Any host counts here, because a server cannot work without its store. */
    private static final Pattern STORE = Pattern.compile("\\b(?:postgres(?:ql)?|mysql|mariadb|mongodb|rediss?)" + LOGIN
            + HOST + "(?=:\\d+\\b|[/\\s\"'])(?!\\S*@)"
            + "|(?m)^\\w*(?:DB|DATABASE|POSTGRES|SQL|REDIS)\\w*_(?:HOST|HOSTNAME|ADDR)=" + HOST + "(?::\\d+)?$");
    private static final Pattern URL = Pattern.compile(LOGIN + HOST + ":\\d+\\b(?!\\S*@)");
    private static final Pattern IN_CLUSTER = Pattern.compile("[^.]+|[^.]+-\\d+\\.[^.]+|.*\\.svc(\\..*)?");
    private static final String LIST = " Make 'kubernetes' a list, with the operator first:"
            + " [{chart: OPERATOR}, {manifests: FILE}], or with a second chart.";

    private Prerequisites() {
    }

    /** Returns what the user must add or check. */
    static List<String> of(ChartModel model, Group product, String namespace) {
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
        String text = product.first().text();
        List<String> hosts = Stream.concat(Evidence.captures(STORE, text),
                Evidence.captures(URL, text).filter(IN_CLUSTER.asMatchPredicate())).distinct()
                .filter(host -> !exists(model, host, namespace))
                .map(host -> model.isSecret(host) ? "a host in a Secret" : host).toList();
        if (!hosts.isEmpty()) {
            doubts.add(product + " refers to " + String.join(", ", hosts) + ", which the release lacks. Pods reach"
                    + " nothing outside the cluster. Add the server with --manifests, or pass the --release and"
                    + " --namespace that the values assume.");
        }
        return doubts;
    }

    private static boolean exists(ChartModel model, String host, String namespace) {
        return host.matches("true|false|yes|no|localhost|kubernetes(\\..*)?") || model.of("Service")
                .anyMatch(service -> host.matches(
                        "([^.]+\\.)?" + Pattern.quote(service.name()) + "(-\\d+)?(\\."
                                + Pattern.quote(service.json().at("/metadata/namespace").asText(namespace))
                                + "(\\.svc(\\..*)?)?)?"));
    }
}
