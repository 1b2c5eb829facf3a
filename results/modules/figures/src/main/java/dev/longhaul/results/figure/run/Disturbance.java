package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Sample;

/**
 * A fault that need not take the leader away, over the trials that had a leader before it. There is no time-to-leader: what it costs is told by
 * how often it brings an election on, and by the time without a leader from the moment it is in effect to the end of its schedule, which
 * goes on for a while after it is healed.
 *
 * @param fault as the sweep's file names it
 * @param planned trials
 * @param run trials, those without a leader before the fault included
 * @param failedToRecover trials that were not healed, or healed without a leader in time
 * @param elected trials in which an election began in that span
 * @param leaderless time without a leader in it, ns a trial; censored where nobody led at its end
 */
public record Disturbance(String fault, int planned, int run, int failedToRecover, Proportion elected,
        Sample leaderless) {}
