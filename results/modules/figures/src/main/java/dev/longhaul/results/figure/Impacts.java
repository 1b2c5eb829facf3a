package dev.longhaul.results.figure;

import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.Measurement.Impact;
import dev.longhaul.results.record.Measurement.Period;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The totals and maxima of what applications saw in several trials and regions. */
public record Impacts(List<Impact> all) {

    static Sample sample(Period period) {
        return period.open()
                ? Sample.of(LongStream.empty(), LongStream.of(period.nanos()))
                : Sample.of(LongStream.of(period.nanos()));
    }

    public long trials() {
        return trials(any -> true);
    }

    /** Returns the number of trials in which some region matches. */
    public long trials(Predicate<Impact> test) {
        return all.stream().filter(test).map(Impact::trial).distinct().count();
    }

    public LongSummaryStatistics of(ToLongFunction<Impact> value) {
        return all.stream().mapToLong(value).summaryStatistics();
    }

    public FigureValue failed() {
        return FigureValue.counted(of(Impact::failed).getSum(), of(Impact::requests).getSum());
    }

    /** Returns the failed requests that the client never retries, by their status. */
    public Map<String, Long> rejected() {
        return sum(all.stream().map(Impact::statuses));
    }

    static Map<String, Long> sum(Stream<Map<String, Long>> counts) {
        return counts.flatMap(each -> each.entrySet().stream())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Long::sum, TreeMap::new));
    }

    public FigureValue expired() {
        return FigureValue.counted(of(one -> one.leases().expired()).getSum(),
                of(one -> one.leases().checked()).getSum());
    }

    public FigureValue backlog() {
        return longest(Impact::backlog);
    }

    public FigureValue retryBudget() {
        return longest(Impact::retryBudget);
    }

    public FigureValue watchSilence() {
        return ifAny(Impact::watchSilence);
    }

    public FigureValue minimumTtl() {
        return ifAny(one -> one.leases().minimumTtl());
    }

    private FigureValue ifAny(Function<Impact, Period> period) {
        return all.stream().map(period).anyMatch(one -> one.nanos() > 0) ? longest(period) : FigureValue.NONE;
    }

    private FigureValue longest(Function<Impact, Period> period) {
        return FigureValue.of(all.stream().map(period).map(Impacts::sample).reduce(Sample.EMPTY, Sample::plus),
                trials());
    }
}
