package dev.longhaul.chaos.product.request;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.product.log.HttpAnswer;

/**
 * What a node said to a call, and what the descriptor makes of it.
 *
 * @param asked the request, without headers and body
 * @param meaning number of the answer that holds, from 0, those for all operations last; -1 where none does
 * @param step the position of the request in its list, such as {@code [2]}; empty for a single request
 * @param problem see {@link RequestRun#problem}
 */
public record Heard(int node, Call call, String asked, HttpAnswer answer, Answer said, int meaning, String step,
        String problem) {
    public boolean done() {
        return said.kind() == Answer.Kind.DONE;
    }

    /** Whether the node says that it leads. */
    public boolean leads() {
        return done() && said.leader() == node;
    }
}
