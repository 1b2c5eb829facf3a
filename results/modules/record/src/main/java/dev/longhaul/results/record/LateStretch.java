package dev.longhaul.results.record;

/**
 * A time in which a client had not begun operations that were due: the harness was late, whatever the system did.
 *
 * @param client region of the client
 * @param from when the first of them was due
 * @param to when it began the last of them, or later
 */
public record LateStretch(String cluster, String client, long from, long to) {}
