package dev.longhaul.results.report.section;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.record.DelayChange;
import dev.longhaul.results.record.TwinRecord;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apiguardian.api.API;

/** What links and disks the twins had, in words. */
@API(status = API.Status.INTERNAL)
public final class TwinLinks {
    private TwinLinks() {
    }

    /** "the links as measured, with the disks as measured", as a part of a sentence on all twins. */
    public static String phrase(Facts facts) {
        return links(facts) + facts.analysis.run().twins().stream().map(TwinRecord::syncs)
                .filter(syncs -> !syncs.isEmpty()).findFirst()
                .map(syncs -> ", with the disks as measured (a vote is written in "
                        + Numbers.duration(syncs.get((syncs.size() - 1) / 2)) + ", the median)")
                .orElse("");
    }

    private static String links(Facts facts) {
        long measured = facts.twins().stream().filter(cell -> !roundTrips(facts, cell).isEmpty()).count();
        if (measured == facts.twins().size()) {
            return "the links as measured";
        }
        return "the links as asked" + (measured == 0
                ? ""
                : " (as measured in " + measured + " of " + Words.count(facts.twins().size(), "cell", "cells") + ")");
    }

    /** "as measured: 0–1 3.4 ms, 0–2 3.6 ms" of one twin. */
    public static String of(Facts facts, CellResult cell) {
        List<String> pairs = new ArrayList<>();
        roundTrips(facts, cell)
                .forEach((pair, roundTrip) -> pairs.add(pair + " " + Numbers.milliseconds(roundTrip) + " ms"));
        return pairs.isEmpty() ? "as asked" : "as measured: " + String.join(", ", pairs);
    }

    private static Map<String, Long> roundTrips(Facts facts, CellResult cell) {
        String cluster = facts.analysis.run().twins().stream().filter(twin -> twin.cell().equals(cell.cell()))
                .map(TwinRecord::cluster).findFirst().orElse("");
        Map<String, Long> roundTrips = new TreeMap<>();
        facts.analysis.run().links().stream()
                .filter(line -> line.cluster().equals(cluster) && line.cause().equals(DelayChange.MEASURED))
                .forEach(line -> roundTrips.merge(Math.min(line.from(), line.to()) + "–"
                        + Math.max(line.from(), line.to()), line.delay(), Long::sum));
        return roundTrips;
    }
}
