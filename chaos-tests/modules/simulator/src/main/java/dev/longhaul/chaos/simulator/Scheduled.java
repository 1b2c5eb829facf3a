package dev.longhaul.chaos.simulator;

/** A timer that runs an action, and can be cancelled by whoever set it: one object, since most things that happen are such. */
final class Scheduled extends Timer implements Simulation.Cancellable {
    private final EventHeap heap;
    private final Runnable action;

    Scheduled(EventHeap heap, Runnable action) {
        this.heap = heap;
        this.action = action;
    }

    @Override
    void fire() {
        action.run();
    }

    @Override
    public void cancel() {
        heap.cancel(this);
    }
}
