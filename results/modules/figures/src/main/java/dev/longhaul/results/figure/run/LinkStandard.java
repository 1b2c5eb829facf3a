package dev.longhaul.results.figure.run;

import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which links between sites a product's trials must cut: all of them, or with more than three sites those of the
 * leader's site and one other. A link is the list of its two sites.
 */
public record LinkStandard(FaultStandard cluster) {
    private static final int MOST_SITES_FOR_ALL = 3;

    /** Returns every link that carries traffic. Those of {@link #home()} come first, then those between servers. */
    public List<List<String>> all() {
        List<String> sites = sites();
        List<List<String>> links = new ArrayList<>();
        for (int first = 0; first < sites.size(); first++) {
            for (String second : sites.subList(first + 1, sites.size())) {
                links.add(List.of(sites.get(first), second));
            }
        }
        links.removeIf(link -> !carriesTraffic(link.getFirst(), link.getLast()));
        links.sort(Comparator.comparing(link -> !link.contains(home()) && !cluster.regions().containsAll(link)));
        return links;
    }

    /** Returns the links whose cut leaves both ends connected. Any other cut is the partition of a site. */
    public List<List<String>> redundant() {
        List<List<String>> all = all();
        Map<String, Long> degrees = all.stream().flatMap(List::stream)
                .collect(Collectors.groupingBy(site -> site, Collectors.counting()));
        return all.stream().filter(link -> link.stream().allMatch(end -> degrees.get(end) > 1)).toList();
    }

    /** Returns the cuts that a provisional pass needs. */
    public List<RequiredFault> required() {
        List<List<String>> links = redundant();
        if (cutsAll()) {
            return faults(links.stream());
        }
        Stream<List<String>> ofLeader = links.stream().filter(link -> link.contains(home()));
        Stream<List<String>> oneOther = links.stream().filter(link -> !link.contains(home())).limit(1);
        return faults(Stream.concat(ofLeader, oneOther));
    }

    /** Returns the cuts that runs without {@link SystemRecord#followerLinks()} needed. */
    List<RequiredFault> fromLeaderToClients() {
        if (!hasLeader()) {
            return List.of();
        }
        return faults(cluster.clients().stream().distinct().filter(site -> !site.equals(home()))
                .map(site -> List.of(home(), site)).filter(link -> !link.containsAll(cluster.regions())));
    }

    /** Returns whether there are few enough sites to cut each link, wherever the leader is. */
    public boolean cutsAll() {
        return sites().size() <= MOST_SITES_FOR_ALL;
    }

    public boolean hasLeader() {
        return cluster.roles().stream().anyMatch(FaultStandard.Role::leads);
    }

    /** Returns the site in which a plan expects the leader, or the first site if no leader is known. */
    public String home() {
        return cluster.roles().stream().filter(FaultStandard.Role::leads).findFirst().map(FaultStandard.Role::members)
                .orElse(cluster.instances()).getFirst().region();
    }

    /**
     * Exchanges {@link #home()} and the leader's site in a link. That turns a planned link into the one to cut while
     * the leader is elsewhere, and back.
     */
    public List<String> withLeaderIn(String leader, List<String> link) {
        String home = home();
        return link.stream().map(end -> end.equals(home) ? leader : end.equals(leader) ? home : end).toList();
    }

    private List<String> sites() {
        if (cluster.instances().isEmpty()) {
            return List.of();
        }
        return Stream.of(List.of(home()), cluster.regions(), cluster.clients()).flatMap(List::stream).distinct()
                .toList();
    }

    private boolean carriesTraffic(String one, String other) {
        boolean betweenServers = cluster.regions().containsAll(List.of(one, other));
        return betweenServers || serves(one, other) || serves(other, one);
    }

    /** Clients never connect to a supporting process. */
    private boolean serves(String site, String clients) {
        return cluster.clients().contains(clients)
                && !cluster.in(site).stream().allMatch(ServiceInstance::isSupporting);
    }

    private static List<RequiredFault> faults(Stream<List<String>> links) {
        return links.map(link -> new RequiredFault(TrialKind.CUT_OFF, RequiredFault.Scope.LINK, List.of(), link))
                .toList();
    }
}
