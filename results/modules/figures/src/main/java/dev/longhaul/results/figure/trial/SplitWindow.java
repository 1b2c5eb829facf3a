package dev.longhaul.results.figure.trial;

import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.election.DualLeader;
import dev.longhaul.results.figure.statistics.Sample;
import java.util.Comparator;
import java.util.Optional;

/**
 * One period in which an old leader kept its role, or kept serving, beside its successor.
 *
 * @param trial in which it began
 * @param overlap for how long both had the role of leader; censored if the heal ended that, and empty without overlap
 * @param served for how long both answered as leader; empty if the old one served nothing
 */
public record SplitWindow(String trial, DualLeader window, ClientView seen, Sample overlap, Optional<Wait> served) {
    /** Returns the leader of the lowest term; empty if both led in one term. */
    public Optional<DualLeader.NodeTerm> old() {
        if (window.sameTerm()) {
            return Optional.empty();
        }
        return window.leaders().stream().min(Comparator.comparingLong(DualLeader.NodeTerm::term));
    }

    /** Returns the split-brain time as a sample of at most one. */
    public Sample servedTime() {
        return served.map(Wait::sample).orElse(Sample.EMPTY);
    }
}
