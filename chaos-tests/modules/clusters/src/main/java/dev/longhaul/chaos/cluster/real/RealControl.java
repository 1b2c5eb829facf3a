package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.cluster.Journal;
import dev.longhaul.chaos.cluster.NodeControl;
import dev.longhaul.chaos.cluster.OperatorRequests;
import dev.longhaul.chaos.cluster.runtime.NodeProcess;
import dev.longhaul.chaos.cluster.runtime.NodeRuntime;
import dev.longhaul.chaos.container.Engine;
import dev.longhaul.chaos.container.Images;
import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.container.LaunchChange;
import dev.longhaul.chaos.container.compose.RunningPlatform;
import dev.longhaul.chaos.container.compose.RunningProject;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Stops and starts the nodes of a {@link RealCluster} for operator steps, or else the pods that they run. */
record RealControl(RealCluster cluster, Journal journal, Deployment deployment,
        OperatorRequests requests, Set<Integer> reconfigured) implements NodeControl {

    private static final String KILLED = "status 137";

    @Override
    public void pull(String image) {
        ClusterFailure.ofEngine(() -> Images.anyOf(Engine.find(), List.of(image), "check the name, or load the image"));
    }

    /** Present if the product runs in pods. A node that a fault has killed is still held and started as a whole. */
    private Optional<RunningPlatform> platform() {
        return cluster.runtime().project().flatMap(RunningProject::platform);
    }

    private boolean arePodsStopped(int node) {
        return platform().filter(pods -> pods.isStopped(node)).isPresent();
    }

    @Override
    public String stop(int id, Duration grace) {
        ClusterNode node = cluster.nodes().get(id);
        if (platform().isPresent() && node.life().isPresent()) {
            return deployment.shown(ClusterFailure.ofEngine(() -> platform().get().stop(id, grace)));
        }
        node.hold();
        return node.life().map(life -> {
            NodeProcess.Death death = life.end(() -> ClusterFailure.whileDoing("stopping " + life.name(), () -> {
                life.body().stop(grace);
                return true;
            })).orElseThrow();
            node.dead(life, death.dead());
            String status = life.body().end();
            return status.equals(KILLED) && death.dead() - death.lastAlive() >= grace.toSeconds() * 1e9
                    ? "killed after the grace period of " + grace.toSeconds() + " s"
                    : "exited with " + status;
        }).orElse("was not running");
    }

    @Override
    public void start(int id, LaunchChange change, boolean wipe) {
        if (arePodsStopped(id)) {
            ClusterFailure.ofEngine(() -> platform().get().resume(id));
            if (hasProcess(id)) {
                return;
            }
        }
        NodeRuntime runtime = cluster.runtime();
        try {
            if (wipe) {
                runtime.wipe(id);
            }
            Launch launch = deployment.launch(id);
            cluster.nodes().get(id).adopt(change.equals(change(id))
                    ? runtime.start(id, change.applyTo(launch))
                    : runtime.replace(id, launch, change), change);
        } catch (ClusterFailure failed) {
            throw new ClusterFailure(deployment.shown(failed.getMessage()));
        }
    }

    @Override
    public void requireReplaceable() {
        if (!cluster.runtime().network().carriesAllPorts()) {
            throw new ClusterFailure(
                    "'replace' needs packet links. Use -Dlinks=packets, or links = \"packets\" in JUnit");
        }
    }

    @Override
    public String replace(int node) {
        String name = requests.renew(node);
        cluster.runtime().wipe(node);
        cluster.nodes().get(node).forgetConfiguration();
        return name;
    }

    @Override
    public LaunchChange change(int node) {
        return cluster.nodes().get(node).change();
    }

    @Override
    public boolean hasProcess(int node) {
        return cluster.nodes().get(node).life().isPresent() && !arePodsStopped(node);
    }

    @Override
    public boolean isStopped(int node) {
        return cluster.nodes().get(node).isHeld() || arePodsStopped(node);
    }

    @Override
    public Optional<Reason> crash(int node) {
        return Optional.of(cluster.nodes().get(node)).filter(ClusterNode::crashed).map(ClusterNode::lastWords);
    }

    @Override
    public void record(Function<String, ManualStep> step) {
        journal.publish(step.apply(journal.trial()));
    }
}
