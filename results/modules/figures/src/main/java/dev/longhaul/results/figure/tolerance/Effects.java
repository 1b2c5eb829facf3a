package dev.longhaul.results.figure.tolerance;

import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.ExposureRecord;
import dev.longhaul.results.record.ExposureRecord.Series;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells what a disturbance of some sites means for a leader, which depends on where the leader and its quorum are. */
public record Effects(WorldRecord topology) {
    /** Returns the site of each node that can lead. */
    List<String> leaderSites() {
        return IntStream.range(0, topology.nodes().size()).filter(topology::mayLead).mapToObj(topology.nodes()::get)
                .toList();
    }

    /** Returns the tolerances that a forecast for this topology needs. */
    public Set<DisturbanceKind> needed() {
        return topology.disturbances().stream()
                .filter(series -> series.bins().stream().anyMatch(bin -> bin.count() > 0))
                .flatMap(series -> leaderSites().stream().flatMap(site -> of(series, site).stream()))
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(DisturbanceKind.class)));
    }

    /** Returns the nanoseconds of the longest such disturbance that a leader can experience; 0 if there is none. */
    public long longest(DisturbanceKind kind) {
        return topology.disturbances().stream()
                .filter(series -> leaderSites().stream().anyMatch(site -> of(series, site).equals(Optional.of(kind))))
                .flatMap(series -> series.bins().stream()).filter(bin -> bin.count() > 0)
                .mapToLong(ExposureRecord.Bin::longest).max().orElse(0);
    }

    /** Returns the sites to which a leader's site can lose its link, and keep its quorum. */
    public List<String> spareSites(String leader) {
        return Stream.concat(topology.nodes().stream(), topology.clients().stream()).distinct()
                .filter(site -> !site.equals(leader) && keepsQuorum(site::equals)).toList();
    }

    /** Returns whether such a disturbance can make clients wait without an election. */
    boolean stallsClients(Series series, String leader) {
        return of(series, leader).filter(DisturbanceKind.LINK_SILENCE::equals).isEmpty() || topology.clients().isEmpty()
                || series.sites().stream().anyMatch(site -> !site.equals(leader) && topology.clients().contains(site));
    }

    /** Returns the disturbance that a leader in one site experiences. A paused follower counts as a silent one. */
    public Optional<DisturbanceKind> of(Series series, String leader) {
        boolean hit = series.sites().contains(leader);
        Predicate<String> others = site -> !site.equals(leader) && series.sites().contains(site);
        return switch (series.kind()) {
            case DISK_STALL -> Optional.of(DisturbanceKind.DISK_STALL).filter(any -> hit);
            case PAUSE -> hit ? Optional.of(DisturbanceKind.PAUSE) : losing(others);
            case LINK_SILENCE -> Optional
                    .of(keepsQuorum(others) ? DisturbanceKind.LINK_SILENCE : DisturbanceKind.SILENCE)
                    .filter(any -> hit && (voters(others) > 0 || topology.clients().stream().anyMatch(others)));
            // With all nodes in one site, a silence can only mean the links between them.
            case SILENCE -> hit
                    ? losing(site -> !site.equals(leader)).or(() -> Optional.of(DisturbanceKind.SILENCE))
                    : losing(others);
        };
    }

    /** Returns the sites that cannot win an election that such a disturbance causes. */
    List<String> excluded(Series series, String leader) {
        if (series.kind() == ExposureRecord.Kind.LINK_SILENCE) {
            return List.of(leader);
        }
        return blocksQuorum(series) || !series.sites().contains(leader) ? List.of() : series.sites();
    }

    /** Returns whether no quorum can form until such a disturbance ends, so that an election does not help. */
    boolean blocksQuorum(Series series) {
        return series.kind() != ExposureRecord.Kind.LINK_SILENCE && !keepsQuorum(series.sites()::contains);
    }

    private Optional<DisturbanceKind> losing(Predicate<String> sites) {
        return Optional.of(keepsQuorum(sites) ? DisturbanceKind.FOLLOWER_SILENCE : DisturbanceKind.SILENCE)
                .filter(any -> voters(sites) > 0);
    }

    private boolean keepsQuorum(Predicate<String> lost) {
        return voters(lost.negate()) >= topology.quorum();
    }

    private long voters(Predicate<String> sites) {
        return topology.votingNodes().stream().map(topology.nodes()::get).filter(sites).count();
    }
}
