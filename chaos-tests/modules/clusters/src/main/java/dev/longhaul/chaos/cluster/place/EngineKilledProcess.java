package dev.longhaul.chaos.cluster.place;

import dev.longhaul.chaos.engine.NodeContainer;
import dev.longhaul.chaos.runtime.ContainerProcess;
import java.net.InetSocketAddress;
import java.util.Optional;

/** @deprecated use {@link ContainerProcess#viaEngine} */
@Deprecated
public final class EngineKilledProcess extends ProcessFacade {
    public EngineKilledProcess(NodeContainer container, InetSocketAddress rest) {
        this(container, Optional.of(rest));
    }

    public EngineKilledProcess(NodeContainer container, Optional<InetSocketAddress> rest) {
        super(ContainerProcess.viaEngine(container, rest));
    }
}
