package dev.longhaul.chaos.product.draft;

import dev.longhaul.chaos.product.draft.Recipe.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Takes a product's failover time, leader and replica checks from the recipes of the stores beneath it. */
final class Stores {
    private static final Pattern SECONDS = Pattern.compile("(?m)^failover: (\\d+) s");

    private Stores() {
    }

    /** Returns what a product uses, also through its further tiers. The order of the recipes puts databases first. */
    static List<Group> of(Layout layout, Group product) {
        List<Group> found = new ArrayList<>(List.of(product));
        for (int index = 0; index < found.size(); index++) {
            Group front = found.get(index);
            if (front == product || !front.isKnown()) {
                layout.groups(Role.PRODUCT).stream().filter(back -> !found.contains(back) && uses(layout, front, back))
                        .forEach(found::add);
            }
        }
        return layout.groups().stream().filter(found.subList(1, found.size())::contains)
                .filter(store -> !store.isKnown() || store.recipe() != product.recipe()).toList();
    }

    private static boolean uses(Layout layout, Group front, Group back) {
        return front.uses(back) || Balancer.isShared(layout, front, back)
                || layout.groups().stream().filter(front::uses).anyMatch(between -> leadsTo(layout, between, back));
    }

    /** A locator or a load balancer may lead there, or a connection pool in front of a load balancer. */
    private static boolean leadsTo(Layout layout, Group between, Group back) {
        return back.recipe().name().equals(between.recipe().locates()) || between.recipe().role() == Role.BALANCER
                && (between.refersTo(back) || layout.groups(Role.BALANCER).stream()
                        .anyMatch(next -> between.uses(next) && next.refersTo(back)));
    }

    /** Returns the values for the product's template, given the requests of its replicated stores. */
    static Map<String, String> templateValues(Requests product, List<Requests> stores) {
        Map<String, String> values = new HashMap<>();
        stores.stream().filter(store -> seconds(store) > seconds(product))
                .max(Comparator.comparingLong(Stores::seconds))
                .ifPresent(slowest -> values.put("failover", YamlText.comment("",
                        "The slowest store decides, which is " + slowest.group().title() + ".") + "\n"
                        + slowest.section("failover")));
        for (Requests store : stores) {
            String title = store.group().title();
            String clients = store.section("clients");
            // A file has only one JDBC URL.
            if (store.section("checks").isEmpty() || !clients.isEmpty() && values.containsKey("storeClients")) {
                append(values, "storeGaps", YamlText.comment("", "TODO: add a setup step with 'restored: yes' that"
                        + " succeeds only when " + title + " is in sync. Otherwise a fault may come before a replica"
                        + " can take over."));
                continue;
            }
            append(values, "storeClients", clients);
            append(values, "storeChecks",
                    YamlText.comment("  ", "The replicas of " + title + ":") + "\n" + store.section("checks"));
            if (!store.section("leader").isEmpty()) {
                values.putIfAbsent("storeLeader", YamlText.comment("", "Guess: the product has no leader of its own,"
                        + " so faults go to that of " + title + " first.") + "\n" + store.section("leader"));
            }
        }
        return values;
    }

    private static void append(Map<String, String> values, String name, String lines) {
        if (!lines.isEmpty()) {
            values.merge(name, lines, (earlier, later) -> earlier + "\n" + later);
        }
    }

    private static long seconds(Requests requests) {
        return Evidence.captures(SECONDS, requests.section("failover")).mapToLong(Long::parseLong).sum();
    }
}
