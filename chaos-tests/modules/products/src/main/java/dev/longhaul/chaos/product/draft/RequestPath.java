package dev.longhaul.chaos.product.draft;

import dev.longhaul.chaos.product.draft.Recipe.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The services that a client's request passes through: the load balancers, the product and its stores. */
final class RequestPath {
    private RequestPath() {
    }

    /** Returns those without a replica, each of which is a likely single point of failure. */
    static List<Evidence> unreplicated(Layout layout, Group product) {
        List<Group> path = groups(layout, product);
        return layout.sets().stream().filter(set -> set.size() == 1).map(set -> set.get(0))
                .filter(one -> path.stream().anyMatch(group -> group.services().contains(one))).toList();
    }

    private static List<Group> groups(Layout layout, Group product) {
        List<Group> path = new ArrayList<>(List.of(product));
        Balancer.of(layout, product).map(Balancer::group).ifPresent(path::add);
        for (int index = 0; index < path.size(); index++) {
            Group front = path.get(index);
            // A shared load balancer also leads to services that the product does not use.
            Stream<Group> stores = front.recipe().role() == Role.BALANCER
                    ? Stream.empty()
                    : Stores.of(layout, front).stream();
            Stream.concat(stores,
                    layout.groups().stream().filter(next -> next.recipe().role() != Role.PRODUCT && front.uses(next)
                            || next.recipe().role() == Role.LOCATOR
                                    && next.recipe().locates().equals(front.recipe().name())))
                    .distinct().filter(next -> !path.contains(next)).toList().forEach(path::add);
        }
        return path;
    }
}
