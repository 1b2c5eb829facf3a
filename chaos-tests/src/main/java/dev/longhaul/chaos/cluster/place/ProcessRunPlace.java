package dev.longhaul.chaos.cluster.place;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.NodeRest;
import dev.longhaul.chaos.cluster.SystemUnderTest;
import dev.longhaul.chaos.engine.ImageNames;
import dev.longhaul.chaos.engine.Images;
import dev.longhaul.chaos.engine.Launch;
import dev.longhaul.chaos.network.Overheads;
import dev.longhaul.chaos.network.toxiproxy.LoopbackNetwork;
import dev.longhaul.chaos.network.toxiproxy.ToxiproxyNetwork;
import dev.longhaul.regions.World;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Nodes as child processes on this machine. Needs Linux. */
public final class ProcessRunPlace implements RunPlace {
    private final RunFolder folder;
    private final Spawner spawner;
    private final ClassArchive archive;
    private final SpareProcesses spares;
    private final Overheads overheads = new Overheads();

    /** @param own whether nodes of Longhaul's own will be started: their classes are parsed before, which takes seconds */
    public ProcessRunPlace(RunFolder folder, Spawner spawner, NodeRest rest, NodeClasses classes, boolean own) {
        this.folder = folder;
        this.spawner = spawner;
        NodeCommand plain = NodeCommand.plain(classes, folder.path());
        archive = own
                ? ClassArchive.make(plain, spawner, rest, folder.path())
                : new ClassArchive(plain, "started by the command that the test specifies");
        spares = new SpareProcesses(ownNode(), spawner, folder);
    }

    @Override
    public String name() {
        return "processes";
    }

    @Override
    public Map<String, String> facts() {
        Map<String, String> facts = new TreeMap<>(Map.of("how_nodes_start", "one process per node, " + archive.note(),
                "how_nodes_are_killed", "kill(2)"));
        overheads.text().ifPresent(text -> facts.put(Overheads.FACT, text));
        return facts;
    }

    @Override
    public Launch ownNode() {
        return new Launch("", archive.command().line(List.of()), List.of(), Map.of(), Map.of());
    }

    @Override
    public String links(boolean own) {
        return LoopbackNetwork.DESCRIPTION;
    }

    @Override
    public Images.Image image(List<String> names, String cure) {
        if (names.equals(List.of(ImageNames.NODE))) {
            return new Images.Image("", "", List.of());
        }
        throw new ClusterFailure("only the built-in node can run as a local process. Use the 'containers' backend for"
                + " other systems.");
    }

    @Override
    public void expectKills() {
        spares.begin();
    }

    @Override
    public ClusterPlace clusterPlace(World world, SystemUnderTest system, String cluster, LinkSettings links) {
        return new ProcessClusterPlace(this, new ToxiproxyNetwork.Cluster(cluster, world, system.answersRideBack()),
                system.ports(), folder.folder(cluster), spawner, links);
    }

    SpareProcesses spares() {
        return spares;
    }

    Overheads overheads() {
        return overheads;
    }

    /** Other processes end with their clusters, its folder with the run. */
    @Override
    public void close() {
        spares.close();
    }
}
