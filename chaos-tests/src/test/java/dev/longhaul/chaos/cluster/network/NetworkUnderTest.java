package dev.longhaul.chaos.cluster.network;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.SharedBackend;
import dev.longhaul.chaos.container.LinkServer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The networks that must pass the {@link NetworkContract}. A new network needs one more line. */
enum NetworkUnderTest {
    EMBEDDED_PROXY(SharedBackend::ofProcesses, true, ProxyTampering::changeDelay),
    TOXIPROXY_CONTAINER(() -> SharedBackend.ofContainers(LinkServer.TOXIPROXY), false, ProxyTampering::changeDelay),
    LONGHAUL_CONTAINER(() -> SharedBackend.ofContainers(LinkServer.LONGHAUL), true, ProxyTampering::changeDelay),
    PACKETS(() -> SharedBackend.ofContainers(LinkServer.PACKETS), true, RouterTampering::changeDelay);

    final Supplier<Backend> backend;
    final boolean countsTraffic;
    /** Changes the links without the network's knowledge. */
    final Consumer<Network> tampering;

    NetworkUnderTest(Supplier<Backend> backend, boolean countsTraffic, Consumer<Network> tampering) {
        this.backend = backend;
        this.countsTraffic = countsTraffic;
        this.tampering = tampering;
    }
}
