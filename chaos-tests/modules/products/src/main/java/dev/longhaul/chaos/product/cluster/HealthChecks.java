package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.cluster.Ground;
import dev.longhaul.chaos.container.Ran;
import dev.longhaul.chaos.product.descriptor.ProcessKind;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.results.record.Reason;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Runs the {@code healthy} commands of a cluster's processes, which see what no request to a node shows. */
record HealthChecks(ClusterNames names, Ground ground) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Describes the first process whose command fails; empty if all succeed. */
    Optional<Reason> firstFailure() throws InterruptedException {
        for (int process = 0; process < names.size(); process++) {
            ProcessKind kind = names.kind(process);
            if (kind.healthy().isEmpty()) {
                continue;
            }
            Map<String, String> values = names.of(process);
            Ran ran = ground.run(process, kind.healthy().stream().map(word -> word.with(values)).toList(), TIMEOUT);
            if (!ran.good()) {
                return Optional
                        .of(Reason.own(kind.name() + " " + ClusterNames.node(process) + " did not become healthy")
                                .quoting(" (its 'healthy' command " + DescribedStep.told(ran, names) + ")"));
            }
        }
        return Optional.empty();
    }
}
