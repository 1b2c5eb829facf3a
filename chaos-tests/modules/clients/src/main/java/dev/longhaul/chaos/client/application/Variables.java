package dev.longhaul.chaos.client.application;

import dev.longhaul.chaos.client.Transport.Call;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Supplies the variables of one region's requests: keys, values, and what earlier operations have returned. */
final class Variables {

    static final String KEY = "key";
    static final String VALUE = "value";
    static final String TTL = "ttl";
    /** In seconds. Leases that expired during a trial would add a load of their own. */
    private static final String LONG_TTL = "3600";
    /** Few concurrent writes share a key, and an existing cluster is left with little data. */
    private static final int WRITTEN_KEYS = 1000;

    private final Application application;
    private final String prefix;
    private final int poolSize;
    private final Map<String, List<Request>> pools = new HashMap<>();
    private long requests;
    private long writes;
    private long values;
    private long maxAge = Long.MAX_VALUE;

    /** @param poolSize how many results of each operation are in use, and how many keys are read */
    Variables(Application application, String prefix, int poolSize) {
        this.application = application;
        this.prefix = prefix;
        this.poolSize = poolSize;
    }

    int poolSize() {
        return poolSize;
    }

    Map<String, String> next(String operation) {
        Map<String, String> next = new HashMap<>();
        // A result has its own inputs too. Later sources win, so that a chain of operations stays consistent.
        for (String source : application.declared(operation).sources()) {
            List<Request> pool = pools.get(source);
            next.putAll(pool.get((int) (values % pool.size())).values);
        }
        next.put(KEY, operation.equals(Application.READ)
                ? readKey(requests++)
                : prefix + "w" + writes++ % WRITTEN_KEYS);
        next.put(VALUE, nextValue());
        next.put(TTL, LONG_TTL);
        return next;
    }

    String readKey(long number) {
        return prefix + "r" + number % poolSize;
    }

    String nextValue() {
        return prefix + values++;
    }

    /** Adds what a successful request has returned to its variables. */
    void keep(Request request, String body) {
        List<String> names = application.declared(request.operation).keeps();
        if (!names.isEmpty()) {
            String[] kept = body.split(Call.Named.SEPARATOR, names.size());
            IntStream.range(0, kept.length).forEach(index -> request.values.put(names.get(index), kept[index]));
        }
    }

    /** Lets later requests use the result of a successful one. */
    void share(Request request) {
        if (request.answer().done() && !application.declared(request.operation).keeps().isEmpty()) {
            List<Request> pool = pools.computeIfAbsent(request.operation, any -> new ArrayList<>());
            pool.add(request);
            while (pool.size() > poolSize || pool.size() > 1 && pool.get(0).age() > maxAge) {
                pool.remove(0);
            }
        }
    }

    /** Returns the operations whose results are in use. */
    List<String> pooled() {
        return List.copyOf(pools.keySet());
    }

    /** A new result then replaces all that are older than this. */
    void expireAfter(long nanos) {
        maxAge = nanos;
    }
}
