package dev.longhaul.links;

import dev.longhaul.regions.LinkId;
import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import eu.rekawek.toxiproxy.model.toxic.Bandwidth;
import eu.rekawek.toxiproxy.model.toxic.Latency;
import java.io.IOException;

/** One stream of a proxy, and the directed link that it carries: one latency toxic, and where a rate is set a bandwidth toxic behind it. */
final class Stream {
    private final LinkId link;
    private final Proxy proxy;
    private final ToxicDirection direction;
    private final Latency latency;
    private long setMillis;
    private long jitterMillis;
    private Bandwidth rate;

    /** Puts the latency toxic on it. */
    Stream(LinkId carried, Proxy proxy, ToxicDirection direction) throws IOException {
        this.link = carried;
        this.proxy = proxy;
        this.direction = direction;
        this.latency = proxy.toxics().latency("latency_" + carried, direction, 0);
    }

    String proxyName() {
        return proxy.getName();
    }

    ToxicDirection direction() {
        return direction;
    }

    /** @return whether the server was told: false when it is set already */
    boolean delay(long millis) throws IOException {
        boolean send = setMillis != millis;
        if (send) {
            setMillis = -1; // unknown until the server has answered
            latency.setLatency(millis);
            setMillis = millis;
        }
        return send;
    }

    void jitter(long millis) throws IOException {
        jitterMillis = millis;
        if (latency.getJitter() != millis) {
            latency.setJitter(millis);
        }
    }

    void rate(long kilobytes) throws IOException {
        if (kilobytes > 0 && rate == null) {
            rate = proxy.toxics().bandwidth("bandwidth_" + link, direction, kilobytes);
        } else if (kilobytes > 0) {
            rate.setRate(kilobytes);
        } else if (rate != null) {
            rate.remove();
            rate = null;
        }
    }

    void verify(long dueMillis) throws IOException {
        Latency found = proxy.toxics().get(latency.getName(), Latency.class);
        expect("latency", "ms", found.getLatency(), dueMillis);
        expect("jitter", "ms", found.getJitter(), jitterMillis);
        if (rate != null) {
            expect("rate", "KB/s", proxy.toxics().get(rate.getName(), Bandwidth.class).getRate(), rate.getRate());
        }
    }

    private void expect(String what, String unit, long found, long set) {
        if (found != set) {
            throw new LinkException("verifying " + link + ": the proxy server reports a " + what + " of " + found + " "
                    + unit + ", but " + set + " " + unit
                    + " was configured. Another client has changed this run's proxies.");
        }
    }
}
