package dev.longhaul.results.decision;

import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.record.TrialKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What one trial cost the clients that a majority could serve: the times of the region that waited longest.
 *
 * @param writes until they could write: a sample of one, or of none
 * @param all the same of writes and reads, whichever took longer
 */
public record Outage(TrialKind fault, Sample writes, Sample all) {
    /** Of the gaps of one trial; empty where these tell nothing. */
    static Optional<Outage> of(List<Gap> trial) {
        List<Gap> served = trial.stream().filter(gap -> !gap.apart()).toList();
        Sample all = longest(served, gap -> Stream.of(gap.writes(), gap.reads()));
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(new Outage(served.get(0).fault(), longest(served, gap -> Stream.of(gap.writes())), all));
    }

    static Sample longest(List<Gap> gaps, Function<Gap, Stream<Sample>> of) {
        return gaps.stream().flatMap(of).filter(times -> !times.isEmpty())
                .max(Comparator.comparingLong(Sample::longest)).orElse(Sample.EMPTY);
    }
}
