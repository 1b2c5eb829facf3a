package dev.longhaul.chaos.product.log;

import dev.longhaul.results.record.Role;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a line of a node's log, or its answer to a poll, shows. Where something is empty the node did not speak of it.
 *
 * @param at when, nanoseconds since 1970 by the node's wall clock
 * @param error how far off that may be: the resolution of a log's stamp, or the gap between polls
 * @param role that it took
 * @param term its own, after the change
 * @param leader whom it recognises as leader, {@link #NOBODY} if nobody
 * @param active whether it serves writes from now on
 * @param committed whether the first entry of its term is committed
 * @param steady whether it has left what its start does to its timing
 */
public record Sign(long at, long error, Optional<Role> role, OptionalLong term, Optional<Integer> leader,
        Optional<Boolean> active, boolean committed, boolean steady) {
    /** {@link #leader()} when the node says that there is none. */
    public static final int NOBODY = -1;
    /** {@link #term()} when it is the next that nobody has had. */
    public static final long NEXT = -1;
}
