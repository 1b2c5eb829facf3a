package dev.longhaul.chaos.client.application;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Issues a mix of requests at a fixed rate, whatever became of the earlier ones. The regions take turns. */
final class Arrivals {

    /** Netty rounds timers up to whole milliseconds. That slack is ours, so it must not count as latency. */
    private static final long TIMER_SLACK = 2_000_000;
    /** A client that has fallen behind must still read its responses. */
    private static final int MAX_BURST = 256;
    /** Its multiples cover the unit interval evenly, so that even a short load has the exact mix. */
    private static final double GOLDEN_RATIO = 0.6180339887498949;

    private final List<RegionClient> clients;
    private final NavigableMap<Double, String> operations = new TreeMap<>();
    private final double interval;
    private final ClientPolicy policy;
    private final Consumer<Request> sender;
    private final long start;
    private long issued;
    private boolean stopped;

    /** Starts soon after the call. The sender starts each request. */
    Arrivals(List<RegionClient> clients, Map<String, Double> mix, double rate, ClientPolicy policy,
            Consumer<Request> sender) {
        this.clients = clients;
        this.policy = policy;
        this.sender = sender;
        interval = 1e9 / rate;
        double total = mix.values().stream().mapToDouble(Double::doubleValue).sum();
        double below = 0;
        for (String name : new TreeSet<>(mix.keySet())) {
            operations.put(below / total, name);
            below += mix.get(name);
        }
        start = clients.get(0).now();
        clients.get(0).schedule(0, this::issue);
    }

    void stop() {
        stopped = true;
    }

    private long due() {
        return start + Math.round(issued * interval);
    }

    private void issue() {
        long now = clients.get(0).now();
        for (int burst = 0; burst < MAX_BURST && !stopped && due() <= now; burst++) {
            RegionClient client = clients.get((int) (issued % clients.size()));
            String operation = operations.floorEntry(issued * GOLDEN_RATIO % 1).getValue();
            long due = now - due() <= TIMER_SLACK ? now : due();
            issued++;
            sender.accept(client.request(operation, policy, due));
        }
        if (!stopped) {
            clients.get(0).schedule(Math.max(1, due() - clients.get(0).now()), this::issue);
        }
    }
}
