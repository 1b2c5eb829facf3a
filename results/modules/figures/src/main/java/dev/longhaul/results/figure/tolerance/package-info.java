/**
 * Predicts spurious elections. A short run cannot wait for one, so it measures how large a disturbance a configuration
 * tolerates, and the topology says how often its sites exceed that. Start at
 * {@link dev.longhaul.results.figure.tolerance.Tolerance}, and then read
 * {@link dev.longhaul.results.figure.tolerance.Forecast}.
 */
package dev.longhaul.results.figure.tolerance;
