package dev.longhaul.chaos.client;

import dev.longhaul.chaos.client.LoadSite.ClientSite;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.client.Transport.Exchange;
import java.util.BitSet;

/**
 * The nearest node that works, which passes on to the leader what it cannot answer: what an application does whose library knows one address, with
 * something in front of the nodes that looks whether they work. A node that failed is asked again once it says that it knows a leader, whoever that
 * is, or after a while in which it answered: some do not say it. Where nobody ever leads any answer will do.
 */
final class NearestAim implements NodeChooser {
    private static final long AGAIN = 100_000_000;
    /** Of a system that has a leader. */
    private static final int ANSWERS = 20;

    private final Transport transport;
    private final ClientSite site;
    /** Answers without a leader, one after the other, after which a node is tried all the same. */
    private final int answers;
    private final boolean trustsStatus;
    /** When the client last returned to each node. */
    private final long[] returned;
    private final Runnable found;
    private final BitSet avoided = new BitSet();
    /** Of those, the ones that answer, and know no leader: they have their own state all the same. */
    private final BitSet unled = new BitSet();
    private boolean stopped;

    /**
     * @param leaderless whether nobody ever leads
     * @param trustsStatus whether a good status proves a node healthy, even if it names no leader
     * @param found called when there is another node to ask
     */
    NearestAim(Transport transport, ClientSite site, boolean leaderless, boolean trustsStatus, Runnable found) {
        answers = leaderless || trustsStatus ? 1 : ANSWERS;
        this.trustsStatus = trustsStatus;
        returned = new long[site.distances().size()];
        this.transport = transport;
        this.site = site;
        this.found = found;
    }

    @Override
    public void start() {
        // where the nodes are is known
    }

    @Override
    public int node() {
        return site.nearest().stream().filter(node -> !avoided.get(node)).findFirst().orElse(Belief.NOBODY);
    }

    @Override
    public int nodeOfStaleReads() {
        return site.nearest().stream().filter(node -> !avoided.get(node) || unled.get(node)).findFirst()
                .orElse(Belief.NOBODY);
    }

    /** Who leads is the nodes' business. */
    @Override
    public boolean learn(int teller, int leader, long term) {
        return false;
    }

    @Override
    public void lost(int node) {
        unled.clear(node);
        if (!avoided.get(node) && !stopped) {
            avoided.set(node);
            transport.schedule(AGAIN, () -> look(node, 1));
        }
    }

    /** The status that brought the client back is newer evidence than a request from before it. */
    @Override
    public void failed(int node, long sent) {
        if (!trustsStatus || sent >= returned[node]) {
            lost(node);
        }
    }

    @Override
    public void unled(int node) {
        unled.set(node);
    }

    /** @param given how many answers it will have given in a row with this one */
    private void look(int node, int given) {
        if (stopped) {
            return;
        }
        transport.send(node, new Call.Status(), site.patience(node), new Exchange() {
            @Override
            public void answered(Answer answer) {
                if (answer.done() && (answer.leader() != Belief.NOBODY || given >= answers)) {
                    returned[node] = transport.now();
                    avoided.clear(node);
                    found.run();
                } else {
                    unled.set(node, answer.done() || answer.kind() == Answer.Kind.NOT_LEADER);
                    again(answer.done() ? given + 1 : 1);
                }
            }

            @Override
            public void failed(boolean sent) {
                unled.clear(node);
                again(1);
            }

            private void again(int next) {
                transport.schedule(AGAIN, () -> look(node, next));
            }
        });
    }

    @Override
    public void doubt() {
        // it waits for its answer
    }

    @Override
    public void served(int node) {
        // and stays
    }

    @Override
    public void stop() {
        stopped = true;
    }
}
