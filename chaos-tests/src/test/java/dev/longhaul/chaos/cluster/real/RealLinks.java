package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.Journal;
import dev.longhaul.chaos.cluster.runtime.Layout;
import dev.longhaul.chaos.cluster.runtime.NodeRuntime;

/** Gives the tests of other packages access to a real cluster's links. */
public final class RealLinks {
    private RealLinks() {
    }

    /** Returns the RTT that is configured between two nodes, in nanoseconds. */
    public static long roundTrip(RealCluster cluster, int a, int b) {
        return cluster.links().roundTrip(a, b);
    }

    /** Opens every link of a layout in a runtime, and returns what closes them. */
    public static Runnable open(RealBackend backend, Layout layout, NodeRuntime runtime, String cluster) {
        Journal journal = new Journal(ClusterView.allDown(3), line -> {}, backend::now, view -> {});
        EmulatedLinks links = new EmulatedLinks(layout, cluster, backend.origin(), journal, 1);
        links.connect(runtime.network(), backend.own().clientPort());
        return links::close;
    }
}
