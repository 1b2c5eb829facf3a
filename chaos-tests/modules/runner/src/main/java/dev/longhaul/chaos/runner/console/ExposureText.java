package dev.longhaul.chaos.runner.console;

import dev.longhaul.regions.Exposure;
import dev.longhaul.regions.Exposure.Bin;
import dev.longhaul.regions.Exposure.FailureRate;
import dev.longhaul.regions.Exposure.Series;
import dev.longhaul.results.figure.statistics.Numbers;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Describes each input of a topology's exposure in one sentence, with its basis. */
final class ExposureText {
    private static final long DAY = Duration.ofDays(1).toNanos();
    private static final long YEAR = 1461 * DAY / 4;
    private static final Map<Long, String> PERIODS = Map.of(DAY / 24, "hour", DAY, "day", YEAR / 12, "month", YEAR,
            "year");

    private ExposureText() {
    }

    /** Series that differ only in their site share a sentence. */
    static List<String> of(Exposure exposure) {
        Map<Series, List<Series>> alike = exposure.disturbances().stream().collect(Collectors.groupingBy(
                one -> new Series(one.kind(), one.sites().size() == 1 ? List.of() : one.sites(), one.bins(),
                        one.period(), one.measured(), one.source()),
                LinkedHashMap::new, Collectors.toList()));
        List<String> lines = new ArrayList<>();
        alike.forEach((series, all) -> {
            List<List<String>> places = all.stream().map(Series::sites).toList();
            boolean repeated = places.stream().distinct().count() < places.size();
            (repeated ? all.stream().map(List::of).toList() : List.of(all)).forEach(some -> lines.add(
                    kind(series) + place(some) + ": " + amount(series) + basis(series.measured(), series.source())));
        });
        exposure.failures().forEach(rate -> lines.add(kind(rate) + ": " + digits(rate.perYear()) + " per year"
                + basis(rate.measured(), rate.source())));
        exposure.observed().forEach(count -> lines.add("Elections: " + count.elections() + " in "
                + Numbers.duration(count.period()) + ", with " + count.timeouts() + " timeouts"
                + basis(true, count.source())));
        return lines;
    }

    private static String kind(Series series) {
        return switch (series.kind()) {
            case SILENCE, LINK_SILENCE -> "Silences";
            case PAUSE -> "Pauses";
            case DISK_STALL -> "Disk stalls";
        };
    }

    private static String kind(FailureRate rate) {
        return switch (rate.kind()) {
            case LEADER_KILL -> "Leader kills";
            case LEADER_PARTITION -> "Partitions of the leader";
            case REGION_LOSS -> "Losses of the leader's region";
        };
    }

    private static String place(List<Series> alike) {
        List<String> sites = alike.stream().flatMap(one -> one.sites().stream()).toList();
        if (alike.get(0).kind() == Exposure.Kind.LINK_SILENCE) {
            return " between " + String.join(" and ", sites);
        }
        return (alike.size() > 1 ? " at each of " : " at ") + String.join(", ", sites)
                + (alike.get(0).sites().size() > 1 ? " at once" : "");
    }

    private static String amount(Series series) {
        String period = !series.measured() && PERIODS.containsKey(series.period())
                ? " per " + PERIODS.get(series.period())
                : " in " + Numbers.duration(series.period());
        if (series.bins().isEmpty()) {
            return "0" + period;
        }
        long shortest = series.bins().stream().mapToLong(Bin::shortest).min().orElseThrow();
        long longest = series.bins().stream().mapToLong(Bin::longest).max().orElseThrow();
        return digits(series.bins().stream().mapToDouble(Bin::count).sum()) + period + ", of "
                + Numbers.duration(shortest) + (longest == Long.MAX_VALUE
                        ? " or longer"
                        : longest == shortest ? "" : " to " + Numbers.duration(longest));
    }

    private static String basis(boolean measured, String source) {
        String label = measured ? "measured" : "assumed";
        return " (" + (source.startsWith(label) ? source : label + ": " + source) + ")";
    }

    private static String digits(double number) {
        return number >= 100
                ? Numbers.count(Math.round(number))
                : BigDecimal.valueOf(number).round(new MathContext(3)).stripTrailingZeros().toPlainString();
    }
}
