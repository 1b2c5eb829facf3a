package dev.longhaul.chaos.cluster.place;

import dev.longhaul.chaos.network.Overheads;
import dev.longhaul.chaos.runtime.ContainerProvider;
import dev.longhaul.chaos.runtime.RunContext;
import dev.longhaul.chaos.runtime.RuntimeProvider;

/** @deprecated use {@link ContainerProvider} */
@Deprecated
public final class ContainerRunPlace extends RunPlaceFacade {
    public ContainerRunPlace(BackendChoice.Containers containers, String label, Janitor janitor) {
        // Containers need neither the run's folder nor its REST client.
        super(containers.provider(), new RunContext(label, null, janitor, null));
    }

    ContainerRunPlace(RuntimeProvider provider, Overheads overheads) {
        super(provider, overheads);
    }
}
