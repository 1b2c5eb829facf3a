package dev.longhaul.chaos.system;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.compose.RunningPlatform;
import dev.longhaul.chaos.compose.RunningProject;
import dev.longhaul.chaos.engine.EngineException;
import dev.longhaul.chaos.system.Ask.HttpAsked;
import dev.longhaul.chaos.system.ComposeFile.Endpoint;
import dev.longhaul.chaos.system.program.Command;
import dev.longhaul.results.record.RunEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** The part of a {@link ComposeDeployment} whose system runs in the pods of a platform, which may move them. */
final class PlatformPods implements RunningPlatform.Listener {
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration ATTEMPT = Duration.ofSeconds(10);

    private final ComposeDeployment cluster;
    private final RunningPlatform platform;
    private final Deployment.Observer observer;
    private final Map<String, Thread> restarts = new ConcurrentHashMap<>();

    PlatformPods(ComposeDeployment cluster, RunningPlatform platform, Deployment.Observer observer) {
        this.cluster = cluster;
        this.platform = platform;
        this.observer = observer;
    }

    void install(RunningProject project) throws InterruptedException {
        try {
            platform.start(this, cluster::allRun);
            project.acceptWiring();
            platform.install();
        } catch (EngineException failed) {
            throw new SystemFailure(cluster.system.name() + " did not start: " + cluster.shown(failed.getMessage()));
        }
    }

    /** A fault in a cluster that lacks a pod would count against the product. */
    void awaitReady() throws InterruptedException {
        for (long begun = System.nanoTime(); platform.unready().isPresent(); Thread
                .sleep(ComposeDeployment.POLL_MILLIS)) {
            if (!cluster.allRun() || System.nanoTime() - begun > READY_TIMEOUT.toNanos()) {
                throw new SystemFailure("the pods of " + cluster.system.name() + " were not all ready "
                        + READY_TIMEOUT.toMinutes() + " min after the setup");
            }
        }
    }

    Map<String, String> variables(Endpoint target) {
        Map<String, String> values = cluster.names.of(0);
        values.put(ComposeRequests.SERVICE, label(target));
        return values;
    }

    private String label(Endpoint target) {
        return target.isPod() ? target.pod() : cluster.names.label(target.node());
    }

    /** After a fault, a connection may lead to a pod that is gone. It must not use up the step's whole time. */
    private Duration attempt(HttpAsked asked, Duration left) {
        return cluster.isUsable() && !asked.method().equals(Command.IN_SERVICE) && left.compareTo(ATTEMPT) > 0
                ? ATTEMPT
                : left;
    }

    /** A request to a pod enters at the pod's own node, so it crosses no link. */
    HttpAnswer send(Endpoint target, HttpAsked asked, Duration within) throws IOException, InterruptedException {
        int node = target.isPod()
                ? platform.nodeOf(target.pod()).orElseThrow(() -> new IOException("the pod is not running"))
                : target.node();
        return cluster.connector.ask(cluster.ground.reached(node, target.port()),
                asked.method().equals(Command.IN_SERVICE)
                        ? new HttpAsked(asked.method(), platform.inPod(target.pod(), asked.path()), asked.headers(),
                                asked.body())
                        : asked,
                within);
    }

    void ask(SetUpStep step, List<Endpoint> targets, String trouble, BooleanSupplier goesOn)
            throws InterruptedException {
        ClusterSetUp setUp = cluster.setUp.through(
                (index, asked, within) -> send(targets.get(index), asked, attempt(asked, within)),
                index -> label(targets.get(index)));
        List<Integer> all = IntStream.range(0, targets.size()).boxed().toList();
        for (List<Integer> group : step.at() == SetUpStep.At.EACH
                ? all.stream().map(List::of).toList()
                : List.of(all)) {
            setUp.ask(step, group, index -> variables(targets.get(index)), trouble, goesOn);
        }
    }

    @Override
    public void started(String pod) {
        if (cluster.isUsable()) {
            Optional.ofNullable(restarts.get(pod)).ifPresent(Thread::interrupt);
            restarts.put(pod, ComposeDeployment.inBackground("longhaul-restart-" + pod, () -> {
                try {
                    cluster.runRestartSteps(pod);
                } catch (SystemFailure | ClusterFailure failed) {
                    note(RunEvent.Note.Kind.CHANGE, failed.getMessage());
                } catch (InterruptedException superseded) {
                    // The pod has started again, or the cluster has ended.
                }
            }));
        }
    }

    @Override
    public void note(RunEvent.Note.Kind kind, String text) {
        observer.note(kind, kind == RunEvent.Note.Kind.ACCESS ? text : cluster.shown(text));
    }

    @Override
    public void secret(String value) {
        cluster.names.hide(value);
    }

    @Override
    public void failed(String why) {
        observer.failed(new ClusterFailure(cluster.shown(why)));
    }

    void end() {
        restarts.values().forEach(Thread::interrupt);
    }
}
