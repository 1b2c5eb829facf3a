package dev.longhaul.results.report.distance;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.chart.Picture;
import dev.longhaul.results.chart.RoundTripChart;
import dev.longhaul.results.chart.RoundTripChart.Limit;
import dev.longhaul.results.chart.RoundTripChart.Line;
import dev.longhaul.results.chart.RoundTripChart.Panel;
import dev.longhaul.results.chart.RoundTripChart.Point;
import dev.longhaul.results.chart.Table;
import dev.longhaul.results.measure.Quantile;
import dev.longhaul.results.measure.Rate;
import dev.longhaul.results.measure.Sample;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** Elections, writes and outages of one system over the round trip, and the table of their figures. */
@API(status = API.Status.INTERNAL)
public final class RoundTripPicture {
    private static final double MILLISECOND = 1e6;
    private static final double SECOND = 1e9;
    /** What its axis has. */
    public static final String ACROSS = "round trip between regions, ms";
    private static final String NEAR = "beside the leader";
    private static final String FAR = "from another region";

    /** Of the table of all figures, behind the system. */
    public static final String[] HEAD = {"round trip, ms", "from", "elections an hour", "watched", "nobody led",
            "write " + NEAR, "write " + FAR, "no writes after a kill", "leader lost to a pause of 200 ms"};

    private RoundTripPicture() {
    }

    /** @param rows by round trip, simulated and measured */
    public static Picture of(String id, String title, List<RoundTripRow> rows, Optional<MakersLimit> limit) {
        String alternative = "From top to bottom over the round trip between regions: elections an hour without a fault, "
                + "what a write takes, and how long clients wait for their next write after the leader was killed. "
                + "Lines and dots are simulated, squares were measured on real nodes; bars are 95 % intervals."
                + limit.map(one -> " The dashed line is at " + RoundTripWords.milliseconds(one.roundTrip()) + ": "
                        + one.words()).orElse("");
        List<Panel> panels = List.of(
                new Panel("elections an hour without a fault", true, both(rows, "", 0, RoundTripPicture::elections)),
                new Panel("a write, ms", false, Stream.concat(
                        both(rows, NEAR, 2, row -> median(row, row.near(), MILLISECOND)).stream(),
                        both(rows, FAR, 0, row -> median(row, row.far(), MILLISECOND)).stream()).toList()),
                new Panel("no writes after the leader was killed, s", false,
                        both(rows, "", 1, row -> median(row, row.unserved(), SECOND))));
        return new Picture(id, title, alternative,
                RoundTripChart.draw(id, title, alternative, ACROSS, panels,
                        limit.map(one -> new Limit(one.roundTrip(),
                                one.label() + ": " + RoundTripWords.milliseconds(one.roundTrip()))).stream().toList()),
                true, table(rows));
    }

    /** What was simulated, by its name, and what was measured. */
    public static List<Line> both(List<RoundTripRow> rows, String label, int colour,
            Function<RoundTripRow, Optional<Point>> point) {
        return List.of(
                new Line(label, colour, false, rows.stream().filter(row -> !row.measured())
                        .flatMap(row -> point.apply(row).stream()).toList()),
                new Line("", colour, true, rows.stream().filter(RoundTripRow::measured)
                        .flatMap(row -> point.apply(row).stream()).toList()));
    }

    public static Optional<Point> elections(RoundTripRow row) {
        Rate rate = row.elections();
        if (!row.leads()) {
            // few elections succeed then, and their number would look like calm
            return Optional.of(new Point(row.roundTrip(), Double.POSITIVE_INFINITY, Double.NaN, Double.NaN));
        }
        return rate.nanos() == 0
                ? Optional.empty()
                : Optional.of(new Point(row.roundTrip(), rate.events() == 0 ? Double.NaN : rate.perHour(),
                        rate.interval().low(), rate.interval().high()));
    }

    public static Optional<Point> median(RoundTripRow row, Sample sample, double unit) {
        return sample.median().map(median -> {
            boolean bounded = median.interval().low() > 0 && median.interval().bounded();
            return new Point(row.roundTrip(), median.value() / unit,
                    bounded ? median.interval().low() / unit : Double.NaN,
                    bounded ? median.interval().high() / unit : Double.NaN);
        });
    }

    /** @param rows of one system */
    private static Table table(List<RoundTripRow> rows) {
        Table table = new Table(HEAD);
        rows.forEach(row -> table.row(cells(row).toArray()));
        return table;
    }

    /** Those of {@link #HEAD}. */
    public static List<Object> cells(RoundTripRow row) {
        boolean watched = row.elections().nanos() > 0;
        return List.of(Table.Cell.of(Numbers.significant(row.roundTrip()), row.roundTrip()),
                row.measured() ? "real nodes" : "simulated", RoundTripWords.elections(row.elections()),
                watched ? Numbers.duration(row.elections().nanos()) : "–",
                watched ? Numbers.percent(row.leaderless()) : "–", time(row.near()), time(row.far()),
                time(row.unserved()), row.paused().n() == 0 ? "–" : row.paused().hits() + " of " + row.paused().n());
    }

    public static String time(Sample sample) {
        Optional<Quantile> median = sample.median();
        if (median.isEmpty()) {
            return "–";
        }
        Quantile q = median.get();
        return (q.beyond() || !q.interval().bounded() || q.interval().low() <= 0
                ? RoundTripWords.value(q)
                : Numbers.duration(q.value(), q.interval().low(), q.interval().high())) + ", n = "
                + Numbers.count(sample.n())
                + (sample.censoredCount() == 0 ? "" : ", " + sample.censoredCount() + " had no end while watched");
    }
}
