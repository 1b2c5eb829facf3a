package dev.longhaul.chaos.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.cluster.runtime.Ports;
import dev.longhaul.chaos.container.ImageNames;
import org.junit.jupiter.api.Test;

class BackendTest {
    @Test
    void anUnknownBackendIsRefusedWithThoseThereAre() {
        IllegalArgumentException seen = assertThrows(IllegalArgumentException.class,
                () -> BackendFactory.open("procesess", ImageNames.DEFAULTS));
        assertEquals("unknown backend 'procesess' (valid backends: auto, containers, processes, simulated)",
                seen.getMessage());
    }

    @Test
    void portsAreHandedOutOnceAndBelowTheEphemeralRange() {
        int first = Ports.take();
        int second = Ports.take();
        try {
            assertNotEquals(first, second);
            assertTrue(first >= 20_000 && first < 30_000);
        } finally {
            Ports.release(first);
            Ports.release(second);
        }
    }
}
