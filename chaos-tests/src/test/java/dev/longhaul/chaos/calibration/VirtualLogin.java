package dev.longhaul.chaos.calibration;

import dev.longhaul.chaos.workload.Login;
import java.util.List;
import java.util.function.Consumer;

/** The login of a {@link CalibrationStore}. A token is the time at which it was issued. */
final class VirtualLogin implements Login {
    private static final long LATENCY = 50 * Plant.MILLISECOND;

    private final VirtualCluster cluster;
    private long token;

    VirtualLogin(VirtualCluster cluster) {
        this.cluster = cluster;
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
        return true;
    }

    @Override
    public void probe(List<Integer> nearest, long timeout, Consumer<String> done) {
        cluster.requests.add(cluster.now());
        String failure = cluster.store().failsLogin() ? "503" : "";
        cluster.clock().schedule(LATENCY, () -> done.accept(failure));
    }
}
