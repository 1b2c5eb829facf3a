package dev.longhaul.chaos.product.draft;

import dev.longhaul.chaos.product.draft.Recipe.Role;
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
 * @param ports the plausible ports, with the most likely one first
 * @param proven whether the project shows that the load balancer forwards to the product
 */
record Balancer(Group group, List<Integer> ports, boolean proven) {
    private static final Set<Integer> STATISTICS_PORTS = Set.of(1936, 6032, 7000, 8404, 8989, 9901);
    private static final Pattern FORWARDS = Pattern.compile("\\bserver(-template)?\\s+\\w|_pass\\s|\\binclude\\s");
    private static final Pattern NOT_FOR_WRITES = Pattern
            .compile("(?i)\\A.*(replica|standby|slave|read|stats|[-_]ro\\b)|httpchk.*/(replica|read-only)");

    /** Prefers the outermost of a chain. A load balancer that refers only to other services belongs to those. */
    static Optional<Balancer> of(Layout layout, Group product) {
        List<Group> all = layout.groups(Role.BALANCER).stream()
                .filter(group -> !group.services().equals(product.services())).toList();
        List<Group> direct = all.stream().filter(group -> group.refersTo(product)).toList();
        Stream<Group> outer = all.stream().filter(group -> direct.stream().anyMatch(group::uses));
        return Stream.concat(outer, direct.stream()).min(Comparator.comparing(group -> !group.publishes()))
                .map(group -> new Balancer(group, ports(layout, group, product), true))
                .or(() -> all.stream().filter(group -> !product.first().addresses(group.first()))
                        .filter(group -> layout.groups(Role.PRODUCT).stream()
                                .noneMatch(other -> group.refersTo(other) && !product.uses(other)))
                        .findFirst()
                        .map(group -> new Balancer(group, ports(layout, group, product), false)));
    }

    /**
     * Whether one group reaches another through a load balancer that also serves the first. References then go both
     * ways, so the port decides.
     */
    static boolean isShared(Layout layout, Group front, Group back) {
        return layout.groups(Role.BALANCER).stream().filter(proxy -> proxy.refersTo(front) && proxy.refersTo(back))
                .anyMatch(proxy -> leads(layout, front, proxy, back) && !leads(layout, back, proxy, front));
    }

    private static boolean leads(Layout layout, Group front, Group proxy, Group back) {
        Evidence client = front.first();
        List<Integer> named = Evidence.ports(proxy.services().stream().flatMap(one -> one.portsIn(client.text())));
        // A database's port may have a setting of its own, or be left out.
        boolean bareHost = client.allSettings().values().stream().anyMatch(value -> !value.startsWith("http")
                && proxy.services().stream()
                        .anyMatch(one -> one.isNamedIn(value) && one.portsIn(value).findAny().isEmpty()));
        return proxy.services().stream().anyMatch(client::addresses) && (bareHost && back.isKnown()
                || ports(layout, proxy, back).stream().anyMatch(named::contains));
    }

    private static boolean names(String text, Group group) {
        return group.services().stream().anyMatch(service -> service.isNamedIn(text));
    }

    private static List<Integer> ports(Layout layout, Group group, Group product) {
        Evidence first = group.first();
        Recipe recipe = group.recipe();
        List<Integer> usual = recipe.port() > 0
                ? List.of(recipe.port())
                : Ports.of(product, product.first(), layout.all());
        List<Integer> configured = sections(recipe, first.text(), product).stream()
                .flatMap(section -> recipe.listeners(section).stream()).distinct().toList();
        List<Integer> found = configured.isEmpty()
                ? first.ports().stream().filter(port -> !STATISTICS_PORTS.contains(port)).toList()
                : configured;
        List<Integer> both = found.stream().filter(usual::contains).toList();
        return found.isEmpty() ? usual : both.isEmpty() ? found : both;
    }

    /** Whether the load balancer has a certificate for the most likely port. */
    boolean endsTls() {
        return !ports.isEmpty()
                && Pattern.compile("\\b(bind|listen)\\s[^;\\n]*\\b" + ports.get(0) + "\\b[^;\\n]*\\sssl\\b")
                        .matcher(group.first().text()).find();
    }

    /** Returns the parts of a configuration that may lead to the primary: if possible, those that name a node. */
    private static List<String> sections(Recipe recipe, String configuration, Group product) {
        if (recipe.sections() == null) {
            return List.of(configuration);
        }
        List<String> all = Stream.of(recipe.sections().split(configuration)).map(String::strip).toList();
        List<String> writable = all.stream().filter(section -> !recipe.listeners(section).isEmpty())
                .map(section -> section + backends(section, all))
                .filter(section -> !NOT_FOR_WRITES.matcher(section).find()).toList();
        List<String> forwarding = writable.stream().filter(FORWARDS.asPredicate()).toList();
        List<String> naming = forwarding.stream().filter(section -> names(section.replaceFirst(".*", ""), product))
                .toList();
        return Stream.of(naming, forwarding).filter(some -> !some.isEmpty()).findFirst().orElse(writable);
    }

    private static String backends(String frontend, List<String> sections) {
        Set<String> used = Evidence.captures(Pattern.compile("_backend\\s+(\\S+)"), frontend)
                .collect(Collectors.toSet());
        return sections.stream().filter(section -> Evidence.captures(Pattern.compile("\\Abackend\\s+(\\S+)"), section)
                .anyMatch(used::contains)).map(section -> "\n" + section).collect(Collectors.joining());
    }
}
