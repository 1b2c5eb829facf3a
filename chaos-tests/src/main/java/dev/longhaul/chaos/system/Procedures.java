package dev.longhaul.chaos.system;

import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * What an operator can ask of a running cluster, as far as its descriptor defines that.
 *
 * @param transfer how the leader gives up its role
 */
@API(status = API.Status.INTERNAL)
public record Procedures(Optional<Transfer> transfer) {
    static final Procedures NONE = new Procedures(Optional.empty());

    /**
     * A leadership transfer.
     *
     * @param target is sent to the wanted leader first, to keep its id; empty if the product picks the successor
     * @param leader is sent to the current leader
     * @param pause the nanoseconds for which the old leader then stays out of elections
     */
    public record Transfer(Optional<SetUpStep> target, SetUpStep leader, long pause) {}

    /** Returns every request of these procedures. */
    Stream<SetUpStep> steps() {
        return transfer.stream().flatMap(steps -> Stream.concat(steps.target().stream(), Stream.of(steps.leader())));
    }
}
