package dev.longhaul.chaos.cluster.place;

import dev.longhaul.chaos.cluster.NodeRest;
import dev.longhaul.chaos.network.Overheads;
import dev.longhaul.chaos.runtime.ProcessProvider;
import dev.longhaul.chaos.runtime.RunContext;
import dev.longhaul.chaos.runtime.RuntimeProvider;

/** @deprecated use {@link ProcessProvider} */
@Deprecated
public final class ProcessRunPlace extends RunPlaceFacade {
    public ProcessRunPlace(RunFolder folder, Spawner spawner, NodeRest rest, NodeClasses classes, boolean own) {
        super(new ProcessProvider(classes, own), new RunContext(spawner.label, folder, spawner.janitor, rest));
    }

    ProcessRunPlace(RuntimeProvider provider, Overheads overheads) {
        super(provider, overheads);
    }
}
