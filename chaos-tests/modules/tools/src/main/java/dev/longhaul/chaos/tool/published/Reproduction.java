package dev.longhaul.chaos.tool.published;

import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.tool.published.PublishedRow.Figure;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/**
 * A published distribution of election times beside the simulated one of the same set-up.
 *
 * <p>Median and mean must lie within 2 % of each other where the source is a simulation, within 10 % where it was a real network. The
 * published p99 must lie between the simulated quantiles at the 95 % binomial ranks of the source's n, each widened by 2 %. The rest is shown.
 * Where the source's words leave a parameter open, the row is run and judged at each of its readings; no reading stands in for another.
 */
public record Reproduction(PublishedRow row, Source source, Reading reading, Elections elections,
        List<Judgement> judgements) {
    private static final double OF_A_SIMULATION = 0.02;
    private static final double OF_A_NETWORK = 0.10;
    private static final double WIDENED = 0.02;
    /** Two-sided 95 % of a normal distribution. */
    private static final double SIGMAS = 1.96;
    private static final double MEDIAN = 0.5;
    private static final double P99 = 0.99;
    private static final String NO_BOUND = "Longhaul checks only the median, mean and p99";
    private static final String NO_N = "the published sample size is unknown";

    public Reproduction {
        judgements = List.copyOf(judgements);
    }

    /**
     * Runs the elections of each reading of a row's set-up and holds them against it.
     *
     * @param streams every row draws from streams of its name
     * @throws InterruptedException if this thread is interrupted
     */
    public static List<Reproduction> of(PublishedRow row, Source source, Streams streams, int trials, int threads)
            throws InterruptedException {
        List<Reproduction> all = new ArrayList<>();
        for (Reading reading : source.readings()) {
            Elections elections = ElectionTrials.run(reading.setUp(), streams.named(name(row, reading)), trials,
                    threads);
            List<Judgement> judgements = row.figures().stream().map(f -> judge(f, source, elections.times())).toList();
            all.add(new Reproduction(row, source, reading, elections, judgements));
        }
        return all;
    }

    private static Judgement judge(Figure figure, Source source, Sample times) {
        Statistic statistic = figure.statistic();
        String name = statistic.name();
        double simulated = statistic.of(times);
        if (statistic.isMean() || statistic.q() == MEDIAN) {
            return Judgement.near(name, figure.value(), simulated,
                    source.simulation() ? OF_A_SIMULATION : OF_A_NETWORK);
        }
        if (statistic.q() != P99) {
            return Judgement.shown(name, figure.value(), simulated, NO_BOUND);
        }
        OptionalInt n = source.n();
        return n.isPresent()
                ? Judgement.between(name, figure.value(), simulated, tail(n.getAsInt(), times))
                : Judgement.shown(name, figure.value(), simulated, NO_N);
    }

    /** Where the 99th percentile of n elections lies with 95 %: of 1,000 between the quantiles 0.984 and 0.996. */
    private static Interval tail(int n, Sample times) {
        double low = Statistic.quantile(times, rank(n, -SIGMAS));
        double high = Statistic.quantile(times, rank(n, SIGMAS));
        return new Interval(low * (1 - WIDENED), high * (1 + WIDENED));
    }

    /** To three digits, 0 to 1. */
    static double rank(int n, double sigmas) {
        double rank = Math.round(1000 * (P99 + sigmas * Math.sqrt(P99 * (1 - P99) / n))) / 1000.0;
        return Math.max(0, Math.min(1, rank));
    }

    private static String name(PublishedRow row, Reading reading) {
        return row.name() + (reading.name().isEmpty() ? "" : ", " + reading.name());
    }

    /** Figure, case and, where there are several, reading. */
    public String name() {
        return name(row, reading);
    }

    /** Whether all that is judged is within its bounds. */
    public boolean within() {
        return judgements.stream().allMatch(Judgement::within);
    }

    /** Whether anything is. */
    public boolean judged() {
        return judgements.stream().anyMatch(Judgement::judged);
    }

    /** A figure by its name, if the row's table has it. */
    Optional<Judgement> judgement(String figure) {
        return judgements.stream().filter(j -> j.figure().equals(figure)).findFirst();
    }

    /** {@code yes}, {@code NO} with what is outside, or {@code not judged} with the reasons. */
    public String verdict() {
        if (!judged()) {
            List<Judgement> published = judgements.stream().filter(Judgement::wasPublished).toList();
            return "not checked, because " + (published.isEmpty()
                    ? "nothing was published"
                    : published.stream().map(j -> j.figure() + ": " + j.unjudged())
                            .collect(Collectors.joining("; ")));
        }
        return within()
                ? "yes"
                : judgements.stream().filter(j -> !j.within()).map(Judgement::figure)
                        .collect(Collectors.joining(", ", "NO: ", ""));
    }

    /** In a line: all that was published, simulated and published, and the verdict. */
    public String told() {
        StringBuilder text = new StringBuilder(String.format(Locale.ROOT, "%-22s", name()));
        judgements.stream().filter(Judgement::wasPublished)
                .forEach(j -> text.append(String.format(Locale.ROOT, "  %s %s (published %s)%s", j.figure(),
                        PublishedPicture.duration(j.simulated()), PublishedPicture.number(j.published()),
                        !j.judged() ? " not checked" : j.within() ? "" : " OUT OF TOLERANCE" + j.unit())));
        return text.toString();
    }
}
