package dev.longhaul.results.figure.trial;

import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.TrialKind;

/**
 * How far the writes of a client region were served, in windows of 100 ms, from the moment of the fault (or the begin of the window) to its
 * end: see {@link ServedWindows}.
 *
 * @param windows in service, of all whole windows
 * @param outages lengths of the {@link WriteOutage}s, ns; those still open at the end are censored
 * @param trials that had a client there
 */
public record Availability(TrialKind kind, String client, Proportion windows, Sample outages, int trials) {
    /** Length of a window, ns. */
    public static final long WINDOW = 100_000_000;
}
