package dev.longhaul.chaos.system;

import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.cluster.RunNotes;
import dev.longhaul.chaos.cluster.Watch;
import dev.longhaul.chaos.cluster.Withdrawable;
import dev.longhaul.chaos.engine.Launch;
import dev.longhaul.chaos.workload.Answer;
import dev.longhaul.chaos.workload.Transport;
import dev.longhaul.chaos.workload.Transport.Call;
import dev.longhaul.chaos.workload.Wires;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The nodes of a system that already runs: they are asked, and neither started nor set up. */
final class InstalledNodes implements Deployment {
    private final DescribedDeployment nodes;

    InstalledNodes(DescribedDeployment nodes) {
        this.nodes = nodes;
    }

    @Override
    public void begin(RunNotes notes) {
        nodes.begin(notes);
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
    public void rehearse() {
        nodes.rehearse();
    }

    @Override
    public void compareLeaders() {
        nodes.compareLeaders();
    }

    @Override
    public Optional<Answer> status(int node, Duration patience) throws InterruptedException {
        return nodes.status(node, patience);
    }

    @Override
    public boolean answers(int node, Duration patience) {
        return nodes.answers(node, patience);
    }

    @Override
    public List<Withdrawable> withdrawables() {
        return nodes.withdrawables();
    }

    @Override
    public OptionalLong stay() {
        return nodes.stay();
    }

    @Override
    public boolean answersLate() {
        return nodes.answersLate();
    }

    @Override
    public boolean readsLocally() {
        return nodes.readsLocally() || nodes.system().shipsLocalReads();
    }

    @Override
    public Transport.Maker clients(Wires wires) {
        return nodes.clients(wires);
    }

    @Override
    public void end() {
        nodes.end();
    }
}
