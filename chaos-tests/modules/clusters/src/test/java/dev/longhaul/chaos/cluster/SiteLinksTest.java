package dev.longhaul.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.aim.LinkMoves;
import dev.longhaul.chaos.cluster.aim.OneWayMoves;
import dev.longhaul.chaos.cluster.aim.Roles;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Strain;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.fault.Trouble;
import dev.longhaul.chaos.fault.Which;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.Drift;
import dev.longhaul.regions.Episodes;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.RegionPair;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.RunEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Clients 0, 1 and 2 are in the sites a, b and office. The office has no node. */
class SiteLinksTest {
    private static final String A_AND_B = "c0-n2 c0-n3 c1-n0 c1-n1 n0-n2 n0-n3 n1-n2 n1-n3 n2-n0 n2-n1 n3-n0 n3-n1";
    private static final String A_TO_B = "c0-n2 c0-n3 c1-n0 c1-n1 n0-n2 n0-n3 n1-n2 n1-n3";
    private static final Target A = new Target.Region("a");
    private static final World TWO_TWO_ONE = topology("a", "a", "b", "b", "w");

    private static World topology(String... nodes) {
        List<String> sites = List.of("a", "b", "w", "office");
        Map<RegionPair, Long> delays = new HashMap<>();
        sites.forEach(from -> sites.forEach(to -> delays.put(new RegionPair(from, to), 1_000_000L)));
        return new World("own", "", List.of(nodes), List.of("a", "b", "office"), delays, 0, Drift.NONE, Episodes.NONE,
                Map.of());
    }

    private static Aim aim(Fault fault, World world, long seed) {
        ClusterView view = ClusterView.allDown(world.nodes().size());
        for (int node = 0; node < world.nodes().size(); node++) {
            view = view.after(new RunEvent.Up(1, "c1", "", node));
        }
        return new Roles(world, new Streams(seed).generator()).aim(fault, view);
    }

    private static String links(Fault fault, World world, long seed) {
        return CutLinks.of(fault, aim(fault, world, seed), world).stream().map(LinkId::toString).sorted()
                .collect(Collectors.joining(" "));
    }

    private static String links(Fault fault) {
        return links(fault, TWO_TWO_ONE, 1);
    }

    private static Fault cut(Which which, Target target) {
        return new Fault.OnLinks(which, target, new Trouble.Cut());
    }

    @Test
    void twoSitesLoseEveryLinkBetweenThem() {
        assertThat(links(new Fault.CutOff(Target.between("a", "b")))).isEqualTo(A_AND_B);
        assertThat(links(new Fault.CutOff(Target.oneWay("a", "b")))).isEqualTo(A_TO_B);
        assertThat(links(new Fault.CutOff(Target.between("b", "office")))).isEqualTo("c2-n2 c2-n3");
    }

    @Test
    void onlyASiteThatLosesItsQuorumCountsAsHit() {
        Fault partition = new Fault.CutOff(Target.between("a", "b"));
        assertThat(aim(partition, TWO_TWO_ONE, 1).nodes()).isEmpty();
        assertThat(aim(partition, topology("a", "a", "a", "b", "b"), 1).nodes()).containsExactly(3, 4);
    }

    @Test
    void aFaultOnARegionHitsWholeSitesWhateverTheSeed() {
        for (long seed = 0; seed < 20; seed++) {
            assertThat(links(new Fault.Bridge(A), TWO_TWO_ONE, seed)).isEqualTo(A_AND_B);
            assertThat(links(cut(Which.ONE_LINK, A), TWO_TWO_ONE, seed)).isEqualTo(A_TO_B);
            assertThat(links(cut(Which.BRIDGED_HALVES, new Target.Region("w")), TWO_TWO_ONE, seed)).isEqualTo(A_AND_B);
        }
    }

    @Test
    void aOneWayPartitionOfARegionAlsoStopsTheClientsThatCrossItsBorder() {
        String clients = "c0-n2 c0-n3 c0-n4 c1-n0 c1-n1 c2-n0 c2-n1 ";
        assertThat(links(new Fault.Deaf(A))).isEqualTo(clients + "n2-n0 n2-n1 n3-n0 n3-n1 n4-n0 n4-n1");
        assertThat(links(new Fault.Mute(A))).isEqualTo(clients + "n0-n2 n0-n3 n0-n4 n1-n2 n1-n3 n1-n4");
    }

    @Test
    void withOneOtherSiteTheRegionBridgesTheHalvesOfThatSite() {
        assertThat(links(cut(Which.BRIDGED_HALVES, A), topology("a", "a", "a", "b", "b"), 1)).isEqualTo("n3-n4 n4-n3");
    }

    @Test
    void aOneWayDelayCountsOnceInAClientsRoundTrip() {
        Fault.OnLinks slow = new Fault.OnLinks(Which.AROUND, Target.oneWay("a", "b"), new Trouble.Slow(100));
        Aim aim = aim(slow, TWO_TWO_ONE, 1);
        LinkMoves.Move move = OneWayMoves.of(slow, aim, TWO_TWO_ONE, LinkMoves.of(slow.trouble(), aim.nodes(),
                CutLinks.of(slow, aim, TWO_TWO_ONE), TWO_TWO_ONE, new Streams(1).generator())).next();
        assertThat(move.strains()).containsEntry(LinkId.nodes(0, 2), Strain.slow(100))
                .containsEntry(LinkId.client(0, 2), Strain.slow(50)).doesNotContainKey(LinkId.nodes(2, 0));
    }

    @Test
    void aFaultThatCannotActBetweenTheSitesSaysWhy() {
        assertThat(aim(new Fault.Kill(Target.between("a", "b")), TWO_TWO_ONE, 1).missing())
                .contains("'kill' acts on nodes");
        assertThat(aim(new Fault.CutOff(Target.between("b", "office")), topology("a"), 1).missing())
                .contains("have only clients");
    }
}
