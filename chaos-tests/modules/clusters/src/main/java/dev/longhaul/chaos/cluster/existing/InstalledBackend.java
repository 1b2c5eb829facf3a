package dev.longhaul.chaos.cluster.existing;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Installation;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.Operator;
import dev.longhaul.chaos.cluster.RunSink;
import dev.longhaul.chaos.cluster.SystemUnderTest;
import dev.longhaul.chaos.cluster.real.RealTimeBackend;
import dev.longhaul.chaos.container.Images;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.BackendDescription;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** An installation as the place of a run: nothing is started there, and nothing ended. */
public final class InstalledBackend extends RealTimeBackend<InstalledCluster> {
    static final String NAME = "installation";
    private static final BackendDescription DESCRIPTION = new BackendDescription(BackendDescription.Kind.EXISTING,
            "existing cluster", "on an existing cluster", "Longhaul tested an existing cluster with its own network,"
                    + " disks and settings. Commands from the cluster’s file, or an operator, injected the faults."
                    + " Longhaul polled the nodes 20 times a second to find the leader.",
            List.of());

    private final Installation installation;
    private final Operator operator;
    /** Begins the keys of this run, and the names of its loads: what others have written there has nothing to do with it. */
    private final String mark = "longhaul-" + UUID.randomUUID().toString().replace("-", "").substring(0, 12) + "-";

    public InstalledBackend(Installation installation, Operator operator) {
        this.installation = installation;
        this.operator = operator;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public BackendDescription description() {
        return DESCRIPTION;
    }

    @Override
    public String reason() {
        return "existing cluster";
    }

    @Override
    public Map<String, String> facts() {
        return notes().facts();
    }

    @Override
    public String links(boolean own) {
        return "not emulated";
    }

    @Override
    public Images.Image image(List<String> names, String cure) {
        throw new ClusterFailure("an existing cluster has no container images");
    }

    @Override
    public Set<FaultKind> supports() {
        return installation.runbooks().keySet();
    }

    @Override
    public Cluster cluster(World world, NodeOptions options, Streams random, RunSink sink) {
        throw new ClusterFailure("built-in nodes cannot be started in an existing cluster");
    }

    @Override
    public Cluster cluster(World world, SystemUnderTest system, NodeOptions options, Streams random, RunSink sink) {
        InstalledCluster cluster = new InstalledCluster(this, world, installation, operator, options, random, sink);
        opened(cluster);
        try {
            cluster.open();
            return cluster;
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    /** What nobody else has: no other run, whatever its seed, also one that goes on at the same time. */
    @Override
    protected String mark() {
        return mark;
    }

    @Override
    public void close() {
        operator.close();
        stillOpen().forEach(Cluster::close);
    }
}
