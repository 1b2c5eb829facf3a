package dev.longhaul.links;

import dev.longhaul.regions.LinkId;
import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;

/**
 * The directed links of one cluster on one link server, real Toxiproxy or embedded. A link is a direction, not a proxy: {@code i-j} is the
 * upstream of every proxy that {@code i} dials to reach {@code j}, and, where answers ride back on the connection that was dialled, the
 * downstream of every proxy that {@code j} dials to reach {@code i}. To clients answers always do.
 * <p>
 * Each stream has one latency toxic, and this class is its only writer: two of them would not add up under load, and a
 * toxic that is removed can lose bytes. A cut sets it to {@link #CUT_MILLIS}, so bytes are held and sockets stay; a heal
 * sets the delay that is due by then, and what was held flows at once. Who cuts a link for several reasons heals it when the last one is gone. Delays are whole milliseconds. A rate, where one is set, is a toxic of
 * its own; refused connections are a disabled proxy.
 * <p>
 * Safe for use by several threads; calls take effect one after the other.
 */
public final class Links implements AutoCloseable {

    /** The latency of a link that is cut, in milliseconds: an hour. */
    public static final long CUT_MILLIS = 3_600_000;

    private static final long MILLI = 1_000_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Pattern PREFIX = Pattern.compile("[A-Za-z0-9._-]{0,64}");

    private final ToxiproxyClient client;
    private final String prefix;
    private final Duration timeout;
    private final Control control;
    private final ParallelCalls hands = new ParallelCalls();
    private final boolean answersRideBack;
    private final Map<LinkId, DirectedLink> open = new ConcurrentSkipListMap<>();
    private final Map<String, Proxy> proxies = new ConcurrentSkipListMap<>();
    private final Map<String, LinkId> betweenNodes = new ConcurrentSkipListMap<>();
    private volatile boolean closed;

    /**
     * Links whose proxies' names begin with a prefix; it tells the clusters of one server apart.
     *
     * @throws LinkException if the prefix has other characters than letters, digits, dot, dash and underscore
     */
    public Links(ToxiproxyClient client, String prefix) {
        this(client, prefix, false);
    }

    /**
     * As {@link #Links(ToxiproxyClient, String)}, for nodes of any kind.
     *
     * @param answersRideBack whether a node answers another on the connection that the other dialled
     */
    public Links(ToxiproxyClient client, String prefix, boolean answersRideBack) {
        this(client, prefix, answersRideBack, TIMEOUT);
    }

    /** As {@link #Links(ToxiproxyClient, String)}, with the longest time that an operation may take; 30 s otherwise, for a machine that is busy. */
    public Links(ToxiproxyClient client, String prefix, Duration timeout) {
        this(client, prefix, false, timeout);
    }

    private Links(ToxiproxyClient client, String prefix, boolean answersRideBack, Duration timeout) {
        if (!PREFIX.matcher(prefix).matches()) {
            throw new LinkException("invalid proxy name prefix '" + prefix
                    + "'. Use at most 64 letters, digits, '.', '-' and '_'.");
        }
        // toxiproxy-java writes the port into its address with the digits of the default locale
        if (!String.format("%d", 8474).equals("8474")) {
            throw new LinkException("toxiproxy-java does not support the digits of this locale. Start the JVM with"
                    + " -Duser.language=en.");
        }
        this.client = client;
        this.prefix = prefix;
        this.answersRideBack = answersRideBack;
        this.timeout = timeout;
        this.control = new Control(timeout.toNanos());
    }

    /**
     * Makes a link without delay.
     *
     * @param link between two nodes, or from a client to a node; the way back of the latter comes with it
     * @param listen where the sender dials, {@code host:port}; port 0 is any free one
     * @param upstream where the receiver listens, {@code host:port}
     * @return the address to dial, as bound
     * @throws LinkException if it is open already, or the server refuses
     */
    public String open(LinkId link, String listen, String upstream) {
        return open(link, "", listen, upstream);
    }

    /**
     * Makes one more way of a link without delay, where the receiver listens on several ports.
     *
     * @param port its name, which tells the ways apart; may be empty
     */
    public String open(LinkId link, String port, String listen, String upstream) {
        if (!link.to().isNode()) {
            throw new LinkException("open " + link.reversed() + " instead of " + link
                    + ": responses to a client use the connection that the client opened");
        }
        String name = prefix + link + (port.isEmpty() ? "" : "-" + port);
        String what = "opening link " + link + " from " + listen + " to " + upstream;
        return call(what, () -> {
            if (proxies.containsKey(name)) {
                throw new LinkException(what + ": the link is already open");
            }
            Proxy proxy = client.createProxy(name, listen, upstream);
            try {
                carry(link, proxy);
            } catch (IOException | RuntimeException e) {
                proxy.delete();
                throw e;
            }
            return proxy.getListen();
        });
    }

    /** All toxics first: a link that could not be opened leaves nothing here. */
    private void carry(LinkId link, Proxy proxy) throws IOException {
        Stream there = new Stream(link, proxy, ToxicDirection.UPSTREAM);
        if (answersRideBack || !link.betweenNodes()) {
            Stream back = new Stream(link.reversed(), proxy, ToxicDirection.DOWNSTREAM);
            open.computeIfAbsent(link.reversed(), DirectedLink::new).add(back);
        }
        DirectedLink direction = open.computeIfAbsent(link, DirectedLink::new);
        direction.add(there);
        direction.dials(proxy);
        proxies.put(proxy.getName(), proxy);
        if (link.betweenNodes()) {
            betweenNodes.put(proxy.getName(), link);
        }
    }

    /**
     * Sets a link's one-way delay; while the link is cut it is only remembered, and set by the heal.
     *
     * @param link an open link, or the way back of a client's
     * @param nanos 0 to less than an hour, rounded to whole milliseconds
     * @return whether the server was told: false when the link is cut or the delay is set already
     */
    public boolean delay(LinkId link, long nanos) {
        long millis = millis(link, nanos);
        return call("setting the delay of " + link + " to " + millis + " ms", () -> at(link).delay(millis));
    }

    /**
     * Sets the half-width of a link's uniform jitter. On links that carry many messages order is kept, so the mean rises.
     *
     * @param nanos 0 to less than an hour, rounded to whole milliseconds
     */
    public void jitter(LinkId link, long nanos) {
        long millis = millis(link, nanos);
        call("setting the jitter of " + link + " to " + millis + " ms", () -> {
            at(link).jitter(millis);
            return null;
        });
    }

    /**
     * Sets what comes on top of a link's delay: a fault's share, beside the base that {@link #delay} goes on setting.
     *
     * @param nanos 0 to less than an hour, rounded to whole milliseconds
     */
    public void extra(LinkId link, long nanos) {
        long millis = millis(link, nanos);
        call("adding " + millis + " ms to the delay of " + link, () -> at(link).extra(millis));
    }

    /**
     * Limits a link's rate. For the embedded server alone: the real one can crash when such a limit is changed, and hang when it is taken
     * away.
     *
     * @param kilobytes of 1000 bytes a second, for each connection by itself; 0 takes the limit away
     */
    public void rate(LinkId link, long kilobytes) {
        call("limiting " + link + " to " + kilobytes + " KB/s", () -> {
            at(link).rate(kilobytes);
            return null;
        });
    }

    /** Closes all connections of these links and refuses new ones, until {@link #admit}. What was under way is lost. */
    public void refuse(Collection<LinkId> links) {
        refuse("refusing connections on ", links, true);
    }

    /** Takes connections again, at the same address. */
    public void admit(Collection<LinkId> links) {
        refuse("accepting connections on ", links, false);
    }

    private void refuse(String what, Collection<LinkId> links, boolean refused) {
        call(what + links, () -> {
            for (LinkId link : links) {
                at(link).refuse(refused);
            }
            return null;
        });
    }

    /**
     * Reads back from the server that these links are delayed, cut or refusing as they were set, of a client's both ways.
     *
     * @throws LinkException if a link is in another state
     */
    public void verify(Collection<LinkId> links) {
        call("verifying " + links, () -> {
            for (DirectedLink direction : ways(links)) {
                direction.verify();
                direction.verifyRefusal(client);
            }
            return null;
        });
    }

    private static long millis(LinkId link, long nanos) {
        long millis = Math.floorDiv(nanos + MILLI / 2, MILLI);
        if (nanos < 0 || millis >= CUT_MILLIS) {
            throw new LinkException("link " + link + ": the delay must be at least 0 and less than one"
                    + " hour, but is " + nanos + " ns");
        }
        return millis;
    }

    /**
     * Cuts links; of a client's link both ways. Those between nodes go first, close together, for they are what elections depend on. To cut
     * again what is cut changes nothing.
     *
     * @throws LinkException if a call failed; what was cut until then is healed again as far as possible
     */
    public Cut cut(Collection<LinkId> links) {
        List<LinkId> wanted = links.stream().distinct().toList();
        return call("partitioning " + wanted, () -> {
            List<DirectedLink> targets = ways(wanted).stream().filter(direction -> !direction.isCut()).toList();
            try {
                List<ParallelCalls.Call> ofNodes = cutting(targets, true);
                List<ParallelCalls.Call> ofClients = cutting(targets, false);
                long nodes = hands.together(client::version, ofNodes);
                long betweenNodes = System.nanoTime();
                long clients = hands.together(client::version, ofClients);
                long lastReturn = System.nanoTime();
                return ofNodes.isEmpty()
                        ? new Cut(clients, clients, lastReturn, wanted)
                        : new Cut(nodes, betweenNodes, lastReturn, wanted);
            } catch (IOException | RuntimeException e) {
                undo(targets, e);
                throw e;
            }
        });
    }

    private static List<ParallelCalls.Call> cutting(Collection<DirectedLink> targets, boolean betweenNodes) {
        return targets.stream().filter(target -> target.link().betweenNodes() == betweenNodes)
                .flatMap(target -> target.cut().stream()).toList();
    }

    private static void undo(Collection<DirectedLink> targets, Exception failure) {
        for (DirectedLink target : targets) {
            try {
                target.heal();
            } catch (IOException | RuntimeException e) {
                failure.addSuppressed(e);
            }
        }
    }

    /**
     * Heals links; of a client's link both ways: sets the delays due now and reads them back from the server. To heal again changes nothing.
     *
     * @throws LinkException if a call failed, or the server has another delay than was set; to heal again tries what is left
     */
    public void heal(Collection<LinkId> links) {
        call("healing " + links, () -> heal(ways(links)));
    }

    /** @return when the last one was healed, {@link System#nanoTime()} */
    private static long heal(List<DirectedLink> targets) throws IOException {
        for (DirectedLink target : targets) {
            target.heal();
        }
        long lastReturn = System.nanoTime();
        for (DirectedLink target : targets) {
            target.verify();
        }
        return lastReturn;
    }

    /** Of a client's link both. */
    private List<DirectedLink> ways(Collection<LinkId> links) {
        List<DirectedLink> ways = new ArrayList<>();
        for (LinkId link : links) {
            ways.add(at(link));
            if (!link.betweenNodes()) {
                ways.add(at(link.reversed()));
            }
        }
        return ways;
    }

    /** The proxies that nodes dial, each with the link that it was opened for. */
    Map<String, LinkId> betweenNodes() {
        return Map.copyOf(betweenNodes);
    }

    List<Stream> streams(LinkId link) {
        return at(link).streams();
    }

    /** Whether the link is cut. */
    public boolean isCut(LinkId link) {
        return at(link).isCut();
    }

    /** Whether anything carries the link. */
    public boolean isOpen(LinkId link) {
        return open.containsKey(link);
    }

    /** The one-way delay of a link in nanoseconds: what is set, or, while it is cut, what the heal will set. */
    public long configured(LinkId link) {
        return at(link).dueMillis() * MILLI;
    }

    private DirectedLink at(LinkId link) {
        DirectedLink found = open.get(link);
        if (found == null) {
            throw new LinkException("link " + link + " is not open. Open links: " + open.keySet());
        }
        return found;
    }

    private <T> T call(String what, Callable<T> work) {
        if (closed) {
            throw new LinkException(what + ": the links are closed");
        }
        return control.call(what, work);
    }

    /**
     * Deletes the proxies of these links and no others. A server that is gone already has left nothing to delete.
     *
     * @throws LinkException if a proxy could not be deleted; the others are deleted all the same
     */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        boolean interrupted = Thread.interrupted(); // a run that is broken off cleans up too
        try (Control last = control.isStuck() ? new Control(timeout.toNanos()) : control) {
            last.call("deleting the links " + prefix + "*", () -> {
                deleteAll();
                return null;
            });
        } finally {
            hands.close();
            control.close();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void deleteAll() throws IOException {
        IOException failure = null;
        for (Iterator<Proxy> all = proxies.values().iterator(); all.hasNext();) {
            try {
                all.next().delete();
            } catch (ConnectException e) {
                return;
            } catch (FileNotFoundException e) {
                // 404: deleted by another; nothing is left, which is what is wanted
            } catch (IOException e) {
                if (failure == null) {
                    failure = e;
                } else {
                    failure.addSuppressed(e);
                }
            }
            all.remove();
        }
        if (failure != null) {
            throw failure;
        }
    }
}
