package dev.longhaul.results.page.study;

import dev.longhaul.results.figure.RttFigures;
import dev.longhaul.results.figure.RttSeries;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Setting;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.VendorLimit;
import dev.longhaul.results.record.Cell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One system with one timeout setting, and its findings in words.
 *
 * @param name includes the setting only if the page has several settings of the system
 */
record TestedSystem(Setting setting, String name, int color, RttSeries series) {
    /** Returns the key of the system's description in the stored settings. */
    String key() {
        return setting.system() + " " + setting.timeouts().label();
    }

    String id() {
        return Facts.slug(key());
    }

    Optional<VendorLimit> limit() {
        return VendorLimit.of(setting);
    }

    Optional<RttFigures> unstable() {
        return series.first(point -> !point.stable());
    }

    /** Returns the shortest RTT with an election without a fault, or with writes that did not resume. */
    Optional<RttFigures> firstProblem() {
        return series.points().stream().filter(TestedSystem::hasProblem).findFirst();
    }

    private static boolean hasProblem(RttFigures point) {
        return !point.resumes() || (point.real() ? point.elections().events() > 0 : !point.stable());
    }

    /** Returns the main finding, as a title. What real nodes did comes before any simulation. */
    String headline() {
        Optional<RttFigures> real = series.real().stream().filter(TestedSystem::hasProblem).findFirst();
        if (real.isPresent()) {
            return name + " " + realProblem(real.get()) + " at " + rtt(real.get());
        }
        List<RttFigures> simulated = series.simulated();
        if (simulated.isEmpty()) {
            return name + " on real nodes";
        }
        List<String> failures = new ArrayList<>();
        unstable().filter(RttFigures::hasLeader)
                .ifPresent(point -> failures.add("has spurious elections at " + rtt(point)));
        series.first(point -> point.hasLeader() && !point.resumes())
                .ifPresent(point -> failures.add("does not resume writes at " + rtt(point)));
        series.first(point -> !point.hasLeader())
                .ifPresent(point -> failures.add("cannot keep a leader at " + rtt(point)));
        if (!failures.isEmpty()) {
            return name + " " + Words.list(failures) + " (simulated)";
        }
        String finding = Cell.isYardstick(setting.system())
                ? name + " keeps its leader"
                : "The timers of " + name + " cause no election";
        return finding + " at up to " + rtt(simulated.getLast()) + " (simulated)";
    }

    private static String realProblem(RttFigures point) {
        return point.resumes()
                ? "had " + Words.count(point.elections().events(), "election", "elections") + " without a fault in "
                        + Numbers.duration(point.elections().nanos())
                : "did not resume writes";
    }

    /** Returns at most three sentences of evidence for the headline. */
    String evidence() {
        Optional<String> stable = series.weakestEvidence().map(point -> "No election occurred at "
                + (unstable().isEmpty()
                        ? "any simulated RTT"
                        : Words.list(series.simulated().stream().filter(RttFigures::stable)
                                .map(one -> Numbers.significant(one.rtt())).toList()) + " ms RTT")
                + " (" + Numbers.duration(point.elections().nanos()) + " of steady state simulated at each RTT; 95% "
                + "CI: 0 to " + Numbers.significant(point.electionsPerMonth().high()) + " per month).");
        Optional<String> slow = series.slowdown().map(point -> "At " + rtt(point) + ", write downtime is at least "
                + RttSeries.SLOWDOWN + " times as long as at " + rtt(series.simulated().get(0)) + ".");
        Optional<String> unstable = unstable().map(point -> "At " + rtt(point) + ", the cluster has "
                + (point.hasLeader()
                        ? Numbers.significant(point.electionsPerMonth().value())
                                + " elections per month in steady state."
                        : "no leader " + Numbers.percent(point.leaderless()) + " of the time."));
        return Stream.of(stable, slow, unstable).flatMap(Optional::stream).collect(Collectors.joining(" "));
    }

    static String rtt(RttFigures point) {
        return RttCharts.milliseconds(point.rtt()) + " RTT";
    }
}
