package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.cluster.ForeignSystem;
import dev.longhaul.chaos.cluster.Ground;
import dev.longhaul.chaos.cluster.Installation;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.Runbook;
import dev.longhaul.chaos.container.compose.Digest;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.product.descriptor.Redaction;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A described system that already runs: its descriptor says how clients speak to it, and nothing of it is started. No record: it keeps secrets. */
public final class InstalledSystem implements ForeignSystem {
    private final DescribedSystem described;
    private final Map<String, String> secrets;
    private final Installation installation;
    private final Map<String, Digest> digests;
    private final Encryption encryption;

    /** @param secrets that its requests need, by name */
    InstalledSystem(DescribedSystem described, Map<String, String> secrets, List<Installation.Place> nodes,
            Map<FaultKind, Runbook> runbooks, Encryption encryption, Map<String, Digest> digests) {
        this.digests = digests;
        this.described = described;
        this.secrets = Map.copyOf(secrets);
        this.encryption = encryption;
        secrets.values().forEach(Redaction::register);
        installation = new Installation(this, nodes, runbooks);
    }

    /** How it is spoken to. */
    public DescribedSystem described() {
        return described;
    }

    Map<String, Digest> digests() {
        return digests;
    }

    /** Where it stands. */
    public Installation installation() {
        return installation;
    }

    @Override
    public String name() {
        return described.name();
    }

    @Override
    public List<Port> ports() {
        return described.ports();
    }

    @Override
    public int enough(World world) {
        return described.enough(world);
    }

    @Override
    public Set<FaultKind> supports() {
        return installation.runbooks().keySet();
    }

    @Override
    public Deployment deploy(Ground ground, NodeOptions options, Streams random) {
        ClusterNames names = described.names(ground, options, random);
        secrets.forEach(names::keep);
        return new InstalledNodes(names, ClusterFailure.whileDoing("checking the nodes for TLS", encryption::https));
    }
}
