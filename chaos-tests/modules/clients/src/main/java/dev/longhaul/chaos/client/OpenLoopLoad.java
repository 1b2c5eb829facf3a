package dev.longhaul.chaos.client;

import dev.longhaul.chaos.workload.LoadReport;
import dev.longhaul.chaos.workload.Workload;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;

/** The clients of a load on real sockets: one event loop for all of them. */
public final class OpenLoopLoad implements Load {
    private static final long GRACE = 1_000_000_000L;

    private final EventLoopGroup group;
    private final EventLoop loop;
    private final Workload workload;
    private final ClientGroup clients;
    private final CountDownLatch quiet = new CountDownLatch(1);
    private final CountDownLatch read = new CountDownLatch(1);
    private boolean finishing;
    private boolean closed;

    private OpenLoopLoad(String name, LoadSite site, List<List<InetSocketAddress>> addresses,
            Function<Wires, Transport.Maker> transports, Workload workload, IntFunction<RandomGenerator> random) {
        this.workload = workload;
        group = thread(name);
        loop = group.next();
        clients = new ClientGroup(name, site, workload, random,
                transports.apply(new Wires(loop, site.now(), addresses,
                        site.clients().stream().map(LoadSite.ClientSite::region).toList())));
    }

    /** Of the class that Netty 4.1 has as well, which many a project with tests of its own brings. */
    @SuppressWarnings("deprecation")
    public static EventLoopGroup thread(String name) {
        return new NioEventLoopGroup(1, new DefaultThreadFactory(name, true));
    }

    /**
     * Starts one client per client region, each at a random phase of its interval.
     *
     * @param name of the load, unique in the run: begins each written value
     * @param addresses where each client dials each node, by client and node: the ends of its own links
     * @param transports how the system is reached over these wires
     * @param random the stream of each client, by its number
     */
    public static OpenLoopLoad start(String name, LoadSite site, List<List<InetSocketAddress>> addresses,
            Function<Wires, Transport.Maker> transports, Workload workload, IntFunction<RandomGenerator> random) {
        OpenLoopLoad load = new OpenLoopLoad(name, site, addresses, transports, workload, random);
        load.loop.execute(load.clients::start);
        return load;
    }

    @Override
    public boolean acknowledgedSince(long time) {
        return clients.acknowledgedSince(time);
    }

    @Override
    public boolean everyClientAcknowledgedSince(long time) {
        return clients.everyClientAcknowledgedSince(time);
    }

    @Override
    public boolean everyClientAcknowledgedSince(long time, Set<String> without) {
        return clients.everyClientAcknowledgedSince(time, without);
    }

    @Override
    public boolean alongside(BiConsumer<Workload, IntFunction<Transport>> task) {
        if (!closed) {
            loop.execute(() -> clients.alongside(task));
        }
        return !closed;
    }

    @Override
    public void throttle(boolean on) {
        clients.throttle(on);
    }

    @Override
    public long unsent() {
        return clients.unsent();
    }

    @Override
    public LoadReport report() {
        return clients.report();
    }

    @Override
    public void finish() {
        if (!closed && !finishing) {
            finishing = true;
            loop.execute(() -> clients.stop(() -> {
                quiet.countDown();
                clients.readBack(read::countDown);
            }));
        }
    }

    @Override
    public LoadReport stop() {
        if (!closed) {
            finish();
            awaitQuietly(quiet, workload.opTimeout() + GRACE);
            awaitQuietly(read, Client.CONVERGENCE + workload.opTimeout() + GRACE);
            close();
        }
        return report();
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        CountDownLatch over = new CountDownLatch(1);
        loop.execute(() -> {
            clients.end();
            over.countDown();
        });
        awaitQuietly(over, GRACE);
        group.shutdownGracefully(0, GRACE, TimeUnit.NANOSECONDS);
    }

    private static void awaitQuietly(CountDownLatch latch, long nanos) {
        try {
            latch.await(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
