/**
 * The only code that turns requests into downtime. {@link dev.longhaul.results.figure.downtime.Timeline} finds the
 * outages and slow periods in all probes of a cluster, and attributes each to a cause.
 * {@link dev.longhaul.results.figure.downtime.Downtime} is one trial's view of them. Times are nanoseconds since the
 * run's origin.
 */
package dev.longhaul.results.figure.downtime;
