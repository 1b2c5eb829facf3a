package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.cluster.real.RealBackend;
import dev.longhaul.chaos.cluster.runtime.NodeClasses;
import dev.longhaul.chaos.cluster.runtime.NodeRuntimes;
import dev.longhaul.chaos.cluster.runtime.ProcessProvider;
import java.nio.file.Path;
import java.util.List;

/** Processes whose nodes have some classes of other code than the real ones. */
public final class BrokenProcesses {
    private BrokenProcesses() {
    }

    /** @param classes a folder of classes that stand before those of the node */
    public static Backend open(Path classes) {
        return new RealBackend(
                new NodeRuntimes.Choice(new ProcessProvider(NodeClasses.ofHarness().behind(List.of(classes)), true)));
    }
}
