package dev.longhaul.chaos.cluster.real;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.runtime.SpareSource;
import dev.longhaul.chaos.container.SpareStart;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class SpareStarterTest implements SpareSource {
    private static final int NODES = 5;

    /** Each permit lets one process finish its warm-up. */
    private final Semaphore warmUps = new Semaphore(0);
    private final Semaphore ready = new Semaphore(0);
    private final BlockingQueue<Integer> served = new LinkedBlockingQueue<>();

    @Override
    public boolean canPrepare(int node) {
        return true;
    }

    @Override
    public boolean prepare(int node, SpareStart watcher) throws InterruptedException {
        warmUps.acquire();
        ready.release();
        return true;
    }

    @Override
    public Optional<Spare> claim(int node) {
        return ready.tryAcquire() ? Optional.of(launch -> Optional.empty()) : Optional.empty();
    }

    private void queueUp(SpareStarter starter, int node) {
        List<Spare> own = new ArrayList<>();
        Thread waiter = Thread.ofPlatform().daemon().start(new FutureTask<>(() -> {
            while (own.isEmpty()) {
                starter.prepareNow("c" + node, this, node,
                        () -> !own.isEmpty() || own.addAll(claim(node).stream().toList()));
            }
            return served.add(node);
        }));
        while (waiter.getState() != Thread.State.WAITING && waiter.getState() != Thread.State.TIMED_WAITING) {
            Thread.yield();
        }
    }

    @Test
    void nodesGetTheirSparesInTheOrderInWhichTheyAsked() throws InterruptedException {
        try (SpareStarter starter = new SpareStarter(new StartGate(System::nanoTime))) {
            for (int node = 0; node < NODES; node++) {
                queueUp(starter, node);
            }
            for (int node = 0; node < NODES; node++) {
                warmUps.release();
                assertThat(served.take()).isEqualTo(node);
            }
        }
    }
}
