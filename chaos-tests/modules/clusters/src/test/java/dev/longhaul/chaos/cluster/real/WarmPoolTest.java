package dev.longhaul.chaos.cluster.real;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.runtime.NodeInHarness;
import dev.longhaul.chaos.cluster.runtime.NodeProcess;
import dev.longhaul.chaos.cluster.runtime.NodeRuntime;
import dev.longhaul.chaos.cluster.runtime.SpareSource;
import dev.longhaul.chaos.container.SpareStart;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The pool's decisions, on a runtime that starts nothing. */
@Timeout(30)
class WarmPoolTest implements SpareSource {
    private final NodeProcess cold = new NodeInHarness(() -> {});
    private final NodeProcess warm = new NodeInHarness(() -> {});
    private final SpareStarter starter = new SpareStarter(new StartGate(System::nanoTime));
    private final AtomicInteger prepared = new AtomicInteger();
    /** How many spares other nodes claim first. */
    private int stolen;
    private boolean broken;

    @Override
    public boolean canPrepare(int node) {
        return true;
    }

    @Override
    public boolean prepare(int node, SpareStart watcher) {
        if (broken) {
            throw new ClusterFailure("cannot start a process");
        }
        return prepared.incrementAndGet() > 0;
    }

    @Override
    public Optional<Spare> claim(int node) {
        return prepared.get() > stolen ? Optional.of(launch -> Optional.of(warm)) : Optional.empty();
    }

    @AfterEach
    void closeStarter() {
        starter.close();
    }

    private WarmPool pool(Optional<SpareSource> source) {
        return new WarmPool((NodeRuntime) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[]{NodeRuntime.class},
                (self, method, arguments) -> method.getName().equals("spares") ? source : cold), "c1",
                () -> Optional.of(starter));
    }

    @Test
    void aNodeWhoseSpareIsClaimedByAnotherWaitsForTheNext() throws InterruptedException {
        stolen = 2;
        WarmPool pool = pool(Optional.of(this));
        assertThat(pool.awaitSpare(0)).isTrue();
        assertThat(pool.start(0, null)).isSameAs(warm);
        assertThat(prepared).hasValue(3);
    }

    @Test
    void aNodeStartsColdIfNoSpareCanBePreparedOrTheRuntimeHasNone() throws InterruptedException {
        broken = true;
        for (WarmPool pool : List.of(pool(Optional.of(this)), pool(Optional.empty()))) {
            assertThat(pool.awaitSpare(0)).isFalse();
            assertThat(pool.start(0, null)).isSameAs(cold);
        }
    }
}
