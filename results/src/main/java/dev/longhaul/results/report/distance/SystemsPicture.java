package dev.longhaul.results.report.distance;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.chart.Picture;
import dev.longhaul.results.chart.RoundTripChart;
import dev.longhaul.results.chart.RoundTripChart.Limit;
import dev.longhaul.results.chart.RoundTripChart.Line;
import dev.longhaul.results.chart.RoundTripChart.Panel;
import dev.longhaul.results.chart.RoundTripChart.Point;
import dev.longhaul.results.chart.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/** All systems of a page in one picture, small enough for a page about something else. */
@API(status = API.Status.INTERNAL)
public final class SystemsPicture {
    /** Its file, and its place on the page. */
    public static final String ID = "systems";
    private static final double MILLISECOND = 1e6;
    private static final double SECOND = 1e9;

    private SystemsPicture() {
    }

    /**
     * Draws it.
     *
     * @param rows of each system by its name, simulated and measured, by round trip
     * @param limits of their makers
     */
    public static Picture of(Map<String, List<RoundTripRow>> rows, List<MakersLimit> limits) {
        List<Line> elections = lines(rows, RoundTripPicture::elections);
        boolean calm = rows.values().stream().flatMap(List::stream).filter(row -> !row.measured())
                .allMatch(RoundTripRow::calm);
        List<Panel> panels = new ArrayList<>(List.of(
                new Panel("no writes after the leader was killed, s", true,
                        lines(rows, row -> RoundTripPicture.median(row, row.unserved(), SECOND))),
                new Panel("a write from another region, ms", false,
                        writes(lines(rows, row -> RoundTripPicture.median(row, row.far(), MILLISECOND))))));
        if (!calm) {
            panels.add(0, new Panel("elections an hour without a fault", true, elections));
        }
        String title = title(rows, calm);
        String alternative = "Over the round trip between regions, a colour for each system: how long clients wait for their next "
                + "write after the leader was killed, and what a write from another region takes. Lines and dots are "
                + "simulated, squares were measured on real nodes; bars are 95 % intervals. Dashed lines are limits that "
                + "makers name.";
        return new Picture(ID, title, alternative, RoundTripChart.draw(ID, title, alternative,
                RoundTripPicture.ACROSS, panels, limits.stream().map(limit -> new Limit(limit.roundTrip(),
                        limit.label() + ": " + RoundTripWords.milliseconds(limit.roundTrip()))).distinct().toList()),
                true, table(rows));
    }

    /** Simulated writes wait for the links alone, whatever the system: so one line stands for all. */
    private static List<Line> writes(List<Line> lines) {
        List<Line> writes = new ArrayList<>(lines.stream().filter(Line::measured).toList());
        lines.stream().filter(line -> !line.measured() && !line.points().isEmpty()).findFirst()
                .ifPresent(line -> writes.add(0, new Line("links alone", lines.size() / 2, false, line.points())));
        return writes;
    }

    /** What is simulated is joined and has the name, what was measured has the same colour. */
    private static List<Line> lines(Map<String, List<RoundTripRow>> rows,
            Function<RoundTripRow, Optional<Point>> point) {
        List<Line> lines = new ArrayList<>();
        rows.forEach((name, all) -> lines.addAll(RoundTripPicture.both(all, name, lines.size() / 2, point)));
        return lines;
    }

    private static String title(Map<String, List<RoundTripRow>> rows, boolean calm) {
        String waits = rows.entrySet().stream().flatMap(system -> system.getValue().stream()
                .filter(row -> !row.measured() && row.outage().isPresent()).reduce((near, far) -> far)
                .map(far -> RoundTripWords.value(far.outage().orElseThrow()) + " with " + system.getKey() + " at "
                        + RoundTripWords.milliseconds(far.roundTrip()))
                .stream()).collect(Collectors.joining(", "));
        return (calm ? "No distance costs a working leader its place. " : "") + "When it is killed, clients wait "
                + waits;
    }

    private static Table table(Map<String, List<RoundTripRow>> rows) {
        Table table = new Table("system", "round trip, ms", "from", "no writes after a kill",
                "write from another region");
        rows.forEach((name, all) -> all.forEach(row -> table.row(name,
                Table.Cell.of(Numbers.significant(row.roundTrip()), row.roundTrip()),
                row.measured() ? "real nodes" : "simulated", RoundTripPicture.time(row.unserved()),
                RoundTripPicture.time(row.far()))));
        return table;
    }
}
