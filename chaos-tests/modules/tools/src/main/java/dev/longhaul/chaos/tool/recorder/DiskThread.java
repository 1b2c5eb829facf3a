package dev.longhaul.chaos.tool.recorder;

import dev.longhaul.regions.RecordingLine;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Does all that can block, so that a slow disk or terminal never delays a heartbeat. It times a small fsync. */
final class DiskThread extends Thread {
    static final long INTERVAL = 125 * Heartbeat.MILLI;
    private static final int MOST_WAITING = 50_000;

    private final RecordingWriter writer;
    private final Sync sync;
    private final LongSupplier time;
    private final LongSupplier paused;
    private final Consumer<String> console;
    private final Queue<RecordingLine> lines = new LinkedBlockingQueue<>(MOST_WAITING);
    private final Queue<String> messages = new ConcurrentLinkedQueue<>();
    private final Queue<Slow> slow = new ConcurrentLinkedQueue<>();
    private volatile boolean finishing;
    private volatile IOException failure;

    /** Writes a block, and returns when it is durable. */
    interface Sync {
        void run() throws IOException;
    }

    /**
     * A slow fsync.
     *
     * @param previous when the last fsync ended, after which the stall began
     * @param pausedBefore the sum of the host's pauses at its start
     */
    record Slow(long previous, long start, long end, long pausedBefore) {}

    DiskThread(RecordingWriter writer, Sync sync, LongSupplier time, LongSupplier paused, Consumer<String> console) {
        super("longhaul-disk");
        setDaemon(true);
        this.writer = writer;
        this.sync = sync;
        this.time = time;
        this.paused = paused;
        this.console = console;
    }

    void write(RecordingLine line) {
        if (failure == null && !lines.offer(line)) {
            failure = new IOException("the disk has accepted no write for too long. Check it, and start again.");
        }
    }

    void print(String message) {
        messages.add(message);
    }

    /** The next slow fsync, or null. */
    Slow nextSlow() {
        return slow.poll();
    }

    @Override
    public void run() {
        try {
            long previous = time.getAsLong();
            while (!finishing && !writer.isFull() && failure == null) {
                LockSupport.parkNanos(INTERVAL);
                long pausedBefore = paused.getAsLong();
                long start = time.getAsLong();
                // A stalled disk may block the append instead of the fsync.
                appendLines();
                sync.run();
                long end = time.getAsLong();
                if (end - start >= Heartbeat.PAUSE) {
                    slow.add(new Slow(Math.max(previous, start - INTERVAL), start, end, pausedBefore));
                }
                previous = end;
                printMessages();
            }
            appendLines();
            printMessages();
        } catch (IOException failed) {
            failure = failed;
        }
    }

    private void appendLines() throws IOException {
        if (!lines.isEmpty()) {
            StringBuilder text = new StringBuilder();
            for (RecordingLine line = lines.poll(); line != null; line = lines.poll()) {
                text.append(line.text()).append('\n');
            }
            writer.append(text.toString());
        }
    }

    private void printMessages() {
        for (String message = messages.poll(); message != null; message = messages.poll()) {
            console.accept(message);
        }
    }

    /** Writes what is left, and throws if any write has failed. */
    void finish() throws IOException, InterruptedException {
        finishing = true;
        LockSupport.unpark(this);
        join();
        if (failure != null) {
            throw failure;
        }
    }
}
