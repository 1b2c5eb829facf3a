package dev.longhaul.chaos.cluster.real;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.Journal;
import dev.longhaul.chaos.cluster.network.Capability;
import dev.longhaul.chaos.cluster.network.Impairment;
import dev.longhaul.chaos.cluster.network.Network;
import dev.longhaul.chaos.cluster.runtime.Layout;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.links.LinkException;
import dev.longhaul.regions.DelaySchedule;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.Overhead;
import dev.longhaul.regions.World;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EmulatedLinksTest {
    private static DelaySchedule schedule(String world, long bare, long delayed) {
        return new DelaySchedule(World.load(world), 1, new Overhead(bare, delayed));
    }

    @Test
    void aWorldIsRefusedWhereTheLinksAloneAreLongerThanItsDistances() {
        String said = assertThrows(ClusterFailure.class,
                () -> EmulatedLinks.requireAttainableRtts(schedule("single-zone", 4_000_000, 5_000_000))).getMessage();
        assertTrue(said.contains("between nodes 0 and 1 of 0.") && said.contains("at least 4.00 ms"), said);
        assertThrows(ClusterFailure.class,
                () -> EmulatedLinks.requireAttainableRtts(schedule("three-az", 4_000_000, 5_000_000)));
    }

    /** Remembers the impairment of each link. */
    private record Remembering(boolean carriesAllPorts, Map<LinkId, Impairment> links,
            Runnable checks) implements Network {
        @Override
        public void check() {
            checks.run();
        }

        @Override
        public String connect(LinkId link, String port) {
            return "host:1";
        }

        @Override
        public Moment impair(Map<LinkId, Impairment> impairments) {
            links.putAll(impairments);
            return new Moment(0, 0, 0);
        }

        @Override
        public String verify(Collection<LinkId> unchecked) {
            return "";
        }

        @Override
        public Map<LinkId, Long> traffic() {
            return Map.of();
        }

        @Override
        public Set<Capability> supports() {
            return Set.of();
        }

        @Override
        public String description() {
            return "test";
        }

        @Override
        public Object overheadKey() {
            return this;
        }

        @Override
        public void close() {
        }
    }

    /** In openbao-patroni, OpenBao and Patroni's etcd never dial each other, and no client dials that etcd. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void processesWithoutADeclaredPortHaveALinkOnlyIfLinksCarryAllPorts(boolean allPorts) {
        Layout layout = new Layout(World.load("us-eu-ap"), DescribedSystem.load("openbao-patroni"));
        List<LinkId> undeclared = Stream.concat(layout.whole().nodeLinks().stream()
                .filter(link -> layout.dialled(link).isEmpty() && layout.dialled(link.reversed()).isEmpty()),
                layout.whole().clientLinks().stream().filter(link -> !layout.isNode(link.to().index()))).toList();
        Remembering network = new Remembering(allPorts, new ConcurrentHashMap<>(), () -> {});
        Journal journal = new Journal(ClusterView.allDown(3), line -> {}, () -> 0, view -> {});

        try (EmulatedLinks links = new EmulatedLinks(layout, "c1", 0, journal, 1)) {
            links.connect(network, "api");
            links.start(new Overhead(0, 0));
        }

        assertFalse(undeclared.isEmpty());
        assertEquals(allPorts ? undeclared : List.of(),
                undeclared.stream().filter(network.links()::containsKey).toList());
    }

    @Test
    void aNetworkThatFailsItsCheckEndsTheTrialsWait() {
        Layout layout = new Layout(World.load("us-eu-ap"), DescribedSystem.load("etcd"));
        Journal journal = new Journal(ClusterView.allDown(3), line -> {}, System::nanoTime, view -> {});

        try (EmulatedLinks links = new EmulatedLinks(layout, "c1", 0, journal, 1)) {
            links.connect(new Remembering(true, new ConcurrentHashMap<>(), () -> {
                throw new LinkException("overloaded");
            }), "client");

            assertEquals("the links of cluster c1 failed: overloaded", assertThrows(ClusterFailure.class,
                    () -> journal.await(System.nanoTime() + 60_000_000_000L, view -> false)).getMessage());
        }
    }

    @Test
    void anOverheadThatDelaysCanMakeUpForIsNoHindrance() {
        assertDoesNotThrow(() -> EmulatedLinks.requireAttainableRtts(schedule("single-zone", 650_000, 2_000_000)));
        assertDoesNotThrow(() -> EmulatedLinks.requireAttainableRtts(schedule("three-az", 650_000, 2_000_000)));
        assertDoesNotThrow(() -> EmulatedLinks.requireAttainableRtts(schedule("us-eu-ap", 9_000_000, 10_000_000)));
    }
}
