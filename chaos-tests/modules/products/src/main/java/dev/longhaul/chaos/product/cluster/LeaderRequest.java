package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.ComposeFile.Endpoint;
import dev.longhaul.chaos.product.descriptor.Poll;
import dev.longhaul.chaos.product.request.SetupTrace;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Asks the services of a project which of them leads. The terms are Longhaul's own. */
final class LeaderRequest {
    private final ProjectDeployment cluster;
    private final AtomicLong terms = new AtomicLong();

    LeaderRequest(ProjectDeployment cluster) {
        this.cluster = cluster;
    }

    long nextTerm() {
        return terms.incrementAndGet();
    }

    boolean mayLead(int node) {
        return cluster.file.leaderAt().stream().anyMatch(target -> target.node() == node || target.isPod());
    }

    /** Sends the leader request to a service, or to the pods that run on it; empty if that is inconclusive. */
    Optional<Boolean> claimsLeadership(int node) throws InterruptedException {
        List<Optional<Boolean>> claims = new ArrayList<>();
        for (Endpoint target : cluster.candidates()) {
            if (node == target.node()) {
                claims.add(claimsLeadership(target));
            }
        }
        return Optional.of(claims.contains(Optional.of(true)))
                .filter(leads -> leads || !claims.contains(Optional.empty()));
    }

    /** Sends the leader request; empty if the service does not respond. */
    Optional<Boolean> claimsLeadership(Endpoint target) throws InterruptedException {
        Poll poll = cluster.system.roles().polls().get(0);
        Map<String, String> values = cluster.variables(target);
        if (!poll.ask().names().allMatch(values::containsKey)) {
            // The setup has failed before it could keep a secret.
            return Optional.empty();
        }
        HttpAsked asked = cluster.names.request(poll.ask(), values);
        try {
            return Optional
                    .of(poll.when().holds(SetupTrace.check(cluster.names, "leader at " + cluster.label(target), asked,
                            () -> cluster.send(target, asked, Duration.ofSeconds(1))), values));
        } catch (IOException silent) {
            return Optional.empty();
        }
    }
}
