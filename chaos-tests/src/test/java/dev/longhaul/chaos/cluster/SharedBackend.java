package dev.longhaul.chaos.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.longhaul.chaos.NeedsLinux;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.Host;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.container.LinkServer;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * One backend of a kind for the clusters of all tests: what starts nodes is made there once, and what links add is measured once. It ends with
 * this JVM, as that of any harness that is gone: its janitor removes it.
 */
public final class SharedBackend {
    private static final Map<LinkServer, Backend> BY_PROXY = new EnumMap<>(LinkServer.class);
    private static Backend processes;
    private static Backend containers;

    private SharedBackend() {
    }

    /** Real processes over embedded links; skips the test on other systems than Linux. */
    public static synchronized Backend ofProcesses() {
        assumeTrue(Host.isLinux(), NeedsLinux.REASON);
        if (processes == null) {
            processes = BackendFactory.open("processes", ImageNames.DEFAULTS);
        }
        return processes;
    }

    /** Containers behind the real Toxiproxy; ends the test where there is no engine. */
    public static synchronized Backend ofContainers() {
        if (containers == null) {
            containers = Containers.open();
        }
        return containers;
    }

    /** Containers with this proxy between the nodes of every system; ends the test where there is no engine. */
    public static synchronized Backend ofContainers(LinkServer proxy) {
        Containers.setup();
        return BY_PROXY.computeIfAbsent(proxy, first -> BackendFactory.open("containers",
                new ImageNames(Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(proxy))));
    }
}
