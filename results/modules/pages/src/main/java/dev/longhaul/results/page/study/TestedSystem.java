package dev.longhaul.results.page.study;

import dev.longhaul.results.figure.RttFigures;
import dev.longhaul.results.figure.RttSeries;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Setting;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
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

    /** Returns the main finding, as a title. */
    String headline() {
        List<RttFigures> simulated = series.simulated();
        if (simulated.isEmpty()) {
            return name + " on real nodes";
        }
        Optional<RttFigures> leaderless = series.first(point -> !point.hasLeader());
        List<String> failures = Stream.concat(
                unstable().filter(RttFigures::hasLeader).map(point -> "has spurious elections at " + rtt(point))
                        .stream(),
                leaderless.map(point -> "cannot keep a leader at " + rtt(point)).stream()).toList();
        return name + " " + (failures.isEmpty()
                ? "keeps its leader at up to " + rtt(simulated.get(simulated.size() - 1))
                : Words.list(failures)) + " (simulated)";
    }

    /** Returns at most three sentences of evidence for the headline. */
    String evidence() {
        Optional<String> stable = series.weakestEvidence().map(point -> "No election occurred at "
                + (unstable().isEmpty()
                        ? "any RTT tested"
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
