package dev.longhaul.chaos.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.longhaul.chaos.NeedsLinux;
import dev.longhaul.chaos.engine.Host;
import dev.longhaul.chaos.engine.ImageNames;

/**
 * One backend of a kind for the clusters of all tests: what starts nodes is made there once, and what links add is measured once. It ends with
 * this JVM, as that of any harness that is gone: its janitor removes it.
 */
public final class SharedBackend {
    private static Backend processes;
    private static Backend containers;

    private SharedBackend() {
    }

    /** Real processes over embedded links; skips the test on other systems than Linux. */
    public static synchronized Backend ofProcesses() {
        assumeTrue(Host.isLinux(), NeedsLinux.REASON);
        if (processes == null) {
            processes = Backend.open("processes", ImageNames.DEFAULTS);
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
}
