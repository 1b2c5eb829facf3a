package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunLine;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * One cluster's order of events: each line goes to the sink and into the view under one lock, and whoever waits is told. Failures of the
 * harness and of nodes meet here too.
 */
public final class Journal {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final RunSink sink;
    private final LongSupplier now;
    private final Consumer<ClusterView> watcher;
    private ClusterView view;
    private ClusterFailure failure;
    private volatile String trial = "";

    /**
     * @param view the nodes before any has started
     * @param now ns since the run's origin
     * @param watcher sees each new view, under the lock
     */
    public Journal(ClusterView view, RunSink sink, LongSupplier now, Consumer<ClusterView> watcher) {
        this.view = view;
        this.sink = sink;
        this.now = now;
        this.watcher = watcher;
    }

    public String trial() {
        return trial;
    }

    public void trial(String name) {
        trial = name;
    }

    /** Records a line; those who await test their goals again if it can have changed what they see. */
    public void publish(RunLine line) {
        lock.lock();
        try {
            sink.accept(line);
            if (line instanceof RunEvent event) {
                view = view.after(event);
                watcher.accept(view);
                changed.signalAll();
            } else if (line instanceof Operation || line instanceof Probe) {
                changed.signalAll();
            }
        } catch (RuntimeException e) {
            failed(new ClusterFailure(Reason.own("cannot write a record to the run directory: ")
                    .quoting(e.getMessage()), e));
        } finally {
            lock.unlock();
        }
    }

    /** Records an injection or a heal. A failure to write must not hide the fault from the caller, who has to heal it. */
    public Effect report(Effect effect, Cluster cluster) {
        try {
            return FaultRecords.report(effect, cluster, trial, sink);
        } catch (RuntimeException e) {
            fail(new ClusterFailure(Reason.own("cannot write a record to the run directory: ")
                    .quoting(e.getMessage()), e));
            return effect;
        }
    }

    /** From now on everything the trial asks throws this; the first failure stays. */
    public void fail(ClusterFailure why) {
        lock.lock();
        try {
            failed(why);
        } finally {
            lock.unlock();
        }
    }

    private void failed(ClusterFailure why) {
        if (failure == null) {
            failure = why;
            changed.signalAll();
        }
    }

    /** @throws ClusterFailure if there was one, as its cause */
    public void check() {
        lock.lock();
        try {
            if (failure != null) {
                throw new ClusterFailure(failure.reason(), failure);
            }
        } finally {
            lock.unlock();
        }
    }

    public ClusterView view() {
        lock.lock();
        try {
            return view;
        } finally {
            lock.unlock();
        }
    }

    /** See {@link Cluster#await}. */
    public boolean await(long deadline, Predicate<ClusterView> goal) {
        lock.lock();
        try {
            while (true) {
                check();
                if (goal.test(view)) {
                    return true;
                }
                long left = deadline - now.getAsLong();
                if (left <= 0) {
                    return false;
                }
                changed.await(left, TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ClusterFailure("interrupted while waiting", interrupted);
        } finally {
            lock.unlock();
        }
    }

    /** Returns an observer that records a deployment's notes and failures here. */
    public Deployment.Observer observer(String cluster) {
        return new Deployment.Observer() {
            @Override
            public void note(RunEvent.Note.Kind kind, Reason text, List<RunEvent.Resource> resources) {
                publish(new RunEvent.Note(now.getAsLong(), cluster, trial, kind, text, resources));
            }

            @Override
            public void manualStep(String text, long nanos) {
                long end = now.getAsLong();
                publish(new ManualStep(end - nanos, cluster, trial, text, ManualStep.Purpose.RETURN,
                        ManualStep.By.COMMAND, end, true));
            }

            @Override
            public void failed(ClusterFailure why) {
                fail(why);
            }
        };
    }
}
