package dev.longhaul.chaos.cluster.place;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.SystemUnderTest;
import dev.longhaul.chaos.engine.Images;
import dev.longhaul.chaos.engine.Launch;
import dev.longhaul.chaos.network.Overheads;
import dev.longhaul.chaos.runtime.ContainerProvider;
import dev.longhaul.chaos.runtime.ProcessProvider;
import dev.longhaul.chaos.runtime.RuntimeProvider;
import dev.longhaul.regions.Overhead;
import dev.longhaul.regions.World;
import java.util.List;
import java.util.Map;

/** @deprecated use {@link RuntimeProvider} */
@Deprecated
public sealed interface RunPlace extends AutoCloseable permits RunPlaceFacade {
    /** Presents an open provider as the released class that corresponds to it. */
    static RunPlace of(RuntimeProvider provider, Overheads overheads) {
        if (provider instanceof ContainerProvider) {
            return new ContainerRunPlace(provider, overheads);
        }
        return provider instanceof ProcessProvider
                ? new ProcessRunPlace(provider, overheads)
                : new RunPlaceFacade(provider, overheads);
    }

    /** The name among {@link #facts()} of what links were measured to add. */
    String OVERHEAD = Overheads.FACT;

    /** It, for people. */
    static String text(Overhead overhead) {
        return Overheads.text(overhead);
    }

    /** {@code processes} or {@code containers}. */
    String name();

    /** What it is and how nodes start there, for the run's record. */
    Map<String, String> facts();

    /** How a node of Longhaul's own is started here, but for its arguments. */
    Launch ownNode();

    /**
     * What stands between nodes here, for people.
     *
     * @param own whether they are Longhaul's own
     */
    String links(boolean own);

    /** See {@link Backend#image}. */
    Images.Image image(List<String> names, String cure);

    /** See {@link Backend#expectKills}. */
    void expectKills();

    /** A place for one cluster; nothing of it is there before {@link ClusterPlace#prepare()}. */
    ClusterPlace clusterPlace(World world, SystemUnderTest system, String cluster, LinkSettings links);

    /** What the link server of a cluster is started with, where it can be told. */
    record LinkSettings(long seed, long stallThreshold, StallListener stalled) {}

    /** Told when a link server was late, in {@link System#nanoTime} and nanoseconds. */
    interface StallListener {
        void stalled(long start, long length);
    }

    /** Ends what the clusters of the run shared. */
    @Override
    void close();
}
