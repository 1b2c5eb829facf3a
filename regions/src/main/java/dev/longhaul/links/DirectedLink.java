package dev.longhaul.links;

import dev.longhaul.regions.LinkId;
import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * What one site sends to another: the streams that carry it, whoever dialled their connections, and the proxies that the sender dials. All of its
 * streams have the same delay, jitter and rate. Changed by the control thread and its hands, one at a time.
 */
final class DirectedLink {
    private final LinkId link;
    private final List<Proxy> dialled = new CopyOnWriteArrayList<>();
    private final List<Stream> streams = new CopyOnWriteArrayList<>();
    private volatile long baseMillis;
    private volatile long extraMillis;
    private volatile boolean cut;

    DirectedLink(LinkId link) {
        this.link = link;
    }

    LinkId link() {
        return link;
    }

    /** One more proxy that its sender dials. */
    void dials(Proxy proxy) {
        dialled.add(proxy);
    }

    /** One more stream that carries it, without delay as yet. */
    void add(Stream stream) {
        streams.add(stream);
    }

    List<Stream> streams() {
        return List.copyOf(streams);
    }

    boolean isCut() {
        return cut;
    }

    long dueMillis() {
        return baseMillis + extraMillis;
    }

    /** Remembers a delay and sets it unless the link is cut. @return whether it was sent to the server */
    boolean delay(long millis) throws IOException {
        baseMillis = millis;
        return settle();
    }

    /** The same for what comes on top of that delay. */
    boolean extra(long millis) throws IOException {
        extraMillis = millis;
        return settle();
    }

    private boolean settle() throws IOException {
        boolean sent = false;
        for (Stream stream : streams) {
            sent |= !cut && stream.delay(dueMillis());
        }
        return sent;
    }

    void jitter(long millis) throws IOException {
        for (Stream stream : streams) {
            stream.jitter(millis);
        }
    }

    /** Bytes leave at this rate, in kilobytes (1000) a second; 0 takes the limit away. */
    void rate(long kilobytes) throws IOException {
        for (Stream stream : streams) {
            stream.rate(kilobytes);
        }
    }

    /** Closes what the sender has dialled and refuses what it dials, or listens again at the same addresses. */
    void refuse(boolean refused) throws IOException {
        for (Proxy proxy : dialled) {
            if (refused) {
                proxy.disable();
            } else {
                proxy.enable();
            }
        }
    }

    /** From now on it is cut; the calls that make it so, which may be done side by side. */
    List<ParallelCalls.Call> cut() {
        cut = true;
        return streams.stream().<ParallelCalls.Call>map(stream -> () -> stream.delay(Links.CUT_MILLIS)).toList();
    }

    /** Sets the delay now due, whatever has cut it. */
    void heal() throws IOException {
        cut = false;
        settle();
    }

    /** Reads back from the server that delay, jitter and rate are those that were set. */
    void verify() throws IOException {
        for (Stream stream : streams) {
            stream.verify(cut ? Links.CUT_MILLIS : dueMillis());
        }
    }

    /** Reads back from the server that the link refuses connections only if it should. */
    void verifyRefusal(ToxiproxyClient client) throws IOException {
        for (Proxy proxy : dialled) {
            if (client.getProxy(proxy.getName()).isEnabled() != proxy.isEnabled()) {
                throw new LinkException(
                        "verifying " + link + ": the proxy " + (proxy.isEnabled() ? "refuses" : "accepts")
                                + " connections, but should not. Another client has changed this run's proxies.");
            }
        }
    }
}
