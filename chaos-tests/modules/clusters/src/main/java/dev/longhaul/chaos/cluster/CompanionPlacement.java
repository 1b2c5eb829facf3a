package dev.longhaul.chaos.cluster;

import dev.longhaul.results.record.Reason;
import java.util.Optional;

/** Puts the roles of a cluster's supporting processes, such as a database's primary, in the same regions every time. */
public interface CompanionPlacement {
    /** Returns nothing if every role is in its place. Otherwise starts a move, and describes what is missing. */
    Optional<Reason> attempt();

    /** The region in which the leader should begin each trial. */
    String region();

    /** Adds a warning to the report. The cluster has no placement afterwards. */
    void giveUp(Reason why);
}
