package dev.longhaul.chaos.client.probe;

import dev.longhaul.chaos.client.ForwardingTransport;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Transport.Call;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * The keys of a system that must know a key before its first value. They are declared in batches, outside the
 * measurement. Each key that a client writes gets the next declared name, so nobody has to predict the clients' keys.
 */
public final class DeclaredKeys {
    /** A larger batch could exceed a limit on the request's size or duration. */
    public static final int BATCH = 100;

    private final ProbeKeys names;
    private final Consumer<List<String>> declaration;
    private final Queue<String> unused = new ConcurrentLinkedQueue<>();
    private final AtomicInteger left = new AtomicInteger();
    private final Map<String, String> assigned = new ConcurrentHashMap<>();
    /** Reads of a key that nobody has written go here. */
    private volatile Optional<String> unwritten = Optional.empty();
    private long declared;

    /** @param declaration returns when the system has accepted a batch */
    public DeclaredKeys(String prefix, Consumer<List<String>> declaration) {
        names = new ProbeKeys(prefix);
        this.declaration = declaration;
    }

    /** Blocks until at least this many declared keys are unused. */
    public synchronized void reserve(long count) {
        while (left.get() < Math.min(count, Probes.MAX_KEYS)) {
            List<String> batch = LongStream.range(declared, declared + BATCH).mapToObj(n -> names.key("key", n))
                    .toList();
            declared += BATCH;
            declaration.accept(batch);
            List<String> usable = batch.subList(unwritten.isEmpty() ? 1 : 0, BATCH);
            unwritten = unwritten.or(() -> Optional.of(batch.get(0)));
            unused.addAll(usable);
            left.addAndGet(usable.size());
        }
    }

    int left() {
        return left.get();
    }

    /** Returns a request with the declared name of its key. */
    public Call apply(Call call) {
        if (call instanceof Call.Get get) {
            return new Call.Get(assigned.getOrDefault(get.key(), unwritten.orElse(get.key())), get.stale(),
                    get.remaining());
        }
        if (!(call instanceof Call.Write write)) {
            return call;
        }
        String key = assigned.computeIfAbsent(write.key(), this::take);
        if (call instanceof Call.Put put) {
            return new Call.Put(key, put.value(), put.remaining());
        } else if (call instanceof Call.PutIf put) {
            return new Call.PutIf(key, put.version(), put.value(), put.remaining());
        } else if (call instanceof Call.Append append) {
            return new Call.Append(key, append.value(), append.remaining());
        } else if (call instanceof Call.Add add) {
            return new Call.Add(key, add.number(), add.remaining());
        }
        return new Call.Delete(key, write.remaining());
    }

    private String take(String key) {
        Optional<String> next = Optional.ofNullable(unused.poll());
        next.ifPresent(taken -> left.decrementAndGet());
        return next.orElse(key);
    }

    /** Returns transports that use only declared keys. */
    public Transport.Maker over(Transport.Maker transports) {
        return (client, idleLost) -> new ForwardingTransport(transports.of(client, idleLost)) {
            @Override
            public Handle intercept(int node, Call call, long patience, Exchange exchange, boolean newConnection) {
                return forward(node, apply(call), patience, exchange, newConnection);
            }
        };
    }
}
