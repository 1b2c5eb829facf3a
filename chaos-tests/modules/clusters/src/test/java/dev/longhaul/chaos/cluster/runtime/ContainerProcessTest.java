package dev.longhaul.chaos.cluster.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.container.LostEngine;
import dev.longhaul.chaos.container.NodeContainer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class ContainerProcessTest {
    private final NodeContainer container = NodeContainer.elsewhere(LostEngine.client(), "0123456789abcdef");
    private final NodeProcess body = ContainerProcess.viaEngine(container,
            Optional.empty());

    @Test
    void whereTheEngineIsLostTheHarnessHasFailed() {
        for (Executable call : List.<Executable>of(body::alive, body::end, body::pause, body::resume, body::kill)) {
            ClusterFailure seen = assertThrows(ClusterFailure.class, call);
            assertTrue(seen.getMessage().endsWith("failed: Broken pipe"), seen.getMessage());
        }
    }

    @Test
    void whatALostNodePrintedIsNotKnown() {
        assertEquals("(cannot read the output: java.net.SocketException: Broken pipe)", container.printed());
    }
}
