package dev.longhaul.chaos.client;

import dev.longhaul.chaos.client.LoadSite.ClientSite;
import java.util.List;

/** Straight to the leader that the client believes in. */
public final class LeaderAim implements NodeChooser {
    public static final long AVOID = 500_000_000;

    private final Transport transport;
    private final List<Integer> serving;
    private final Belief belief;
    private final Scouts scouts;
    private final Runnable found;
    private boolean stopped;

    /** @param found called when there is another node to ask */
    LeaderAim(Transport transport, ClientSite site, Search search, Runnable found) {
        belief = new Belief(search.avoid());
        this.transport = transport;
        this.found = found;
        serving = site.nearest();
        scouts = new Scouts(transport, site, search, this::learn);
    }

    @Override
    public void start() {
        scouts.start();
    }

    @Override
    public int node() {
        return belief.leader();
    }

    @Override
    public int nodeOfStaleReads() {
        return belief.last();
    }

    @Override
    public boolean learn(int teller, int leader, long term) {
        boolean news = serving.contains(leader) && belief.learn(teller, leader, term, transport.now());
        if (news) {
            scouts.stop();
            found.run();
        }
        return news;
    }

    @Override
    public void lost(int node) {
        if (belief.lost(node, transport.now()) && !stopped) {
            scouts.start();
        }
    }

    @Override
    public void doubt() {
        scouts.start();
    }

    @Override
    public void served(int node) {
        if (node == belief.leader()) {
            scouts.stop();
        }
    }

    @Override
    public void stop() {
        stopped = true;
        scouts.stop();
    }
}
