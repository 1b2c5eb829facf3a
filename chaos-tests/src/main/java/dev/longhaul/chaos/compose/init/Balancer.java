package dev.longhaul.chaos.compose.init;

import dev.longhaul.chaos.compose.init.Layout.Group;
import dev.longhaul.chaos.compose.init.Recipe.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The load balancer in front of a product.
 *
 * @param port 0 if it is unknown
 * @param origin where the port comes from, for a comment
 * @param endsTls whether the load balancer has a certificate for that port
 */
record Balancer(Group group, int port, String origin, boolean endsTls) {
    private static final Set<Integer> STATISTICS_PORTS = Set.of(1936, 6032, 7000, 8404, 8989, 9901);
    private static final Pattern NOT_FOR_WRITES = Pattern
            .compile("(?i)\\A.*(replica|standby|slave|read|stats|[-_]ro\\b)|httpchk.*/(replica|read-only)");

    /** A load balancer that names an application and none of the product's nodes belongs to that application. */
    static Optional<Balancer> of(Layout layout, Group product) {
        List<Group> applications = layout.groups(Role.PRODUCT).stream()
                .filter(group -> group.recipe() == Recipe.UNKNOWN).toList();
        return layout.groups(Role.BALANCER).stream()
                .filter(group -> !group.services().equals(product.services()))
                .filter(group -> names(group, product) || applications.stream().noneMatch(app -> names(group, app)))
                .min(Comparator.comparing(group -> !names(group, product))).map(group -> in(group, product));
    }

    private static boolean names(Group balancer, Group other) {
        Evidence first = balancer.services().get(0);
        return names(first.text() + first.service().dependencies().keySet(), other);
    }

    private static boolean names(String text, Group group) {
        return group.services().stream().anyMatch(service -> service.isNamedIn(text));
    }

    private static Balancer in(Group group, Group product) {
        Evidence first = group.services().get(0);
        Recipe recipe = group.recipe();
        int usual = product.recipe().portOf(product.services().get(0));
        List<Integer> configured = sections(recipe, first.text(), product).stream()
                .flatMap(section -> recipe.listeners(section).stream()).toList();
        if (!configured.isEmpty()) {
            int port = configured.contains(usual) ? usual : configured.get(0);
            return new Balancer(group, port, "is from its configuration", Pattern
                    .compile("(?m)^\\s*(bind|listen)\\b.*\\b" + port + "\\b.*\\sssl\\b").matcher(first.text()).find());
        }
        List<Integer> declared = first.ports().stream().filter(port -> !STATISTICS_PORTS.contains(port)).toList();
        int expected = recipe.port() > 0 ? recipe.port() : usual;
        return declared.isEmpty() || declared.contains(expected)
                ? new Balancer(group, expected, "is the usual one", false)
                : new Balancer(group, declared.get(0), "is the first that the service declares", false);
    }

    /** Returns the parts of a configuration that may lead to the primary: if possible, those that name a node. */
    private static List<String> sections(Recipe recipe, String configuration, Group product) {
        if (recipe.sections() == null) {
            return List.of(configuration);
        }
        List<String> all = Stream.of(recipe.sections().split(configuration)).map(String::strip).toList();
        List<String> writable = all.stream().filter(section -> !recipe.listeners(section).isEmpty())
                .map(section -> section + backends(section, all))
                .filter(section -> section.contains("server") && !NOT_FOR_WRITES.matcher(section).find()).toList();
        List<String> naming = writable.stream().filter(section -> names(section.replaceFirst(".*", ""), product))
                .toList();
        return naming.isEmpty() ? writable : naming;
    }

    private static String backends(String frontend, List<String> sections) {
        Set<String> used = Evidence.captures(Pattern.compile("_backend\\s+(\\S+)"), frontend)
                .collect(Collectors.toSet());
        return sections.stream().filter(section -> Evidence.captures(Pattern.compile("\\Abackend\\s+(\\S+)"), section)
                .anyMatch(used::contains)).map(section -> "\n" + section).collect(Collectors.joining());
    }
}
