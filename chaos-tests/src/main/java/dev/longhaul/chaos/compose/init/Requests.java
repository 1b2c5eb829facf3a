package dev.longhaul.chaos.compose.init;

import dev.longhaul.chaos.compose.ComposeProject;
import dev.longhaul.chaos.compose.init.Layout.Group;
import dev.longhaul.chaos.compose.init.Recipe.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;

/** Writes the product's part of a draft: {@code failover}, {@code clients}, {@code setup} and the requests. */
final class Requests {
    private final ComposeProject project;
    private final Layout layout;
    private final Group product;
    private final Map<String, String> values = new HashMap<>();

    private Requests(ComposeProject project, Layout layout) {
        this.project = project;
        this.layout = layout;
        product = layout.product();
    }

    static String text(ComposeProject project, Layout layout) {
        Requests requests = new Requests(project, layout);
        requests.describeNodes();
        requests.describeClients();
        String text = RecipeTemplate.fill(Recipe.resource(requests.product.recipe().template()), requests.values);
        return (text.contains(Fact.MISSING)
                ? YamlText.comment("", "TODO: replace " + Fact.MISSING + " below. The value is in no environment"
                        + " variable and no Compose secret, and Longhaul never copies a secret into this file.") + "\n"
                : "") + text;
    }

    private void describeNodes() {
        List<String> nodes = endpoints(product, product.recipe()::portOf);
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
        }
        List<Integer> ports = product.services().stream().map(product.recipe()::portOf).distinct().toList();
        if (ports.size() == 1) {
            values.put("port", ports.get(0).toString());
        }
        addFacts(product);
    }

    private void addFacts(Group group) {
        group.recipe().facts().forEach((name, fact) -> fact
                .in(project, fact.ofJobs() ? layout.jobs() : group.services())
                .ifPresent(value -> values.put(name, value)));
    }

    private void describeClients() {
        Optional<Group> locators = layout.groups(Role.LOCATOR).stream()
                .filter(group -> group.recipe().locates().equals(product.recipe().name())).findFirst();
        locators.ifPresent(group -> {
            addFacts(group);
            values.put("locators", YamlText.list(endpoints(group, group.recipe()::portOf)));
            values.put("locatorCount", Integer.toString(group.services().size()));
        });
        Balancer.of(layout, product).ifPresentOrElse(balancer -> {
            values.put("balancer", "");
            if (balancer.endsTls()) {
                values.put("balancerTls", "");
            }
            connect(endpoints(balancer.group(), service -> balancer.port()), "Guess: clients go through "
                    + balancer.group().recipe().name() + ". The port " + balancer.origin() + ".");
        }, () -> {
            Group target = locators.orElse(product);
            connect(endpoints(target, target.recipe()::portOf),
                    "Guess: clients connect to this port directly. No load balancer for these services was found.");
        });
    }

    /** Without a port, {@code connect} stays undefined. */
    private void connect(List<String> endpoints, String comment) {
        String key = "connect: " + YamlText.oneOrList(endpoints);
        if (endpoints.stream().noneMatch(endpoint -> endpoint.endsWith(":0"))) {
            values.put("connect", YamlText.comment("  ", comment) + "\n  " + key);
        }
        values.put("connectExample", key.replaceAll(":0\\b", ":PORT"));
    }

    private static List<String> endpoints(Group group, ToIntFunction<Evidence> port) {
        return group.services().stream().map(service -> service.name() + ":" + port.applyAsInt(service)).toList();
    }
}
