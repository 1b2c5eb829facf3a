package dev.longhaul.node;

import dev.longhaul.paxos.Envelope;
import dev.longhaul.paxos.Input;
import dev.longhaul.paxos.Output;
import dev.longhaul.paxos.PaxosServer;
import dev.longhaul.paxos.Reply;
import dev.longhaul.paxos.ServerView.Abstention;
import dev.longhaul.raft.RequestId;
import dev.longhaul.raft.ServerId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Drives a Paxos core, as {@link EventLoop} does one of Raft: one thread owns it, and the disk. Each turn takes what waits in the inbox, steps the core
 * with each, syncs once for all that they wrote, and only then lets go messages and answers.
 */
final class PaxosLoop implements Runnable {
    private static final int MOST_PER_TURN = 256;
    /** Most operations under way; further ones are refused. */
    private static final int MOST_CALLS = 4096;
    private static final long SECOND = 1_000_000_000L;
    /** A round trip, until one is measured. */
    static final long ASSUMED_ROUND_TRIP = SECOND / 5;
    /** What machines and disks add to one, at least. */
    private static final long LEAST_DELAY = SECOND / 100;
    /** So many seconds a new cluster may take to begin before anybody is told. */
    private static final int SURE = 5;

    private final NodeConfig config;
    private final PaxosServer core;
    private final PaxosStorage storage;
    private final Inbox inbox;
    private final Peers peers;
    private final StallWatch watch;
    private final Supplier<SortedMap<ServerId, Long>> roundTrips;
    private final Remarks remarks;
    private final LoopClock clock;
    private final Consumer<String> onFailure;
    private final SnapshotThread snapshots;
    private final Room room = Room.ofThisProcess();
    private final long wakeInterval;

    private final List<Work> batch = new ArrayList<>(MOST_PER_TURN);
    private final List<Output> afterSync = new ArrayList<>();
    private final Map<RequestId, ClientCall> calls = new HashMap<>();
    private long lastRequest;
    /** By the core's clock. */
    private long deadline;
    private boolean unsynced;
    /** How long a sync takes of late. */
    private long syncTime;
    private boolean running = true;
    private long nextSecond;
    private int secondsAside;

    /**
     * @param roundTrips to others, as measured, nanoseconds
     * @param onFailure told why the loop had to end, by the loop's thread; the process must end then
     */
    PaxosLoop(NodeConfig config, PaxosServer core, PaxosStorage storage, Inbox inbox, Peers peers, EventFeed feed,
            Supplier<SortedMap<ServerId, Long>> roundTrips, LoopClock clock, Remarks remarks,
            Consumer<String> onFailure) {
        this.config = config;
        this.core = core;
        this.storage = storage;
        this.inbox = inbox;
        this.peers = peers;
        this.watch = new StallWatch(config.options().electionTimeoutMin(), feed);
        this.wakeInterval = config.options().electionTimeoutMin() / 20;
        this.roundTrips = roundTrips;
        this.remarks = remarks;
        this.clock = clock;
        this.onFailure = onFailure;
        this.snapshots = new SnapshotThread(storage.files(), inbox);
        peers.are(config.initial());
    }

    @Override
    public void run() {
        try {
            nextSecond = clock.now();
            step(Input.DeadlineReached.INSTANCE);
            settle();
            while (running) {
                turn();
            }
        } catch (IOException e) {
            onFailure.accept("storage failed: " + e);
        } catch (InterruptedException e) {
            onFailure.accept("interrupted");
        } catch (OutOfMemoryError e) {
            onFailure.accept(Hardware.outOfMemory());
        } catch (RuntimeException | Error e) {
            e.printStackTrace();
            onFailure.accept("internal error (a bug in Longhaul): " + e);
        } finally {
            snapshots.ended();
            calls.values().forEach(call -> call.answer(new Outcome.Unknown(Outcome.Reason.RESULT_LOST)));
        }
    }

    private void turn() throws IOException, InterruptedException {
        long asked = clock.now();
        long planned = Math.max(asked, Math.min(clock.when(deadline), asked + wakeInterval));
        batch.clear();
        inbox.take(batch, MOST_PER_TURN, planned - asked);
        long now = clock.now();
        watch.check(planned, now, StallWatch.Where.WAKEUP);
        for (Work work : batch) {
            take(work);
        }
        if (now - nextSecond >= 0) {
            nextSecond = now + SECOND;
            eachSecond(now);
        }
        if (clock.shown(now) >= deadline) {
            step(Input.DeadlineReached.INSTANCE);
        }
        settle();
        storage.compactIfDue(snapshots, core);
    }

    private void take(Work work) throws IOException {
        if (work instanceof Work.ReceivedPaxos received) {
            step(new Input.Received(received.envelope()));
        } else if (work instanceof Work.Call call) {
            begin(call.call());
        } else if (work instanceof Work.StaleRead read) {
            var value = core.held(read.key()).value();
            read.sink().accept(PaxosMachine.read(value.data(), value.changes()));
        } else if (work instanceof Work.PaxosStatus status) {
            status.sink().accept(core.view());
        } else if (work instanceof Work.SnapshotWritten written) {
            use(written);
        } else if (work instanceof Work.Stop) {
            running = false;
        } else if (!(work instanceof Work.Look)) {
            throw new AssertionError("unhandled " + work);
        }
    }

    private void begin(ClientCall call) throws IOException {
        KeyOperation operation = call.operation();
        if (OperationCodec.isOfSession(operation)) {
            call.answer(Outcome.NoSessions.INSTANCE);
        } else if (calls.size() >= MOST_CALLS) {
            call.answer(Outcome.Busy.INSTANCE);
        } else if (operation.takesRoom() && !room.isLeftFor(operation.size())) {
            call.answer(Outcome.Full.INSTANCE);
        } else {
            RequestId request = new RequestId(++lastRequest);
            calls.put(request, call);
            step(new Input.Ask(request, operation.key(), OperationCodec.encode(operation),
                    operation instanceof KeyOperation.Read));
        }
    }

    private void step(Input input) throws IOException {
        long now = clock.now();
        Output output = core.step(clock.shown(now), input);
        deadline = output.deadline();
        long stepped = clock.now();
        watch.check(now, stepped, StallWatch.Where.STEP);
        if (!output.write().isEmpty()) {
            storage.write(output.write());
            unsynced = true;
            watch.check(stepped, clock.now(), StallWatch.Where.WRITE);
        }
        afterSync.add(output);
    }

    /** Makes durable what was written, then lets go what speaks of it. */
    private void settle() throws IOException {
        if (unsynced) {
            long start = clock.now();
            storage.sync();
            unsynced = false;
            long end = clock.now();
            syncTime = (7 * syncTime + end - start) / 8;
            watch.check(start, end, StallWatch.Where.FSYNC);
        }
        for (Output output : afterSync) {
            for (Envelope envelope : output.send()) {
                peers.send(envelope.to(), new Frame.Paxos(envelope.cluster(), envelope.message()));
            }
            output.replies().forEach(this::answer);
        }
        afterSync.clear();
    }

    private void answer(Reply reply) {
        ClientCall call = calls.remove(reply.request());
        if (call == null) {
            return;
        }
        if (reply instanceof Reply.Done done) {
            Result result = PaxosMachine.decode(done.result());
            call.answer(call.operation() instanceof KeyOperation.Read
                    ? new Outcome.Current(result)
                    : new Outcome.Completed(version(result), result));
        } else if (reply instanceof Reply.Unknown) {
            call.answer(new Outcome.Unknown(Outcome.Reason.RESULT_LOST));
        } else if (reply instanceof Reply.Refused) {
            call.answer(Outcome.Abstains.INSTANCE);
        } else {
            throw new AssertionError("unhandled " + reply);
        }
    }

    /** What stands for the index of an entry: there is no log that all keys share. */
    private static long version(Result result) {
        if (result instanceof Result.Written written) {
            return written.version();
        }
        return result instanceof Result.Value value ? value.version() : 0;
    }

    private void use(Work.SnapshotWritten written) throws IOException {
        snapshots.ended();
        if (written.failure() instanceof IOException failure) {
            throw failure;
        } else if (written.failure() instanceof Error failure) {
            throw failure;
        }
        storage.files().use(written.snapshot());
    }

    private void eachSecond(long now) throws IOException {
        SortedMap<ServerId, Long> measured = new TreeMap<>(roundTrips.get());
        measured.replaceAll((peer, roundTrip) -> roundTrip + 2 * syncTime + LEAST_DELAY);
        step(new Input.Measured(measured));
        List<Input> over = new ArrayList<>();
        calls.forEach((request, call) -> {
            if (call.isExpired(now)) {
                over.add(new Input.GiveUp(request, call.operation().key()));
            }
        });
        calls.values().removeIf(call -> call.isExpired(now));
        for (Input one : over) {
            step(one);
        }
        Optional<String> aside = waitsFor(config, core.view().abstention());
        secondsAside = aside.isPresent() ? secondsAside + 1 : 0;
        if (secondsAside == SURE) {
            remarks.say("this node is not participating in the cluster. It is waiting for " + aside.get());
        }
    }

    /** Why a node takes no part, and what helps; empty when it does. */
    static Optional<String> waitsFor(NodeConfig config, Abstention why) {
        String empty = "--data-dir " + config.dataDir() + " was empty";
        return switch (why) {
            case NONE -> Optional.empty();
            case NOT_BEGUN -> Optional.of("all members to be up at the same time, because " + empty
                    + ". A new cluster forms only after every member in --peers has started");
            case DATA_LOST -> Optional.of("its lost data: " + empty
                    + ", but the cluster was formed with an earlier data directory of this node. Restore that"
                    + " directory, or this node will never vote again. The other members keep working while they"
                    + " form a quorum");
        };
    }
}
