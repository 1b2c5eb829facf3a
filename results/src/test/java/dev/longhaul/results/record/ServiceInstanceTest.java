package dev.longhaul.results.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ServiceInstanceTest {
    private static final List<String> NODES = List.of("a", "b");
    private static final List<ServiceInstance> ALL = ServiceInstance.of(NODES, List.of(),
            Stream.of("a", "b", "c").map(site -> new CompanionRecord("w", "etcd", site)).toList());

    private static FaultRecord fault(String kind, String target, List<Integer> nodes, String... services) {
        return new FaultRecord(1, "c1", "t1", kind, target, nodes, 1, 2, 3, 4, "", List.of(), false, 0, false,
                List.of(services));
    }

    @Test
    void aFaultHitsItsNodesAndTheSupportingProcessesThatItNames() {
        FaultRecord fault = fault("cut_off", "leader", List.of(1), "etcd-2");

        assertEquals(List.of("node 1", "etcd-2"),
                ALL.stream().filter(one -> one.isHitBy(fault)).map(ServiceInstance::name).toList());
    }

    @Test
    void clientsAreIsolatedWithASiteThatHasNoNodeButNotWithItsService() {
        assertTrue(fault("region_loss", "region c", List.of(), "etcd-3").cutsOff("c", NODES));
        assertFalse(fault("region_loss", "region c", List.of(), "etcd-3").cutsOff("a", NODES));
        assertFalse(fault("cut_off", "service etcd-3", List.of(), "etcd-3").cutsOff("c", NODES));
    }

    @Test
    void aLineHasServicesOnlyIfItHitSome() {
        assertTrue(RunFormat.text(fault("kill", "service etcd-3", List.of(), "etcd-3"))
                .contains("\"services\":[\"etcd-3\"]"));
        assertFalse(RunFormat.text(fault("kill", "leader", List.of(0))).contains("services"));
    }
}
