package dev.longhaul.chaos.compose.init;

import dev.longhaul.chaos.compose.ComposeProject;
import dev.longhaul.chaos.compose.init.Recipe.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes the product's part of a draft: {@code failover}, {@code clients}, {@code setup} and the requests. */
final class Requests {
    private final ComposeProject project;
    private final Layout layout;
    private final Group product;
    private final Map<String, String> values = new HashMap<>();
    private List<String> connect;

    /** @param named the product that the user has named, which counts as a fact */
    Requests(ComposeProject project, Layout layout, Group product, Optional<String> named) {
        this.project = project;
        this.layout = layout;
        this.product = product;
        named.ifPresent(name -> values.put(name, ""));
        describeNodes();
        describeClients();
    }

    /** Where clients connect, with PORT for an unknown port. */
    List<String> endpoints() {
        return connect.stream().map(endpoint -> endpoint.replaceAll(":0$", ":PORT")).toList();
    }

    String text() {
        String text = RecipeTemplate.fill(Recipe.resource(product.recipe().template()), values);
        return (text.contains(Fact.MISSING)
                ? YamlText.comment("", "TODO: replace " + Fact.MISSING + " below. The value is in no environment"
                        + " variable and no Compose secret, and Longhaul never copies a secret into this file.") + "\n"
                : "") + text;
    }

    private void describeNodes() {
        List<String> nodes = endpoints(product, ports(product));
        int count = nodes.size();
        values.put("nodes", YamlText.list(nodes));
        values.put("names", YamlText.list(product.names()));
        values.put("first", YamlText.word(nodes.get(0)));
        values.put("firstName", YamlText.word(product.names().get(0)));
        values.put("firstAddress", nodes.get(0));
        values.put("count", Integer.toString(count));
        if (count > 1) {
            values.put("others", YamlText.list(nodes.subList(1, count)));
            values.put("replicas", Integer.toString(count - 1));
            values.put("tooFewReplicas", below(count - 1));
        }
        List<Integer> ports = product.services().stream().map(product.recipe()::portOf).distinct().toList();
        if (ports.size() == 1) {
            values.put("port", ports.get(0).toString());
        }
        layout.neededBy(product).stream().findFirst().ifPresent(needed -> values.put("needed", needed.name()));
        if (layout.groups().stream().anyMatch(Group::isReplicated)) {
            values.put("replicated", "");
        }
        addFacts(product);
    }

    /** Returns a regular expression for the numbers below a count. */
    private static String below(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).collect(Collectors.joining("|", "(", ")"));
    }

    private void addFacts(Group group) {
        Failover.of(group).ifPresent(text -> values.put("failover", text));
        List<Evidence> needed = layout.neededBy(group);
        List<Evidence> related = layout.all().stream().filter(one -> !layout.roles().without().contains(one)
                && (!needed.contains(one) || group.services().stream().anyMatch(one::addresses))).toList();
        group.recipe().facts().forEach((name, fact) -> fact
                .in(project, fact.anywhere() ? related : group.services())
                .ifPresent(value -> values.put(name, value)));
    }

    private void describeClients() {
        Optional<Group> locators = layout.groups(Role.LOCATOR).stream()
                .filter(group -> group.recipe().locates().equals(product.recipe().name())).findFirst();
        locators.ifPresent(group -> {
            addFacts(group);
            values.put("locators", YamlText.list(endpoints(group, ports(group))));
            values.put("locatorPort", Integer.toString(group.recipe().portOf(group.first())));
            values.put("tooFewLocators", below(group.services().size()));
        });
        Balancer.of(layout, product).ifPresentOrElse(balancer -> {
            values.put("balancer", "");
            if (balancer.endsTls()) {
                values.put("balancerTls", "");
            }
            connect(balancer.group(), service -> balancer.ports(), balancer.proven()
                    ? "Guess: clients go through " + balancer.group().recipe().name() + "."
                    : "TODO: check that " + balancer.group() + " forwards to " + product + ". No file says so.");
        }, () -> connect(locators.orElse(product), ports(locators.orElse(product)),
                "Guess: clients connect to this port directly. No load balancer for these services was found."));
    }

    /** Without a port, {@code connect} stays undefined. */
    private void connect(Group target, Function<Evidence, List<Integer>> ports, String comment) {
        connect = endpoints(target, ports);
        String key = "connect: " + YamlText.oneOrList(connect);
        values.put("connectExample", key.replaceAll(":0\\b", ":PORT"));
        if (connect.stream().anyMatch(endpoint -> endpoint.endsWith(":0"))) {
            return;
        }
        List<Integer> found = ports.apply(target.first());
        String doubt = found.size() == 1
                ? ""
                : YamlText.comment("  ", "TODO: check the port for clients. " + target.first() + " has " + found + ".")
                        + "\n";
        values.put("connect", YamlText.comment("  ", comment) + "\n" + doubt + "  " + key);
        if (values.containsKey("balancerTls") || connect.get(0).matches(".*:\\d?443")
                || layout.all().stream().anyMatch(one -> one.text().contains("https://" + connect.get(0)))) {
            values.put("https", "");
        }
    }

    private Function<Evidence, List<Integer>> ports(Group group) {
        return member -> Ports.of(group, member, layout.all());
    }

    private static List<String> endpoints(Group group, Function<Evidence, List<Integer>> ports) {
        return group.services().stream()
                .map(service -> service.name() + ":" + ports.apply(service).stream().findFirst().orElse(0)).toList();
    }
}
