package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.Ran;
import dev.longhaul.chaos.container.compose.Platform;
import dev.longhaul.chaos.container.compose.RunningPlatform;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.ComposeFile;
import dev.longhaul.chaos.product.descriptor.ComposeFile.Endpoint;
import dev.longhaul.chaos.product.descriptor.ReleaseForm;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.text.yaml.Fields;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;

/** Operator steps on Kubernetes, where a step's target is a worker, and means the product's pod on it. */
final class KubernetesOperator extends DescribedOperator {
    private final KubernetesDeployment cluster;

    KubernetesOperator(KubernetesDeployment cluster) {
        super(cluster, Map.of());
        this.cluster = cluster;
    }

    /** Reads a {@code helm_upgrade} step. Its paths are relative to the system's file. */
    static RunningPlatform.Upgrade readUpgrade(SystemDescriptor system, Fields step) {
        List<String> charts = system.compose().flatMap(file -> file.stack().platform()).map(Platform::charts)
                .orElse(List.of());
        if (charts.isEmpty()) {
            throw step.error(step.has("do") ? "do" : "fault", NO_CHART + ".");
        }
        ReleaseForm form = new ReleaseForm(step, system.compose().orElseThrow().stack().project().source().directory());
        return new RunningPlatform.Upgrade(
                step.has("release") ? step.word("release", charts) : charts.get(charts.size() - 1),
                form.chart(), form.version(), form.paths("values"));
    }

    @Override
    public void check(Fields step) {
        ComposeFile.refusePodConfiguration(step);
        super.check(step);
    }

    @Override
    public void upgrade(Fields step, Duration timeout) throws InterruptedException {
        try {
            cluster.platform.upgrade(readUpgrade(cluster.system, step), timeout);
            cluster.readSecrets();
        } catch (EngineException rejected) {
            throw new ClusterFailure(cluster.shown(rejected.getMessage()));
        }
    }

    @Override
    public List<Integer> members() {
        return cluster.members();
    }

    private Optional<Endpoint> pod(int node) {
        return cluster.productPods().stream().filter(pod -> pod.node() == node).findFirst();
    }

    private String noPod(int node) {
        return "no pod of the product runs on " + name(node);
    }

    @Override
    Map<String, String> variables(int node, IntPredicate running) {
        return pod(node).map(cluster::variables).orElseGet(() -> super.variables(node, running));
    }

    @Override
    HttpAnswer ask(int node, HttpAsked asked, Duration timeout) throws IOException, InterruptedException {
        // RUN and PROGRAM reach only the clients' Service.
        return asked.method().matches("RUN|PROGRAM")
                ? cluster.send(node, asked, timeout)
                : cluster.send(pod(node).orElseThrow(() -> new IOException(noPod(node))), asked, timeout);
    }

    @Override
    Ran run(int node, List<String> command, Duration timeout) throws InterruptedException {
        Endpoint pod = pod(node).orElseThrow(() -> new ClusterFailure(noPod(node)));
        return super.run(node,
                ClusterFailure.ofEngine(() -> cluster.platform.inPod(pod.pod(), pod.container(), command)),
                timeout);
    }
}
