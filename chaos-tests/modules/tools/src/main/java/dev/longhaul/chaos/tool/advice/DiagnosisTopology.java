package dev.longhaul.chaos.tool.advice;

import static dev.longhaul.chaos.tool.advice.Diagnosis.MILLI;
import static dev.longhaul.chaos.tool.advice.Diagnosis.SECOND;

import dev.longhaul.chaos.product.tuning.Terms;
import dev.longhaul.chaos.tool.advice.Statement.Part;
import dev.longhaul.chaos.tool.advice.Statement.Weight;
import dev.longhaul.chaos.tool.diagnosis.Bounds;
import dev.longhaul.chaos.tool.diagnosis.Cause;
import dev.longhaul.chaos.tool.diagnosis.Coverage;
import dev.longhaul.chaos.tool.diagnosis.Period;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Writes the lines to paste into a topology, and says why their counts differ from that of the periods. */
final class DiagnosisTopology {
    private final Diagnosis diagnosis;
    private final Coverage coverage;
    private final List<Period> observed;
    private final String time;

    DiagnosisTopology(Diagnosis diagnosis, List<Period> observed) {
        this.diagnosis = diagnosis;
        this.observed = observed;
        coverage = diagnosis.coverage;
        time = rounded(coverage.to() - coverage.from());
    }

    Statement statement() {
        List<String> lines = new ArrayList<>(List.of("observed: {elections: " + observed.size() + ", in: " + time
                + ", timeouts: " + Terms.text(diagnosis.current) + ", source: logs}"));
        List<String> disturbances = Stream.of(disturbance("disk_stall", Cause.DISK), disturbance("pause", Cause.PAUSE),
                disturbance("silence", Cause.NETWORK, Cause.SILENCE, Cause.DCS, Cause.ISOLATED))
                .flatMap(List::stream).toList();
        if (!disturbances.isEmpty()) {
            lines.add("disturbances:");
            lines.addAll(disturbances);
        }
        return Statement.of(Part.NEXT, "For a forecast, add this to your topology." + omissions(), lines)
                .weighing(Weight.HIGH);
    }

    private String omissions() {
        long covered = diagnosis.periods.stream().filter(coverage::includes).count();
        long open = observed.stream().filter(one -> one.cause().isDisturbance() && !one.finding().gap().isBounded())
                .count();
        List<String> omitted = new ArrayList<>();
        Set<Period> counted = Set.copyOf(observed);
        long needed = diagnosis.periods.stream().filter(coverage::includes)
                .filter(period -> period.elections().stream().noneMatch(counted::contains)).count();
        if (needed > 0) {
            omitted.add(Words.count(needed, "period", "periods") + " without a spurious election");
        }
        if (open > 0) {
            omitted.add("the length of " + Words.count(open, "gap", "gaps") + " with no known end");
        }
        String window = coverage.limit() == Coverage.Limit.NONE
                ? ""
                : " It covers the " + Numbers.duration(coverage.to() - coverage.from()) + " from "
                        + DiagnosisText.time(coverage.from()) + " in which no election can be missing, with "
                        + Words.count(covered, "period", "periods") + ".";
        return window + (omitted.isEmpty() ? "" : " It omits " + Words.list(omitted) + ".");
    }

    /** A gap without an upper bound has no length to give. */
    private List<String> disturbance(String kind, Cause... causes) {
        List<Bounds> gaps = observed.stream().filter(one -> List.of(causes).contains(one.cause()))
                .map(one -> one.finding().gap()).filter(Bounds::isBounded).toList();
        long least = diagnosis.harmless(diagnosis.current, causes[0]);
        return gaps.stream().reduce(Bounds::or).stream()
                .map(range -> "  - {kind: %s, length: %dms-%dms, count: %d, in: %s, resolution: %dms, source: logs}"
                        .formatted(kind, Math.max(least, range.shortest()) / MILLI,
                                Math.max(least, range.longest()) / MILLI, gaps.size(), time, least / MILLI))
                .toList();
    }

    /** In the largest unit that keeps two digits. */
    private static String rounded(long nanos) {
        long seconds = Math.max(1, (nanos + SECOND / 2) / SECOND);
        return Stream.of(Map.entry(86_400L, "d"), Map.entry(3600L, "h"), Map.entry(60L, "min"))
                .filter(unit -> seconds >= 10 * unit.getKey()).findFirst()
                .map(unit -> Math.round((double) seconds / unit.getKey()) + unit.getValue()).orElse(seconds + "s");
    }
}
