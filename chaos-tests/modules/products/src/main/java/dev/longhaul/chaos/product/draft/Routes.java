package dev.longhaul.chaos.product.draft;

import dev.longhaul.chaos.product.draft.Recipe.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Chooses the Service through which clients reach a group of pods. */
final class Routes {
    private static final Comparator<Route> BEST = Comparator.comparing(Route::isHeadless)
            .thenComparing(Route::isForOnePod).thenComparing(Route::isForPeople)
            .thenComparing(route -> !route.followsRole()).thenComparing(route -> !route.isForClients())
            .thenComparing(route -> route.service().name().length());

    private Routes() {
    }

    /**
     * @param all the routes to the group
     * @param ports where a known product or load balancer listens; empty for others
     */
    static Model.Access choose(Group group, List<Route> all, List<Integer> ports) {
        List<Route> fitting = prefer(prefer(prefer(all, route -> ports.contains(route.target())),
                route -> !route.isInternal()), route -> !route.isReadOnly()).stream().sorted(BEST).toList();
        if (fitting.isEmpty() || fitting.get(0).isHeadless()) {
            return new Model.Access(List.of("SERVICE:0"), "", List.of(missing(group, fitting)), Set.of());
        }
        Route best = fitting.get(0);
        List<String> doubts = new ArrayList<>();
        if (fitting.stream().anyMatch(route -> route.target() != best.target() && !route.isForPeople())
                || !ports.contains(best.target()) && (!ports.isEmpty() || best.isInternal() || best.isForPeople())) {
            Set<Integer> seen = new HashSet<>();
            doubts.add(Ports.doubt(group, fitting.stream().filter(route -> seen.add(route.target())).toList()));
        }
        long reached = best.isForOnePod()
                ? 1
                : group.services().stream()
                        .filter(pod -> pod.workload().network().hosts().contains(best.service().name())).count();
        if (reached == 1 && group.isReplicated()) {
            doubts.add("clients reach only one pod through " + best.service().name() + ", so they cannot fail over."
                    + " If the chart has a proxy or a Service that follows the leader, enable it.");
        }
        if (best.isReadOnly()) {
            doubts.add("check that " + best.endpoint() + " accepts writes. It seems to be for reads.");
        }
        Set<String> traits = new HashSet<>();
        if (best.isSecure()) {
            traits.add("https");
        }
        if (group.recipe().role() == Role.PRODUCT) {
            traits.add(reached > 1 && !best.followsRole() ? "anyPod" : "onlyPrimary");
        }
        List<String> others = fitting.stream().filter(route -> !route.isHeadless() && !route.isForOnePod())
                .map(Route::endpoint).filter(endpoint -> !endpoint.equals(best.endpoint())).distinct().toList();
        return new Model.Access(List.of(best.endpoint()), "clients use this Service"
                + (others.isEmpty() ? "." : ", and not " + String.join(" or ", others) + "."), doubts, traits);
    }

    static <T> List<T> prefer(List<T> all, Predicate<T> test) {
        return all.stream().anyMatch(test) ? all.stream().filter(test).toList() : all;
    }

    private static String missing(Group group, List<Route> headless) {
        return "name the Service for clients, because none with a cluster IP leads to a client port of " + group + ". "
                + headless.stream().findFirst()
                        .map(route -> "Copy the Service of " + route + " into a file, rename it, remove its clusterIP")
                        .orElse("Unless an operator creates one, write one in a file")
                + ", and repeat 'longhaul init' with --force --manifests FILE.";
    }
}
