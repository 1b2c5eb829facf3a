package dev.longhaul.chaos.system;

import dev.longhaul.chaos.cluster.Watch;
import dev.longhaul.chaos.engine.Launch;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** The nodes of an existing cluster. Longhaul sends requests to them, but neither starts them nor sets them up. */
final class InstalledNodes extends DescribedNodes {
    private Optional<VoterCount> voters = Optional.empty();

    /** @throws SystemFailure if a node rejects Longhaul's connection */
    InstalledNodes(ClusterNames names, Optional<SSLContext> trust) {
        super(names, trust);
        nodes.stream().flatMap(node -> connector.refusal(node).stream()).findFirst().ifPresent(refusal -> {
            throw new SystemFailure(shown(refusal));
        });
    }

    @Override
    public void rehearse() {
        super.rehearse();
        voters = VoterCount.of(this).flatMap(VoterCount::asItIs);
    }

    @Override
    public Optional<String> unhealthy() {
        return voters.flatMap(VoterCount::shortfall);
    }

    @Override
    public Launch launch(int node) {
        throw new UnsupportedOperationException("Longhaul does not start the nodes of an existing cluster");
    }

    @Override
    public Watch watch(int node) {
        throw new UnsupportedOperationException("Longhaul does not read the logs of an existing cluster");
    }

    @Override
    Optional<DescribedWatch> life(int node) {
        return Optional.empty();
    }

    @Override
    public boolean readsLocally() {
        return super.readsLocally() || system.shipsLocalReads();
    }
}
