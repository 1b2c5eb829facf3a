/**
 * Replays a cluster's events to find its leaders, its elections and their classes.
 *
 * <p>Start at {@link dev.longhaul.results.figure.election.ElectionObserver}.
 */
package dev.longhaul.results.figure.election;
