package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.ClientView;
import dev.longhaul.results.record.TrialKind;

/**
 * Two leaders at once, over the valid trials of one kind in one configuration. Times are nanoseconds, and one that the
 * heal ended is censored.
 *
 * @param affected the trials in which two nodes of different terms had the role of leader
 * @param windows the length of each such overlap
 * @param sameTerm the periods with two leaders of one term, which are violations
 * @param seen what clients saw in all these periods
 * @param tested the trials in which a client could reach an old leader; 0 in a sweep, which stores only overlaps
 * @param served the length of each period in which two nodes answered as leader
 */
public record SplitBrain(TrialKind kind, int trials, Proportion affected, Sample windows, int sameTerm,
        ClientView seen, int tested, Sample served) {}
