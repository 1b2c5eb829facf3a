package dev.longhaul.chaos.cluster;

import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Access;
import dev.longhaul.results.record.Access.Answer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Uses what can be withdrawn at every node, over and over, until it is closed, and records each use. One thread grants and withdraws; each node has
 * a thread of its own for each thing, so that one that does not answer holds up no other.
 */
public final class Withdrawals implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    /** A change is asked for once: a second request is told that there is nothing left to withdraw. Far from its database a leader takes 5 s and more. */
    private static final Duration CHANGED_WITHIN = Duration.ofSeconds(30);
    private static final long PAUSE_MILLIS = 50;
    /** For a node that keeps refusing or failing. Only the last accepted use needs the finer resolution. */
    private static final long SETTLED_PAUSE_MILLIS = 200;

    private record Place(Withdrawable thing, int node) {}

    private final String name;
    private final String cluster;
    private final World world;
    private final List<Withdrawable> things;
    private final LongSupplier now;
    private final Journal journal;
    private final List<Thread> users = new ArrayList<>();
    private final Map<Place, Access> latest = new ConcurrentHashMap<>();
    /** When the last revocation was acknowledged. */
    private volatile long withdrawn;
    private volatile boolean closed;

    public Withdrawals(String name, String cluster, World world, List<Withdrawable> things, LongSupplier now,
            Journal journal) {
        this.name = name;
        this.cluster = cluster;
        this.world = world;
        this.things = things;
        this.now = now;
        this.journal = journal;
    }

    /**
     * Makes one of each and begins to use them.
     *
     * @param deadline ns since the run's origin
     * @return whether each node has honoured what it honours by itself, or was given the time for that
     */
    public boolean grant(int leader, long deadline) {
        for (Withdrawable thing : things) {
            if (!acknowledged(deadline, () -> thing.grant(leader, named(thing), CHANGED_WITHIN))) {
                return false;
            }
        }
        for (Withdrawable thing : things) {
            for (int node : serving()) {
                Place place = new Place(thing, node);
                Thread user = new Thread(() -> use(place), "longhaul-use-" + thing.kind() + "-" + node);
                user.setDaemon(true);
                users.add(user);
                user.start();
            }
        }
        return true;
    }

    private List<Integer> serving() {
        return IntStream.range(0, world.nodes().size()).filter(node -> world.roles().get(node) != NodeRole.WITNESS)
                .boxed().toList();
    }

    private String named(Withdrawable thing) {
        return thing.kind() + "-" + name;
    }

    private interface Step {
        boolean done() throws InterruptedException;
    }

    private boolean acknowledged(long deadline, Step step) {
        try {
            while (!step.done()) {
                if (now.getAsLong() >= deadline) {
                    return false;
                }
                Thread.sleep(PAUSE_MILLIS);
            }
            return true;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ClusterFailure("interrupted during a revocation trial", interrupted);
        }
    }

    private void use(Place place) {
        try {
            while (!closed) {
                long t = now.getAsLong();
                Answer answer = place.thing().use(place.node(), named(place.thing()), PATIENCE);
                if (closed) {
                    return;
                }
                Access access = new Access(t, cluster, journal.trial(), named(place.thing()),
                        world.nodes().get(place.node()), place.node(), now.getAsLong(), answer);
                journal.publish(access);
                Access before = latest.put(place, access);
                boolean settled = before != null && before.answer() == answer && answer != Answer.HONOURED;
                Thread.sleep(settled ? SETTLED_PAUSE_MILLIS : PAUSE_MILLIS);
            }
        } catch (InterruptedException over) {
            // nobody wants to know any more
        } catch (RuntimeException failure) {
            if (!closed) {
                journal.fail(new ClusterFailure("cannot check whether node " + place.node() + " still accepts the "
                        + place.thing().kind() + ": " + failure.getMessage(), failure));
            }
        }
    }

    /** Withdraws each, one after the other; whether that was acknowledged in time. */
    public boolean withdraw(int leader, long deadline) {
        for (Withdrawable thing : things) {
            long t = now.getAsLong();
            AtomicInteger asked = new AtomicInteger(leader);
            // A follower's partition can cost the leader its role, for example if it isolates a synchronous standby.
            if (!acknowledged(deadline, () -> thing.withdraw(
                    asked.updateAndGet(journal.view().recognisedLeader()::orElse), named(thing), CHANGED_WITHIN))) {
                return false;
            }
            journal.publish(new Access(t, cluster, journal.trial(), named(thing), world.nodes().get(asked.get()),
                    asked.get(), now.getAsLong(), Answer.WITHDRAWN));
            withdrawn = now.getAsLong();
        }
        return true;
    }

    /** Whether no node honours anything any more, as far as they answer. Only uses after the revocation count. */
    public boolean over() {
        return latest.size() == things.size() * serving().size() && latest.values().stream()
                .allMatch(use -> use.t() >= withdrawn && use.answer() != Answer.HONOURED);
    }

    /** Ends all use. */
    @Override
    public void close() {
        closed = true;
        users.forEach(Thread::interrupt);
        for (Thread user : users) {
            try {
                user.join(PATIENCE.toMillis());
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }
}
