package dev.longhaul.chaos.runner.host;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.LockSupport;

/** Sends echoes over a link of its own all the time, and knows how late those of the last seconds were. */
final class LagWatch implements AutoCloseable {
    private static final long BETWEEN = 40_000_000;
    /** The first echoes tell how long it takes to load and compile what sends them. */
    private static final int WARM_UP = 500;
    /** As long as the lost leaders of a trial or two: a compiler that ran before is no reason for anything. */
    private static final long REMEMBERED = 10_000_000_000L;

    /** @param at {@link System#nanoTime()} */
    private record Reading(long at, long late) {}

    private final Deque<Reading> readings = new ArrayDeque<>();
    private final Thread thread = new Thread(this::run, "longhaul-lag");
    private volatile boolean closed;

    LagWatch() {
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        try (LinkEcho echo = new LinkEcho()) {
            for (int i = 0; i < WARM_UP && !closed; i++) {
                echo.late();
            }
            while (!closed) {
                long late = echo.late();
                keep(new Reading(System.nanoTime(), late));
                LockSupport.parkNanos(this, BETWEEN);
            }
        } catch (IOException | RuntimeException without) {
            // a run goes on without it, as on a machine that is never late
            keep(new Reading(System.nanoTime(), 0));
        }
    }

    private synchronized void keep(Reading reading) {
        readings.addLast(reading);
        notifyAll();
        while (reading.at() - readings.getFirst().at() > REMEMBERED) {
            readings.removeFirst();
        }
    }

    /** Waits for the first echo: how late the machine is cannot be told before. */
    synchronized void awaitFirst() throws InterruptedException {
        while (readings.isEmpty()) {
            wait();
        }
    }

    /** Since a moment of {@link System#nanoTime()}, as far as that is remembered. */
    synchronized Lag since(long from) {
        return Lag.of(readings.stream().filter(reading -> reading.at() - from > 0).map(Reading::late).toList());
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
    }
}
