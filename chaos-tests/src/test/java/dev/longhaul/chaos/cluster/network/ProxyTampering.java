package dev.longhaul.chaos.cluster.network;

import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.model.toxic.Latency;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Changes the proxies of a test's own network, as another client of the same server could. */
public final class ProxyTampering {
    private ProxyTampering() {
    }

    /** Gives the link from node 0 to node 1 a delay of 1 ms. */
    public static void changeDelay(Network network) {
        try {
            for (Proxy proxy : ToxiproxyNetwork.client(((ToxiproxyNetwork) network).control()).getProxies()) {
                if (proxy.getName().endsWith("n0-n1")) {
                    proxy.toxics().get("latency_n0-n1", Latency.class).setLatency(1);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
