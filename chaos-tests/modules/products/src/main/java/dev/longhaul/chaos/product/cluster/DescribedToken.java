package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Withdrawable;
import dev.longhaul.chaos.product.descriptor.SetUpStep;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.chaos.product.descriptor.Tokens;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.results.record.Access.Answer;
import dev.longhaul.text.Warnings;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** A token of a described system, which is revoked. There is one at a time. */
final class DescribedToken implements Withdrawable {
    private static final Duration CLEANUP_TIMEOUT = Duration.ofSeconds(5);

    private final Tokens tokens;
    private final DescribedNodes cluster;
    private volatile boolean valid;

    DescribedToken(Tokens tokens, DescribedNodes cluster) {
        this.tokens = tokens;
        this.cluster = cluster;
    }

    @Override
    public String kind() {
        return "token";
    }

    @Override
    public boolean grant(int leader, String name, Duration patience) throws InterruptedException {
        valid = asked(tokens.grant(), leader);
        return valid;
    }

    @Override
    public boolean withdraw(int leader, String name, Duration patience) throws InterruptedException {
        boolean revoked = asked(tokens.revoke(), leader);
        valid &= !revoked;
        return revoked;
    }

    /** Revokes a token that no trial has revoked, at the first node that accepts the request. */
    void revokeLeftover() {
        for (int node = 0; valid && node < cluster.nodes.size(); node++) {
            valid = !revokeAt(node);
        }
        if (valid) {
            Warnings.add("a token that Longhaul created in " + cluster.system.name() + " could not be revoked. It stays"
                    + " valid until it expires, unless you revoke it.");
        }
    }

    private boolean revokeAt(int node) {
        Map<String, String> values = cluster.names.of(node);
        return ClusterFailure.whileDoing("revoking a token", () -> {
            try {
                return tokens.revoke().until().holds(
                        cluster.send(node, cluster.names.request(tokens.revoke().ask(), values), CLEANUP_TIMEOUT),
                        values);
            } catch (IOException silent) {
                return false;
            }
        });
    }

    private boolean asked(SetUpStep step, int leader) throws InterruptedException {
        try {
            cluster.setUp.ask(step, leader, "token request failed", () -> false);
            return true;
        } catch (SystemFailure refused) {
            return false;
        }
    }

    @Override
    public Answer use(int node, String name, Duration patience) throws InterruptedException {
        Map<String, String> values = cluster.names.of(node);
        try {
            HttpAnswer answer = cluster.send(node, cluster.names.request(tokens.use().ask(), values), patience);
            return tokens.use().answers().stream().filter(one -> one.when().holds(answer, values)).findFirst()
                    .map(meaning -> switch (meaning.is()) {
                        case DONE -> Answer.HONOURED;
                        case REFUSED -> Answer.REFUSED;
                        case ABSENT, CONFLICT, NOT_LEADER, UNKNOWN -> Answer.NONE;
                    }).orElse(Answer.NONE);
        } catch (IOException silent) {
            return Answer.NONE;
        }
    }
}
