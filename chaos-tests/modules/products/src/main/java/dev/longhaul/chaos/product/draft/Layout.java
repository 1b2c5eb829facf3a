package dev.longhaul.chaos.product.draft;

import dev.longhaul.chaos.product.draft.Recipe.Role;
import dev.longhaul.chaos.product.draft.Workload.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Sorts a project's servers into groups, and places them in regions. */
final class Layout {
    private static final Pattern NUMBER = Pattern.compile("\\d+");

    private final List<Evidence> all;
    private final Roles roles;
    private final List<Group> groups = new ArrayList<>();

    /**
     * @param chosen the names of workloads that are servers, whatever they look like
     * @param recipes those that the user has chosen, by workload name
     */
    Layout(Model model, List<String> chosen, Map<String, Recipe> recipes) {
        all = model.workloads().stream().sorted(Comparator.comparing(one -> padded(one.name()))).map(Evidence::new)
                .toList();
        roles = new Roles(all, all.stream().filter(one -> chosen.contains(one.name())).toList());
        Map<Evidence, Recipe> servers = roles.servers();
        servers.replaceAll((one, found) -> recipes.getOrDefault(one.name(), found));
        Stream.concat(Recipe.ALL.stream(), Stream.of(Recipe.UNKNOWN)).forEach(recipe -> {
            List<Evidence> services = all.stream().filter(one -> servers.get(one) == recipe).toList();
            ReplicaSets.split(services, one -> purpose(recipe, one, services))
                    .forEach(part -> groups.add(new Group(recipe, part)));
        });
        groups.replaceAll(group -> forwards(group) ? new Group(Recipe.PROXY, group.services()) : group);
    }

    /** Sorts node10 after node9. */
    private static String padded(String name) {
        return NUMBER.matcher(name).replaceAll(number -> "0".repeat(Math.max(0, 9 - number.group().length())) + "$0");
    }

    /** Returns a value that is equal for the services of one group. */
    private Object purpose(Recipe recipe, Evidence one, List<Evidence> peers) {
        if (one.is(Kind.SERVER) && (recipe == Recipe.UNKNOWN || peers.stream().noneMatch(
                other -> !other.set().equals(one.set()) && (one.refersTo(other) || other.refersTo(one))))) {
            return one.set();
        }
        if (recipe == Recipe.UNKNOWN) {
            // The first node of a cluster often has a command of its own.
            Evidence last = peers.stream().filter(other -> other.hasImageOf(one) && other.stem().equals(one.stem()))
                    .reduce(one, (earlier, later) -> later);
            boolean tiers = ReplicaSets.hasSeveralSets(
                    ReplicaSets.split(peers.stream().filter(last::runsTheSameAs).toList(), Layout::family));
            return List.of(one.origin(), last.program(), tiers ? family(one) : "");
        }
        if (recipe.role() == Role.BALANCER) {
            return all.stream().filter(other -> !peers.contains(other) && one.refersTo(other)).map(Evidence::origin)
                    .distinct().toList();
        }
        return List.of(Recipe.finds(recipe.members(), one.text()),
                peers.stream().anyMatch(other -> recipe.needs(other, one)));
    }

    private static String family(Evidence service) {
        return NUMBER.matcher(service.stem()).replaceAll("");
    }

    /** An unknown image is a load balancer if it refers to each member of a group, and publishes their port. */
    private boolean forwards(Group front) {
        return !front.isKnown() && groups.stream().filter(back -> back.isReplicated() && front.uses(back))
                .filter(back -> !front.first().hasImageOf(back.first())
                        && back.services().stream().allMatch(front.first()::refersTo))
                .anyMatch(back -> Ports.of(back, back.first(), all).stream().limit(1)
                        .anyMatch(front.first().published()::contains));
    }

    List<Evidence> all() {
        return all;
    }

    Roles roles() {
        return roles;
    }

    /** Known products in the order of the recipes, then the unknown ones. */
    List<Group> groups() {
        return groups;
    }

    List<Group> groups(Role role) {
        return groups.stream().filter(group -> group.recipe().role() == role).toList();
    }

    /** The services without which a group cannot start, according to its configuration. */
    List<Evidence> neededBy(Group group) {
        return all.stream().filter(one -> group.services().stream().anyMatch(user -> group.recipe().needs(user, one)))
                .toList();
    }

    List<List<Evidence>> sets() {
        return groups.stream().flatMap(group -> ReplicaSets.of(group, all).sets().stream()).toList();
    }

    List<String> doubts() {
        return groups.stream().flatMap(group -> ReplicaSets.of(group, all).doubt().stream()).toList();
    }

    /** Spreads each replica set over the regions in turn. Regions that get no service are left out. */
    Map<String, List<String>> spread(List<String> regions) {
        Map<String, List<String>> placed = new LinkedHashMap<>();
        for (List<Evidence> set : sets()) {
            for (int index = 0; index < set.size(); index++) {
                placed.computeIfAbsent(regions.get(index % regions.size()), first -> new ArrayList<>())
                        .add(set.get(index).name());
            }
        }
        return placed;
    }
}
