package dev.longhaul.results.report.distance;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.chart.Picture;
import dev.longhaul.results.chart.RoundTripChart;
import dev.longhaul.results.chart.RoundTripChart.Line;
import dev.longhaul.results.chart.RoundTripChart.Panel;
import dev.longhaul.results.chart.RoundTripChart.Point;
import dev.longhaul.results.chart.Table;
import dev.longhaul.results.measure.Interval;
import dev.longhaul.results.measure.LinkTrouble;
import dev.longhaul.results.measure.LinkTrouble.What;
import dev.longhaul.results.measure.Proportion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** How bad links may be before elections begin: one system, in a picture and in words. */
@API(status = API.Status.INTERNAL)
public final class BadLinksPicture {
    private static final double PERCENT = 100;

    private final List<BadLinks> rows;

    /** @param rows of one system, by round trip; those without bad links are left out */
    public BadLinksPicture(List<BadLinks> rows) {
        this.rows = rows.stream().filter(row -> !row.minutes().isEmpty()).toList();
    }

    /** Where elections begin: the least share of the time, and the round trip of that. */
    private record Begin(double roundTrip, LinkTrouble bad, Proportion minutes) {}

    private Optional<Begin> begin(What what) {
        return rows.stream()
                .flatMap(row -> row.minutes().entrySet().stream()
                        .filter(minutes -> minutes.getKey().what() == what && minutes.getValue().hits() > 0)
                        .map(minutes -> new Begin(row.roundTrip(), minutes.getKey(), minutes.getValue())))
                .min(Comparator.comparingInt((Begin begin) -> begin.bad.percent())
                        .thenComparing(begin -> -begin.minutes.share()));
    }

    /** What to make of it; empty where nothing of the kind was simulated. */
    public Optional<String> words() {
        if (rows.isEmpty()) {
            return Optional.empty();
        }
        Optional<Begin> loss = begin(What.LOSS);
        String lost = loss.map(begin -> "Lost packets cost a working leader its place from " + begin.bad.percent()
                + " % on: " + seen(begin)
                + ". ‘ping’ tells yours; if they come near that, mend the link or take longer "
                + "timeouts.")
                .orElse("Lost packets cost no working leader its place, not even " + most() + " % of them.");
        String slow = begin(What.SLOW)
                .map(begin -> " Slow links do so from " + begin.bad.percent() + " % of the time on: " + seen(begin)
                        + ".")
                .orElse(" Slow links (1.2 to 4 times the usual delay) cost none its place, even for " + most()
                        + " % of the time.");
        return Optional.of(lost + slow);
    }

    private static String seen(Begin begin) {
        return "there was an election in " + begin.minutes.hits() + " of " + begin.minutes.n() + " such minutes at "
                + RoundTripWords.milliseconds(begin.roundTrip);
    }

    private int most() {
        return rows.stream().flatMap(row -> row.minutes().keySet().stream()).mapToInt(LinkTrouble::percent).max()
                .orElse(0);
    }

    /** Empty where no election began: a sentence says that as well. */
    public Optional<Picture> picture(String id) {
        Optional<Begin> loss = begin(What.LOSS);
        Optional<Begin> slow = begin(What.SLOW);
        if (loss.isEmpty() && slow.isEmpty()) {
            return Optional.empty();
        }
        String title = "Simulated: elections begin where the leader’s links " + String.join(", and where they ",
                Stream.of(
                        loss.map(begin -> "lose " + begin.bad.percent() + " % of the packets"),
                        slow.map(begin -> "are slow for " + begin.bad.percent() + " % of the time"))
                        .flatMap(Optional::stream)
                        .toList());
        String alternative = "Minutes in which an election began, over the share of packets that the leader’s links lost, or of the "
                + "time in which they were slow; a line for each round trip. Bars are 95 % intervals.";
        List<Panel> panels = new ArrayList<>();
        loss.ifPresent(begin -> panels
                .add(new Panel("minutes with an election where links lose packets, %", false, lines(What.LOSS))));
        slow.ifPresent(begin -> panels
                .add(new Panel("minutes with an election where links are slow, %", false, lines(What.SLOW))));
        String across = slow.isEmpty() ? "lost packets, %" : "lost packets, or time with slow links, %";
        return Optional.of(new Picture(id, title, alternative, RoundTripChart.draw(id, title, alternative,
                across, panels, List.of()), true, table()));
    }

    private List<Line> lines(What what) {
        return IntStream.range(0, rows.size())
                .mapToObj(i -> new Line(RoundTripWords.milliseconds(rows.get(i).roundTrip()), i, false,
                        rows.get(i).minutes().entrySet().stream().filter(one -> one.getKey().what() == what)
                                .map(BadLinksPicture::point).toList()))
                .toList();
    }

    private static Point point(Map.Entry<LinkTrouble, Proportion> one) {
        Proportion minutes = one.getValue();
        Interval interval = minutes.interval();
        return new Point(one.getKey().percent(), minutes.hits() == 0 ? Double.NaN : PERCENT * minutes.share(),
                PERCENT * interval.low(), PERCENT * interval.high());
    }

    private Table table() {
        Table table = new Table("round trip, ms", "the leader’s links", "%", "minutes with an election");
        rows.forEach(row -> row.minutes().forEach((bad, minutes) -> {
            List<Object> cells = new ArrayList<>(List.of(
                    Table.Cell.of(Numbers.significant(row.roundTrip()), row.roundTrip()),
                    bad.what() == What.LOSS ? "lose packets" : "are slow",
                    Table.Cell.of(Integer.toString(bad.percent()), bad.percent()),
                    minutes.hits() + " of " + minutes.n()));
            table.row(cells.toArray());
        }));
        return table;
    }
}
