package dev.longhaul.chaos.product.draft;

import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the port on which a service takes requests. */
final class Ports {
    private static final Pattern LISTENS = Pattern.compile("(?i)port|.*(listen|bind).*");
    private static final Pattern PORT = Pattern.compile(":(\\d+)|^(\\d{2,})$");
    private static final Pattern ANY_ADDRESS = Pattern.compile("(?:^|0\\.0\\.0\\.0):(\\d+)");

    private Ports() {
    }

    /** Returns the ports that are plausible for a member of a group, with the most likely one first. */
    static List<Integer> of(Group group, Evidence member, List<Evidence> all) {
        if (group.isKnown()) {
            return List.of(group.recipe().portOf(member));
        }
        // Often only one member publishes the port that all of them have.
        return Stream.concat(Stream.of(member), group.services().stream()).map(one -> own(group, one, all))
                .filter(ports -> !ports.isEmpty()).findFirst().orElse(List.of());
    }

    static String doubt(Group target, List<?> found) {
        return "check the port for clients. " + target.first().label() + " has " + found + ".";
    }

    private static List<Integer> own(Group group, Evidence one, List<Evidence> all) {
        List<Integer> used = Evidence.ports(all.stream().filter(other -> !group.services().contains(other))
                .flatMap(other -> one.portsIn(other.text())));
        List<Integer> configured = Evidence.ports(one.settings().entrySet().stream().flatMap(setting -> Evidence
                .captures(LISTENS.matcher(setting.getKey()).matches() ? PORT : ANY_ADDRESS, setting.getValue())));
        return Stream.of(one.published(), used, one.ports(), configured).flatMap(List::stream).distinct()
                .sorted(Comparator.comparing((Integer port) -> !one.published().contains(port))
                        .thenComparing(port -> !used.contains(port)))
                .toList();
    }
}
