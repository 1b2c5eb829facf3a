package dev.longhaul.chaos.client;

import dev.longhaul.chaos.client.Transport.Call;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;

/**
 * How a system is asked over HTTP, and what its answers mean. One belongs to one load, and is used on the thread of that load's clients alone: it
 * may keep what it learns from answers.
 */
public interface HttpDialect {
    /** The request that asks this of a node; the sender adds {@code Host} if it is missing. */
    FullHttpRequest request(Call call, int node);

    /** What the node's response to that says. The response is released afterwards. */
    Answer answer(Call call, int node, FullHttpResponse response);

    /** See {@link Transport#allowForwarding}. */
    default void allowForwarding() {
    }
}
