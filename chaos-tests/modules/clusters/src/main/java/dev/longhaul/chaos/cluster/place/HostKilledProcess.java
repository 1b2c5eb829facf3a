package dev.longhaul.chaos.cluster.place;

import dev.longhaul.chaos.engine.NodeContainer;
import dev.longhaul.chaos.runtime.ContainerProcess;

/** @deprecated use {@link ContainerProcess#viaHost} */
@Deprecated
public final class HostKilledProcess extends ProcessFacade {
    public HostKilledProcess(NodeContainer container) {
        super(ContainerProcess.viaHost(container));
    }
}
