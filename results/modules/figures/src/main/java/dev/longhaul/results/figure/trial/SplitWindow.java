package dev.longhaul.results.figure.trial;

import dev.longhaul.results.figure.election.DualLeader;
import java.util.Optional;

/**
 * One time with two leaders, and what clients saw in it.
 *
 * @param trial in which it began
 * @param old the leader of the lowest term; empty where both led in one term
 */
public record SplitWindow(String trial, DualLeader window, Optional<DualLeader.NodeTerm> old, ClientView seen) {}
