package dev.longhaul.chaos.cluster.place;

import dev.longhaul.chaos.engine.PodSet;
import dev.longhaul.chaos.network.Overheads;
import dev.longhaul.chaos.runtime.ContainerRuntime;

/** @deprecated use {@link ContainerRuntime} */
@Deprecated
public final class ContainerClusterPlace extends ClusterPlaceFacade {
    private final ContainerRuntime runtime;

    ContainerClusterPlace(ContainerRuntime runtime, Layout layout, Overheads overheads) {
        super(runtime, layout, overheads);
        this.runtime = runtime;
    }

    public PodSet pods() {
        return runtime.pods();
    }
}
