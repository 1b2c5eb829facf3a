package dev.longhaul.chaos.tool.recorder;

import static dev.longhaul.chaos.tool.recorder.Heartbeat.INTERVAL;
import static dev.longhaul.chaos.tool.recorder.Heartbeat.MILLI;
import static dev.longhaul.chaos.tool.recorder.Heartbeat.SECOND;

import dev.longhaul.regions.RecordingLine;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Records one site. One thread exchanges the heartbeats and times its own timer, and never blocks on anything else. */
public final class Recorder {
    /** How much observed time a SIGKILL can lose. */
    private static final long SUMMARY_INTERVAL = 10 * SECOND;
    private static final int BLOCK = 4096;

    private final Options options;
    private final Consumer<String> console;
    private final long session = Heartbeat.newSession();
    private final Map<Peer, Link> links = new LinkedHashMap<>();
    private final Set<String> printed = new HashSet<>();
    private final ByteBuffer message = ByteBuffer.allocateDirect(Heartbeat.BYTES);
    private final Listener.Receiver receiver = this::receive;
    private volatile boolean stopped;
    private volatile long paused;
    private long origin;
    private SharedClock clock;
    private DiskThread disk;
    private Listener listener;
    private long now;
    private long nextTick;
    private long summarized;
    private long resumed;

    /** The recorder of another site. */
    public record Peer(String site, InetSocketAddress address) {}

    /**
     * What to record.
     *
     * @param limit the file's largest size in bytes
     * @param duration in nanoseconds
     */
    public record Options(String site, InetSocketAddress listen, List<Peer> peers, Path file, long limit,
            long duration) {}

    /** Both directions between this site and a peer. */
    private final class Link {
        private final Peer peer;
        private final long route;
        private final LinkWatch watch;
        private final Dialer dialer;
        private final long inboundRoute;
        private final ConnectionWatch inbound;
        private final PersistentConnection outbound;
        private boolean up;

        Link(Peer peer, Selector selector) {
            this.peer = peer;
            route = Heartbeat.route(options.site(), peer.site());
            watch = new LinkWatch(peer.site(), session, clock, disk::write);
            dialer = new Dialer(options.listen().getAddress(), peer.address(), selector, watch, this);
            inboundRoute = Heartbeat.route(peer.site(), options.site());
            inbound = new ConnectionWatch(peer.site(), watch, clock, disk::write);
            outbound = new PersistentConnection(dialer, watch);
        }

        void send() {
            readClock();
            dialer.send(heartbeat(0));
            if (watch.last() != null && watch.last().supportsPersistent()) {
                outbound.send(heartbeat(Heartbeat.PERSISTENT), now);
                if (inbound.isDead(now) && watch.silent(now) <= Heartbeat.GAP) {
                    dialer.send(heartbeat(Heartbeat.REPLACE));
                }
            }
        }

        private ByteBuffer heartbeat(long purpose) {
            Heartbeat last = watch.last();
            new Heartbeat(route + purpose, session, now, clock.millis(now), paused, dialer.dialed(), dialer.failed(),
                    last == null ? 0 : last.session(), last == null ? 0 : last.sent(), now - watch.heard())
                    .write(message.clear());
            return message.flip();
        }

        void printChange() {
            boolean answers = watch.rtt() > 0 && watch.silent(now) < SUMMARY_INTERVAL;
            if (answers && !up) {
                disk.print(peer.site() + " is connected.");
                if (!watch.last().supportsPersistent()) {
                    warn(peer.site() + " runs an older recorder, which misses faults of open connections. Upgrade it.");
                }
            } else if (!answers && up) {
                if (now - resumed < SECOND) {
                    // This host's own pause may be the reason.
                    return;
                }
                disk.print(peer.site() + " has stopped answering.");
            } else if (!answers && watch.rtt() == 0 && now > SUMMARY_INTERVAL) {
                warn(peer.site() + " has not answered yet. Start its recorder, and allow TCP in both directions.");
            }
            up = answers;
        }
    }

    /** @param console takes a line for the user */
    public Recorder(Options options, Consumer<String> console) {
        this.options = options;
        this.console = console;
    }

    /** Records until the duration is over or {@link #stop} is called. Returns false if the file has become full. */
    public boolean run() throws IOException, InterruptedException {
        try (RecordingWriter writer = new RecordingWriter(options.file(), options.site(), options.limit());
                FileChannel scratch = FileChannel.open(options.file().resolveSibling(".longhaul-fsync-"
                        + Long.toHexString(session)), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE,
                        StandardOpenOption.DELETE_ON_CLOSE)) {
            ByteBuffer block = ByteBuffer.allocateDirect(BLOCK);
            return run(writer, () -> {
                try {
                    scratch.write(block.clear().putLong(0, System.nanoTime()), 0);
                    scratch.force(false);
                } catch (IOException failed) {
                    throw new FileSystemException(options.file().toString(), null, failed.getMessage());
                }
            });
        }
    }

    boolean run(RecordingWriter writer, DiskThread.Sync sync) throws IOException, InterruptedException {
        try (Selector selector = Selector.open(); Listener opened = new Listener(options, selector, this::warn)) {
            listener = opened;
            console.accept((writer.latest() > 0 ? "Resuming" : "Starting") + " the recording of " + options.site()
                    + " in " + options.file() + ". Ctrl-C stops it and keeps the data.");
            disk = new DiskThread(writer, sync, () -> System.nanoTime() - origin, () -> paused, console);
            clock = new SharedClock(Math.max(System.currentTimeMillis(), writer.latest()));
            options.peers().forEach(peer -> links.put(peer, new Link(peer, selector)));
            Consumer<SelectionKey> ready = this::ready;
            origin = System.nanoTime();
            disk.start();
            try {
                while (!stopped && now < options.duration() && disk.isAlive()) {
                    long due = dial();
                    selector.select(ready, Math.max(1, (due - now + MILLI - 1) / MILLI));
                    readClock();
                    if (now >= nextTick) {
                        tick();
                    }
                }
                links.values().forEach(link -> link.inbound.finish());
                links.values().forEach(link -> link.watch.finish());
                summarize();
            } finally {
                links.values().forEach(link -> link.dialer.close());
                links.values().forEach(link -> link.outbound.close());
                disk.finish();
            }
        }
        return !writer.isFull();
    }

    /** Makes {@link #run} return soon. Any thread may call it. */
    public void stop() {
        stopped = true;
    }

    /** Every step starts here, so a pause is known before any gap that it has caused. */
    private void readClock() {
        long before = now;
        now = System.nanoTime() - origin;
        long late = now - Math.max(before, nextTick);
        if (late >= Heartbeat.PAUSE) {
            paused += late;
            resumed = now;
            // Short delays in the first second come from loading classes.
            if (before > SECOND || late > SECOND) {
                disk.write(clock.disturbance(RecordingLine.Type.PAUSE, before, late, now - before, ""));
            }
        }
    }

    private void ready(SelectionKey key) {
        readClock();
        if (!key.isValid()) {
            return;
        }
        if (!(key.attachment() instanceof Link link)) {
            listener.ready(key, receiver);
        } else if (link.dialer.answered(key, now)) {
            link.send();
        }
    }

    private boolean receive(Peer peer, Heartbeat beat) {
        Link link = links.get(peer);
        if (beat.route() == link.inboundRoute + Heartbeat.PERSISTENT) {
            return link.inbound.accept(beat, now);
        }
        if (beat.route() == link.inboundRoute + Heartbeat.REPLACE) {
            link.outbound.replace(now);
            return false;
        }
        link.inbound.acceptFromLink(beat, now);
        LinkWatch watch = link.watch;
        long lead = clock.lead(beat, now, watch.rtt());
        if (lead > SECOND / MILLI) {
            // An observed period must stay on the same timeline as its events.
            summarize();
        }
        clock.advance(lead);
        return watch.accept(beat, now, paused);
    }

    /** Sends the connection requests that are due, and returns when there is more to do. */
    private long dial() {
        long due = nextTick;
        for (Link link : links.values()) {
            link.dialer.tick(now);
            due = Math.min(due, link.dialer.due());
        }
        return due;
    }

    private void tick() {
        nextTick += ((now - nextTick) / INTERVAL + 1) * INTERVAL;
        for (Link link : links.values()) {
            link.send();
            link.watch.tick(now);
            link.printChange();
        }
        for (DiskThread.Slow slow = disk.nextSlow(); slow != null; slow = disk.nextSlow()) {
            readClock();
            long stalled = slow.end() - slow.start() - (paused - slow.pausedBefore());
            if (stalled >= Heartbeat.PAUSE) {
                disk.write(clock.disturbance(RecordingLine.Type.STALL, slow.previous(), stalled,
                        slow.end() - slow.previous(), ""));
            }
        }
        if (now - summarized >= SUMMARY_INTERVAL) {
            summarize();
        }
    }

    private void summarize() {
        links.values().forEach(link -> link.watch.summarize());
        disk.write(clock.period(RecordingLine.Type.HOST, summarized, now, "", 0));
        summarized = now;
    }

    private void warn(String text) {
        if (printed.add(text)) {
            disk.print("Warning: " + text);
        }
    }
}
