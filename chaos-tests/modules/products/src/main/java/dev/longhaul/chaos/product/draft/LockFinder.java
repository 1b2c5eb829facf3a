package dev.longhaul.chaos.product.draft;

import dev.longhaul.chaos.product.descriptor.LockServers;
import dev.longhaul.chaos.product.descriptor.TuningFiles;
import dev.longhaul.chaos.product.draft.Recipe.Role;
import dev.longhaul.chaos.product.tuning.OtherSettings;
import dev.longhaul.chaos.product.tuning.Tuning;
import dev.longhaul.chaos.product.tuning.TuningReading;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.text.BadFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the servers of a project that hold the lock of a group.
 *
 * @param settings those of the group
 */
record LockFinder(Layout layout, Group users, OtherSettings settings) {
    private static final List<String> PRODUCTS = List.of("etcd", "Consul", "ZooKeeper");
    private static final Pattern PROXY = Pattern.compile("\\b(gateway|grpc-proxy) +start\\b|--proxy[= ]on");
    private static final Pattern JOINS = Pattern.compile("(?i)[-_]join\\b");

    /** Empty if the group uses none of the project's servers. */
    Optional<LockServers> find() {
        for (String product : settings.lock().map(List::of).orElse(PRODUCTS)) {
            List<Evidence> servers = PRODUCTS.contains(product) ? servers(product) : List.of();
            if (!servers.isEmpty()) {
                return Optional.of(read(product, servers));
            }
        }
        return Optional.empty();
    }

    private static Tuning tuning(String product) {
        return TuningFiles.named(product.toLowerCase(Locale.ROOT));
    }

    private List<Evidence> servers(String product) {
        Map<Evidence, Recipe> recipes = layout.roles().servers();
        List<Evidence> all = recipes.keySet().stream()
                .filter(one -> !users.services().contains(one) && runs(product, one, recipes.get(one))).toList();
        List<Evidence> used = reached(all);
        // An agent on the node's own address has no name by which to find it.
        boolean local = users.first().text().matches("(?s).*\\b(localhost|127\\.0\\.0\\.1):8500\\b.*");
        return (used.isEmpty() && local ? all : used).stream().filter(one -> votes(one, recipes.get(one))).toList();
    }

    private static boolean runs(String product, Evidence service, Recipe recipe) {
        if (recipe != Recipe.UNKNOWN) {
            return recipe.name().equals(product);
        }
        return service.repositories().stream().anyMatch(tuning(product)::isImage);
    }

    /** A project may run a second cluster for another purpose, so only what the group's addresses lead to counts. */
    private List<Evidence> reached(List<Evidence> candidates) {
        List<Evidence> left = new ArrayList<>(candidates);
        layout.groups(Role.BALANCER).forEach(group -> left.addAll(group.services()));
        List<Evidence> reached = new ArrayList<>(users.services());
        for (int at = 0; at < reached.size(); at++) {
            Evidence from = reached.get(at);
            boolean member = candidates.contains(from);
            List<Evidence> next = left.stream()
                    .filter(to -> from.addresses(to) || member && candidates.contains(to) && arePeers(from, to))
                    .toList();
            reached.addAll(next);
            left.removeAll(next);
        }
        return candidates.stream().filter(reached::contains).toList();
    }

    private static boolean arePeers(Evidence one, Evidence other) {
        return other.addresses(one) || one.set().equals(other.set());
    }

    /** Neither a proxy of etcd nor a client agent of Consul is a member. */
    private static boolean votes(Evidence service, Recipe recipe) {
        if (recipe.members() == null) {
            return !PROXY.matcher(service.command()).find();
        }
        return Recipe.finds(recipe.members(), service.text()) || !JOINS.matcher(service.text()).find();
    }

    private static LockServers read(String product, List<Evidence> servers) {
        Tuning tuning = tuning(product);
        try {
            List<TuningReading> readings = servers.stream()
                    .map(one -> TuningReading.ofContainer(tuning, one.configuration().sources())).toList();
            int members = readings.stream().flatMap(one -> one.others().members().stream())
                    .reduce(servers.size(), Math::max);
            Optional<Timeouts> timeouts = readings.stream()
                    .map(one -> tuning.timeouts(tuning.fixed(one.values()), List.of()))
                    .min(Comparator.comparingLong(Timeouts::least));
            return new LockServers(product, servers.size(), members, timeouts);
        } catch (BadFile | IllegalArgumentException unclear) {
            return new LockServers(product, servers.size(), servers.size(), Optional.empty());
        }
    }
}
