package dev.longhaul.results.report.sweep;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.measure.Disturbance;
import dev.longhaul.results.measure.LeaderlessShare;
import dev.longhaul.results.measure.Proportion;
import dev.longhaul.results.measure.Quantile;
import dev.longhaul.results.measure.Recovery;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.measure.WriteLatency;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * What a sweep shows of each cell: a heat map, and columns of the tables.
 *
 * @param id of files and CSV columns; the unit stands at its end
 * @param name in words
 * @param family the same without its fault; the name where it is about none
 * @param fault that it is about, in words; empty where it is about none
 * @param unit how a number of it is written for people
 * @param scale what a number is multiplied by for the CSV
 * @param of the figure of a cell
 */
@API(status = API.Status.INTERNAL)
public record Swept(String id, String name, String family, String fault, DoubleFunction<String> unit, double scale,
        Function<SweptCell, SweptFigure> of) {
    /** Minutes of 365.25 days. */
    private static final double YEAR = 365.25 * 24 * 60;
    private static final double DAY = 24;
    private static final double MILLISECONDS = 1e-6;

    /**
     * All of them, those of kills before those of cut-offs.
     *
     * @param disturbances names of the faults that need not take the leader away
     */
    public static List<Swept> all(List<String> disturbances) {
        List<Swept> all = new ArrayList<>();
        Stream.of(TrialKind.values()).filter(TrialKind::takesTheLeader).forEach(kind -> losses(all, kind));
        disturbances.forEach(fault -> disturbances(all, fault));
        all.add(own("elections_per_day", "elections a day without a fault", Numbers::significant, 1,
                cell -> watched(cell) ? SweptFigure.of(cell.result().quiet().elections(), DAY) : SweptFigure.NONE));
        all.add(own("leaderless_min_per_year", "minutes a year without a leader and without a fault",
                Numbers::significant, 1, cell -> cell.leaderless().filter(share -> watched(cell))
                        .map(Swept::leaderless).orElse(SweptFigure.NONE)));
        all.add(own("write_p50_ms", "write latency, worst client region, median", Numbers::duration, MILLISECONDS,
                Swept::writes));
        all.add(own("lost_regions_unserved",
                "losses of a region’s leader after which no write was acknowledged, worst region",
                Numbers::percent, 1, Swept::unserved));
        return all;
    }

    private static Swept own(String id, String name, DoubleFunction<String> unit, double scale,
            Function<SweptCell, SweptFigure> of) {
        return new Swept(id, name, name, "", unit, scale, of);
    }

    private static void losses(List<Swept> all, TrialKind kind) {
        String fault = lost(kind);
        String id = kind.name().toLowerCase(Locale.ROOT);
        all.add(time(id + "_p50_ms", "median", fault, kind, Sample::median));
        all.add(time(id + "_p99_ms", "p99", fault, kind, Sample::p99));
        String family = "terms that elected nobody";
        all.add(new Swept(id + "_failed_rounds", family + ", " + fault, family, fault, Numbers::percent, 1,
                cell -> cell.result().recovery(kind).map(Recovery::failedRounds).map(SweptFigure::of)
                        .orElse(SweptFigure.NONE)));
    }

    private static String lost(TrialKind kind) {
        return switch (kind) {
            case KILL -> "leader killed";
            case CUT_OFF -> "leader cut off";
            default -> Words.kind(kind);
        };
    }

    private static Swept time(String id, String which, String fault, TrialKind kind,
            Function<Sample, Optional<Quantile>> quantile) {
        String family = "time to the next leader, ";
        return new Swept(id, family + fault + ", " + which, family + which, fault, Numbers::duration, MILLISECONDS,
                cell -> cell.result().recovery(kind).map(Recovery::timeToLeader).flatMap(quantile)
                        .map(SweptFigure::of).orElse(SweptFigure.NONE));
    }

    private static void disturbances(List<Swept> all, String fault) {
        String id = Facts.slug(fault).replace('-', '_');
        String family = "faults that bring an election on";
        all.add(new Swept(id + "_elected", family + ", " + fault, family, fault, Numbers::percent, 1,
                cell -> cell.disturbance(fault).map(Disturbance::elected).map(SweptFigure::of)
                        .orElse(SweptFigure.NONE)));
        all.add(without(id + "_leaderless_p50_ms", fault, "median", Sample::median));
        all.add(without(id + "_leaderless_p99_ms", fault, "p99", Sample::p99));
    }

    private static Swept without(String id, String fault, String which,
            Function<Sample, Optional<Quantile>> quantile) {
        String family = "time without a leader from a fault, ";
        return new Swept(id, family + fault + ", " + which, family + which, fault, Numbers::duration, MILLISECONDS,
                cell -> cell.disturbance(fault).map(Disturbance::leaderless).flatMap(quantile).map(SweptFigure::of)
                        .orElse(SweptFigure.NONE));
    }

    /** Whether the cell was watched for its own sake: the moments between faults alone say little. */
    private static boolean watched(SweptCell cell) {
        return cell.result().trials().containsKey(TrialKind.QUIET) && cell.result().quiet().nanos() > 0;
    }

    private static SweptFigure leaderless(LeaderlessShare share) {
        return new SweptFigure(YEAR * share.share(), false, YEAR * SweptFigure.known(share.interval().low()),
                YEAR * SweptFigure.known(share.interval().high()), share.outages());
    }

    private static SweptFigure unserved(SweptCell cell) {
        return cell.result().lostRegions().stream().map(lost -> Proportion.of(lost.unserved(), lost.losses()))
                .max(Comparator.comparingDouble(Proportion::share)).map(SweptFigure::of).orElse(SweptFigure.NONE);
    }

    private static SweptFigure writes(SweptCell cell) {
        return cell.result().writes().stream().map(WriteLatency::latency).flatMap(sample -> sample.median().stream())
                .max(Comparator.comparingLong(Quantile::value)).map(SweptFigure::of).orElse(SweptFigure.NONE);
    }
}
