package dev.longhaul.chaos.product.draft;

import dev.longhaul.chaos.product.draft.Recipe.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes the product's part of a draft: {@code failover}, {@code clients}, {@code setup} and the requests. */
final class Requests {
    private final Model model;
    private final Layout layout;
    private final Group product;
    private final Map<String, String> values = new HashMap<>();
    private List<String> connect;

    /** @param named the product that the user has named, which counts as a fact */
    Requests(Model model, Layout layout, Group product, Optional<String> named) {
        this.model = model;
        this.layout = layout;
        this.product = product;
        named.ifPresent(name -> values.put(name, ""));
        values.putAll(model.templateValues(product));
        describeNodes();
        describeClients();
    }

    /** Makes this the product under test, which inherits from the stores beneath it. */
    void addStores() {
        List<Group> used = Stores.of(layout, product);
        List<Requests> stores = used.stream().filter(Group::isReplicated)
                .map(store -> new Requests(model, layout, store, Optional.empty())).toList();
        for (Requests store : stores) {
            store.values.put("store", "");
            if (values.containsKey("https") || values.containsKey("tls")) {
                store.values.put("frontTls", "");
            }
        }
        values.putAll(Stores.templateValues(this, stores));
        if (!used.isEmpty()) {
            values.put("stores", "");
        }
    }

    Group group() {
        return product;
    }

    /** Returns a section of the template, without its last line break. */
    String section(String name) {
        return RecipeTemplate.fill(template(), values, name::equals).stripTrailing();
    }

    private String template() {
        return Pattern.compile("@include (.*)\\n").matcher(Recipe.resource(product.recipe().template()))
                .replaceAll(line -> Matcher.quoteReplacement(Recipe.resource(line.group(1))));
    }

    /** Where clients connect, with PORT for an unknown port. */
    List<String> endpoints() {
        return connect.stream().map(endpoint -> endpoint.replaceAll(":0$", ":PORT")).toList();
    }

    String text() {
        String text = (product.isKnown() ? "category: " + product.recipe().category() + "\n" : "")
                + RecipeTemplate.fill(template(), values);
        return (text.replace("|sh}", "}").contains(Fact.MISSING)
                ? YamlText.comment("", "TODO: replace " + Fact.MISSING + " below. " + (values.containsKey("pods")
                        ? "Write ${secret.NAME.KEY} for a Secret that has the value, or add one under 'manifests'."
                        : "The value is in no environment variable and no Compose secret, and Longhaul never copies a"
                                + " secret into this file."))
                        + "\n"
                : "") + text;
    }

    private void describeNodes() {
        List<String> nodes = product.endpoints(ports(product));
        int count = product.services().size();
        values.put("nodes", YamlText.list(nodes));
        values.put("nodeExample", YamlText.list(nodes).replaceAll(":\\d+", ":PORT"));
        values.put("names", YamlText.list(product.names()));
        values.put("first", YamlText.word(nodes.get(0)));
        values.put("firstName", YamlText.word(product.names().get(0)));
        values.put("firstAddress", nodes.get(0).replace(":", values.getOrDefault("domain", "") + ":"));
        values.put("count", Integer.toString(count));
        if (count > 1) {
            values.put("others", YamlText.list(nodes.subList(1, nodes.size())));
            values.put("otherWords", String.join(" ", nodes.subList(1, nodes.size())));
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
        if (layout.groups().stream().anyMatch(product::refersTo)) {
            values.put("backed", "");
        }
        addFacts(product);
    }

    /** Returns a regular expression for the numbers below a count. */
    private static String below(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).collect(Collectors.joining("|", "(", ")"));
    }

    private void addFacts(Group group) {
        Failover.of(group, model.leastFailover()).ifPresent(text -> values.put("failover", text));
        List<Evidence> needed = layout.neededBy(group);
        List<Evidence> related = layout.all().stream().filter(one -> !layout.roles().without().contains(one)
                && (!needed.contains(one) || group.services().stream().anyMatch(one::addresses))).toList();
        group.recipe().facts().forEach((name, fact) -> fact
                .in(model, fact.anywhere() ? related : group.services())
                .ifPresent(value -> values.putAll(Map.of(name, value, name + "Sh", value.replace("}", "|sh}")))));
    }

    private void describeClients() {
        Optional<Group> locators = layout.groups(Role.LOCATOR).stream()
                .filter(group -> group.recipe().locates().equals(product.recipe().name())).findFirst();
        locators.ifPresent(group -> {
            addFacts(group);
            values.put("locators", YamlText.list(group.endpoints(ports(group))));
            values.put("locatorNames", YamlText.list(group.names()));
            values.put("locatorPort", Integer.toString(group.recipe().portOf(group.first())));
            values.put("tooFewLocators", below(group.services().size()));
        });
        Balancer.of(layout, product).ifPresentOrElse(balancer -> {
            values.put("balancer", "");
            if (balancer.endsTls()) {
                values.put("balancerTls", "");
            }
            connect(model.access(balancer.group(), service -> balancer.ports()), balancer.proven()
                    ? "Guess: clients go through " + balancer.group().recipe().name() + "."
                    : "TODO: check that " + balancer.group() + " forwards to " + product + ". No file says so.");
        }, () -> {
            // A locator answers with a pod's address, which clients cannot reach.
            Group target = locators.filter(group -> !values.containsKey("pods")).orElse(product);
            Model.Access access = model.access(target, ports(target));
            connect(access, "Guess: " + access.guess());
        });
    }

    private void connect(Model.Access access, String comment) {
        connect = access.endpoints();
        access.traits().forEach(trait -> values.put(trait, ""));
        String key = ("connect: " + YamlText.oneOrList(connect)).replaceAll(":0\\b", ":PORT");
        values.put("connectExample", key);
        if (key.contains(":PORT") && access.doubts().isEmpty()) {
            return;
        }
        values.put("connect", Stream.concat(Stream.of(comment).filter(guess -> !key.contains(":PORT")),
                access.doubts().stream().map(doubt -> "TODO: " + doubt))
                .map(text -> YamlText.comment("  ", text) + "\n").collect(Collectors.joining()) + "  " + key);
        if (values.containsKey("balancerTls") || connect.get(0).matches(".*:\\d?443")
                || layout.all().stream().anyMatch(one -> one.text().contains("https://" + connect.get(0)))) {
            values.put("https", "");
        }
    }

    private Function<Evidence, List<Integer>> ports(Group group) {
        return member -> Ports.of(group, member, layout.all());
    }
}
