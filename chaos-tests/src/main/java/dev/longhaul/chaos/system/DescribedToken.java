package dev.longhaul.chaos.system;

import dev.longhaul.chaos.cluster.Withdrawable;
import dev.longhaul.results.record.Access.Answer;
import java.io.IOException;
import java.time.Duration;

/** A token of a described system, which is revoked. There is one at a time. */
record DescribedToken(Tokens tokens, ClusterSetUp setUp, DescribedDeployment cluster) implements Withdrawable {
    @Override
    public String kind() {
        return "token";
    }

    @Override
    public boolean grant(int leader, String name, Duration patience) throws InterruptedException {
        return asked(tokens.grant(), leader);
    }

    @Override
    public boolean withdraw(int leader, String name, Duration patience) throws InterruptedException {
        return asked(tokens.revoke(), leader);
    }

    private boolean asked(SetUpStep step, int leader) throws InterruptedException {
        try {
            setUp.ask(step, leader, "token request failed", () -> false);
            return true;
        } catch (SystemFailure refused) {
            return false;
        }
    }

    @Override
    public Answer use(int node, String name, Duration patience) throws InterruptedException {
        try {
            return cluster.ask(node, tokens.use(), patience);
        } catch (IOException silent) {
            return Answer.NONE;
        }
    }
}
