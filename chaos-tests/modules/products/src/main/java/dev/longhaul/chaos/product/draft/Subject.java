package dev.longhaul.chaos.product.draft;

import dev.longhaul.chaos.product.draft.Recipe.Role;
import dev.longhaul.chaos.product.draft.Workload.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The service under test: the group that is reachable from outside, and that is not another's backing store.
 *
 * @param rivals other groups that the user may have meant
 */
record Subject(Group group, List<Group> rivals) {
    static Subject of(Layout layout) {
        List<Group> products = layout.groups(Role.PRODUCT).stream().filter(one -> !assists(layout, one)).toList();
        if (products.isEmpty()) {
            return new Subject(layout.groups().get(0), layout.groups().stream().skip(1).toList());
        }
        List<Group> backing = products.stream()
                .filter(back -> products.stream().anyMatch(front -> fronts(layout, front, back))).toList();
        Group best = products.stream().min(Comparator.<Group, Boolean>comparing(one -> !one.isEponymous())
                .thenComparing(one -> !isApi(one)).thenComparing(backing::contains)
                .thenComparing(one -> !one.isReplicated()
                        && backing.stream().noneMatch(back -> back.isReplicated() && fronts(layout, one, back)))
                .thenComparing(one -> !one.isKnown() || !one.isReplicated())
                .thenComparing(one -> !one.isKnown() && !isReachable(layout, one))
                .thenComparing(one -> one.isKnown() && !one.isReplicated())
                .thenComparing(one -> one.isKnown() ? 0 : -one.services().size())).orElseThrow();
        return new Subject(best, products.stream().filter(other -> other != best)
                .filter(other -> !best.isEponymous() || other.isEponymous()
                        || !other.isKnown() && !backing.contains(other))
                .filter(other -> backing.contains(other)
                        ? mayBeClient(best, other) || !other.isKnown() && !best.isKnown()
                                && (other.publishes() || other.first().is(Kind.SERVER))
                        : other.isReplicated() || isReachable(layout, other) || !best.isReplicated())
                .toList());
    }

    /** Whether a group runs a known product without being its cluster, as Consul's agents or a seal's server do. */
    private static boolean assists(Layout layout, Group group) {
        return layout.groups().stream().filter(other -> other != group && other.recipe() == group.recipe())
                .anyMatch(other -> layout.neededBy(other).contains(group.first())
                        || isMember(other) && !isMember(group) && !layout.neededBy(group).contains(other.first()));
    }

    /** Every tier of a chart has a Service, so ports do not tell the API from the web pages in front of it. */
    private static boolean isApi(Group group) {
        return !group.isKnown() && group.first().is(Kind.SERVER) && group.first().set().matches(".*-(api|backend)");
    }

    private static boolean isMember(Group group) {
        return Recipe.finds(group.recipe().members(), group.first().text());
    }

    private static Stream<Group> balancers(Layout layout, Group group) {
        return layout.groups(Role.BALANCER).stream().filter(balancer -> balancer.refersTo(group));
    }

    private static boolean isReachable(Layout layout, Group group) {
        return group.publishes() || balancers(layout, group).anyMatch(Group::publishes);
    }

    /** A single service in front of another product's cluster may be just a demo or a console. */
    private static boolean mayBeClient(Group front, Group back) {
        return back.isReplicated() && !front.isReplicated() && !front.first().hasImageOf(back.first());
    }

    private static boolean fronts(Layout layout, Group front, Group back) {
        if (Balancer.isShared(layout, front, back)) {
            return true;
        }
        if (!front.uses(back) && balancers(layout, back).noneMatch(front::uses)) {
            return false;
        }
        if (front.isKnown()) {
            return !mayBeClient(front, back) || back.isKnown();
        }
        return mayBeClient(front, back)
                ? isReachable(layout, front) && !isReachable(layout, back)
                : isReachable(layout, front) || !isReachable(layout, back) && !(back.isKnown() && back.isReplicated());
    }

    /** A load balancer that is tested by itself has no requests. */
    Group product() {
        return group.recipe().role() == Role.PRODUCT ? group : new Group(Recipe.UNKNOWN, group.services());
    }
}
