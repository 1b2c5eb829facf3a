package dev.longhaul.chaos.simulator;

import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.raft.Message;
import java.util.List;

/**
 * Heartbeats in fast motion. Where all follow one leader, nobody asks for anything and no message is under way, each round of heartbeats does what the
 * last one did, but for what is drawn: the links' jitter and the followers' timeouts. That is drawn here as ever, without the steps of the cores, whose
 * clocks stand still meanwhile. What comes after it is the same as after all the steps, to the last event.
 */
final class FastMotion {
    private static final long HEARTBEAT = FrameSize.of(new Message.AppendEntries(1, 0, 0, List.of(), 0, 0));
    private static final long ANSWER = FrameSize.of(new Message.AppendEntriesReply(1, true, 0, 0, 0, 0));
    /** After the rounds that are left out, so many come whole: each overwrites all that a core keeps of the one before. */
    private static final int WHOLE = 2;

    private final Simulation simulation;
    private final EventHeap heap;
    /**
     * Whether time alone may move a leader to anything else, or a follower: its timer goes on through all rounds where contact does not set it, and
     * where timeouts follow the links each round is measured.
     */
    private final boolean plans;

    FastMotion(Simulation simulation) {
        this.simulation = simulation;
        heap = simulation.heap();
        plans = simulation.setup().behaviour().changes()
                || !simulation.setup().options().preferredLeaders().isEmpty()
                || simulation.setup().options().electionTimer() != ElectionTimer.RESET
                || simulation.setup().options().adaptive();
    }

    /**
     * Leaves out the rounds from now on that can be; the leader is to send its heartbeats as the next thing.
     *
     * @param restless when last something other than heartbeats was done
     * @param end up to when the simulation runs
     * @return how many things would have happened
     */
    long skip(Node leader, long restless, long end) {
        long begin = heap.nextTime();
        long interval = simulation.setup().options().heartbeat();
        if (begin - restless < WHOLE * interval || plans || !leader.leads() || !isSteady(leader, interval)) {
            return 0;
        }
        long rounds = Math.min((Math.min(end, heap.nextBesideWakes()) - begin) / interval,
                lossless(leader, begin, interval)) - WHOLE;
        if (rounds <= 0) {
            return 0;
        }
        long happened = rounds;
        for (Node node : simulation.nodes()) {
            if (node != leader) {
                happened += follow(leader, node, begin, interval, rounds);
            }
        }
        leader.sleep(rounds * interval);
        heap.set(leader.wake(), begin + rounds * interval);
        return happened;
    }

    /** Whether each round is over before the next, and far from anybody's timeout, whatever is drawn. */
    private boolean isSteady(Node leader, long interval) {
        long timeout = simulation.setup().options().electionTimeoutMin();
        for (Node node : simulation.nodes()) {
            SimLink there = simulation.network().direct(leader.id(), node.id());
            SimLink back = simulation.network().direct(node.id(), leader.id());
            if (node.options() != simulation.setup().options()) {
                return false;
            }
            if (!node.isIdle() || node != leader && (node.leads() || !there.isClear() || !back.isClear()
                    || there.longest() + back.longest() >= interval || interval + 2 * there.jitter() >= timeout)) {
                return false;
            }
        }
        return 2 * interval <= timeout && !simulation.network().loses();
    }

    /** The number of rounds before a packet is lost. A heartbeat and its answer are one packet each. */
    private long lossless(Node leader, long begin, long interval) {
        long rounds = Long.MAX_VALUE;
        for (Node node : simulation.nodes()) {
            if (node != leader) {
                SimLink there = simulation.network().direct(leader.id(), node.id());
                SimLink back = simulation.network().direct(node.id(), leader.id());
                rounds = Math.min(rounds, there.passing(begin, interval));
                rounds = Math.min(rounds, back.passing(begin, interval - 2 * there.jitter()));
            }
        }
        return rounds;
    }

    private long follow(Node leader, Node node, long begin, long interval, long rounds) {
        SimLink there = simulation.network().direct(leader.id(), node.id());
        SimLink back = simulation.network().direct(node.id(), leader.id());
        long happened = 2 * rounds;
        long deadline = node.deadline();
        long wake = node.wake().time;
        for (long round = 0; round < rounds; round++) {
            long arrives = begin + round * interval + there.draw();
            if (wake <= arrives) {
                // it wakes for a deadline that has moved away, and waits for the present one
                happened++;
                wake = deadline;
            }
            deadline = arrives + node.drawTimeout();
            wake = Math.min(wake, deadline);
            back.draw();
        }
        there.skip(rounds);
        back.skip(rounds);
        node.sleep(rounds * interval);
        node.wakeFor(deadline, wake);
        simulation.network().repeated(leader.id(), node.id(), rounds, HEARTBEAT);
        simulation.network().repeated(node.id(), leader.id(), rounds, ANSWER);
        return happened;
    }
}
