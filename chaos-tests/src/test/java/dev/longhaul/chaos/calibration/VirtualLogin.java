package dev.longhaul.chaos.calibration;

import dev.longhaul.chaos.client.Login;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** The login of a {@link CalibrationStore}. A token is the time at which it was issued. */
final class VirtualLogin implements Login {
    private static final long LATENCY = 50 * Plant.MILLISECOND;

    private final VirtualCluster cluster;
    private long token;
    private long refusedFrom = Long.MAX_VALUE;
    private Optional<String> refusal = Optional.empty();

    VirtualLogin(VirtualCluster cluster) {
        this.cluster = cluster;
    }

    /** The credential has no uses left from this time on. */
    void useUpAt(long time) {
        refusedFrom = time;
    }

    /** Serves an application's login, or rejects it with a status. */
    void answer(IntConsumer reject, Runnable serve) {
        if (cluster.store().failsLogin()) {
            reject.accept(503);
        } else if (cluster.now() >= refusedFrom) {
            reject.accept(400);
        } else {
            serve.run();
        }
    }

    long token() {
        return token;
    }

    @Override
    public boolean endsSession(int status) {
        return status == 401;
    }

    @Override
    public void renew(Consumer<String> done) {
        probe(List.of(), 0, failure -> {
            token = failure.isEmpty() ? cluster.now() : token;
            done.accept(failure);
        });
    }

    @Override
    public boolean canProbe() {
        return refusal.isEmpty();
    }

    @Override
    public Optional<String> refusal() {
        return refusal;
    }

    @Override
    public void probe(List<Integer> nearest, long timeout, Consumer<String> done) {
        cluster.requests.add(cluster.now());
        if (cluster.store().failsLogin()) {
            cluster.clock().schedule(LATENCY, () -> done.accept("503"));
        } else if (cluster.now() >= refusedFrom) {
            cluster.clock().schedule(LATENCY, () -> {
                refusal = Optional.of("400 from setup[2]");
                done.accept(refusal.get());
            });
        } else {
            cluster.clock().schedule(LATENCY, () -> done.accept(""));
        }
    }
}
