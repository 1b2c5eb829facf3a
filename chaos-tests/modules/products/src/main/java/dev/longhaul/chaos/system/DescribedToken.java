package dev.longhaul.chaos.system;

import dev.longhaul.chaos.cluster.Withdrawable;
import dev.longhaul.results.record.Access.Answer;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** A token of a described system, which is revoked. There is one at a time. */
record DescribedToken(Tokens tokens, DescribedNodes cluster) implements Withdrawable {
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
