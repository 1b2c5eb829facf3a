package dev.longhaul.chaos.cluster.runtime;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.network.Capability;
import dev.longhaul.chaos.cluster.network.LoopbackNetwork;
import dev.longhaul.chaos.cluster.network.ToxiproxyNetwork;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.Host;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.container.Images;
import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.results.record.BackendDescription;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Runs nodes as child processes of the harness. Needs Linux. */
public final class ProcessProvider implements RuntimeProvider {
    static final Type TYPE = new Type("processes", false, Set.of(FaultKind.values()),
            options -> new ProcessProvider(NodeClasses.ofHarness(), true));

    private final NodeClasses classes;
    private final boolean archiveClasses;
    private RunFolder folder;
    private Spawner spawner;
    private ClassArchive archive;
    private SpareProcesses spares;

    /** @param archiveClasses whether to spend seconds on a {@link ClassArchive}, which only built-in nodes use */
    public ProcessProvider(NodeClasses classes, boolean archiveClasses) {
        if (!Host.isLinux()) {
            throw new EngineException(Host.isWindows()
                    ? Host.NEEDS_WSL
                    : "nodes can run as local processes only on Linux. Use the 'containers' or 'simulated' backend.");
        }
        this.classes = classes;
        this.archiveClasses = archiveClasses;
    }

    @Override
    public Type type() {
        return TYPE;
    }

    @Override
    public String platform() {
        return "Linux";
    }

    @Override
    public void open(RunContext run) {
        folder = run.folder();
        spawner = new Spawner(run.label(), run.janitor());
        NodeCommand command = NodeCommand.create(classes, folder.path());
        archive = archiveClasses
                ? ClassArchive.make(command, spawner, run.rest())
                : new ClassArchive(command.launch(), "started by the command that the test specifies");
        spares = new SpareProcesses(archive.launch(), spawner, folder);
    }

    @Override
    public BackendDescription description() {
        return ToxiproxyNetwork.describe(new BackendDescription(BackendDescription.Kind.EMULATED, "local processes",
                "on local processes", "The nodes ran on one host, each with its own data directory.", List.of()),
                "A proxy on that host");
    }

    @Override
    public Map<String, String> facts() {
        return Map.of("how_nodes_start", "one process per node, " + archive.note(), "how_nodes_are_killed", "kill(2)");
    }

    @Override
    public String networkDescription(boolean builtInNodes) {
        return LoopbackNetwork.DESCRIPTION;
    }

    @Override
    public Set<Capability> networkCapabilities() {
        return Capability.of(LinkServer.LONGHAUL);
    }

    @Override
    public Launch builtInNode() {
        return archive.launch();
    }

    @Override
    public Images.Image image(List<String> names, String hint) {
        if (names.equals(List.of(ImageNames.NODE))) {
            return new Images.Image("", "", List.of());
        }
        throw new ClusterFailure("only the built-in node can run as a local process. Use the 'containers' backend for"
                + " other systems.");
    }

    @Override
    public void expectKills() {
        spares.fill();
    }

    @Override
    public NodeRuntime create(ClusterSpec cluster) {
        if (!cluster.sysctls().isEmpty()) {
            throw new ClusterFailure(cluster.system().name() + " sets sysctls, but local processes share the host's"
                    + " kernel settings. Use the 'containers' backend.");
        }
        return new ProcessRuntime(cluster, folder.folder(cluster.name()), spawner, builtInNode(), spares);
    }

    @Override
    public void close() {
        spares.close();
    }
}
