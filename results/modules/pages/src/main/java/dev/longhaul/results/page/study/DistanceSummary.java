package dev.longhaul.results.page.study;

import dev.longhaul.results.figure.RttFigures;
import dev.longhaul.results.figure.run.LinkTrouble.What;
import dev.longhaul.results.figure.run.Pauses;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.verdict.Status;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The first screen of the distance page: when each system loses its leader, and what the RTT costs. */
final class DistanceSummary {
    private static final int COLUMNS = 4;
    /** With more systems, the figures drop their notes to fit the first screen. */
    private static final int DETAILED_ROWS = 3;

    private final List<TestedSystem> systems;
    private final boolean real;

    DistanceSummary(List<TestedSystem> systems) {
        this.systems = systems;
        real = systems.stream().anyMatch(system -> !system.series().real().isEmpty());
    }

    /** Returns the finding for the system that fails at the shortest RTT, or says that none fails. */
    String title() {
        if (systems.isEmpty()) {
            return "No results yet";
        }
        Optional<TestedSystem> weakest = systems.stream().filter(system -> system.firstProblem().isPresent())
                .min(Comparator.comparingDouble(system -> system.firstProblem().orElseThrow().rtt()));
        List<List<Double>> simulated = systems.stream()
                .map(system -> system.series().simulated().stream().map(RttFigures::rtt).toList()).distinct().toList();
        if (weakest.isPresent() || systems.size() == 1 || simulated.size() > 1 || simulated.get(0).isEmpty()) {
            return weakest.orElse(systems.get(0)).headline();
        }
        List<Double> rtts = simulated.get(0);
        return "No system’s timers cause an election at up to " + RttCharts.milliseconds(rtts.get(rtts.size() - 1))
                + " RTT (simulated)";
    }

    void addTo(Section top) {
        if (systems.isEmpty()) {
            return;
        }
        String source = real ? " (real nodes)" : " (simulated)";
        top.heading("What triggers an election (simulated)").grid(stability()).note(Words.SIMULATED_RATES);
        top.heading("Write downtime after a leader failure" + source).grid(byRtt(RttFigures::downtime));
        top.heading("Write latency from outside the leader’s region" + source).grid(byRtt(RttFigures::remoteWrites));
        top.note("Times are medians of n measurements. The simulation uses each product’s election timers but omits "
                + "the product’s processing time." + (real ? "" : " This page has no trials on real nodes."));
    }

    private Grid stability() {
        Grid grid = new Grid(Stream.of("System", "RTT alone", "Packet loss", "Latency spikes",
                Numbers.duration(Pauses.USUAL) + " leader pause").map(Value::of).toList());
        for (TestedSystem system : systems) {
            String timeouts = system.setting().timeouts().text();
            grid.row(List.of(
                    Value.of(system.name()).link(system.id())
                            .note(system.name().endsWith(timeouts) ? "" : detail(timeouts)),
                    steadyState(system), degraded(system, What.LOSS, "%"), degraded(system, What.SLOW, "% of the time"),
                    pause(system)));
        }
        return grid;
    }

    private Value steadyState(TestedSystem system) {
        return system.unstable().map(point -> point.hasLeader()
                ? Value.of("At " + RttCharts.milliseconds(point.rtt()))
                        .note(Numbers.significant(point.electionsPerMonth().value()) + " elections per month")
                : Value.of("At " + RttCharts.milliseconds(point.rtt())).status(Status.FAIL)
                        .note("no leader " + Numbers.percent(point.leaderless()) + " of the time"))
                .or(() -> system.series().weakestEvidence().map(point -> Value.of("No election")
                        .note(detail("in " + Numbers.duration(point.elections().nanos()) + " at each RTT"))))
                .orElseGet(() -> Value.missing("Not simulated"));
    }

    private Value degraded(TestedSystem system, What kind, String unit) {
        return system.series().threshold(kind).map(one -> one.minutes().hits() == 0
                ? Value.of("No election").note(detail("up to " + one.level().percent() + unit))
                : Value.of("At " + one.level().percent() + unit).link(RttCharts.id(system, kind))
                        .note(detail("in " + RttCharts.outOf(one.minutes()) + " minutes")))
                .orElseGet(() -> Value.missing("Not simulated"));
    }

    private Value pause(TestedSystem system) {
        return system.series().first(point -> point.paused().hits() > 0)
                .map(point -> Value.of("At " + TestedSystem.rtt(point))
                        .note(detail("in " + RttCharts.outOf(point.paused()) + " pauses")))
                .or(() -> system.series().first(point -> point.paused().n() > 0).map(any -> Value.of("No election")))
                .orElseGet(() -> Value.missing("Not simulated"));
    }

    private Grid byRtt(Function<RttFigures, Sample> figure) {
        List<Double> all = systems.stream().flatMap(system -> system.series().points().stream())
                .filter(point -> point.real() == real).map(RttFigures::rtt).distinct().sorted().toList();
        List<Double> rtts = all.size() <= COLUMNS
                ? all
                : IntStream.range(0, COLUMNS).mapToObj(i -> all.get(i * (all.size() - 1) / (COLUMNS - 1))).toList();
        Grid grid = new Grid(
                Stream.concat(Stream.of("System"), rtts.stream().map(rtt -> RttCharts.milliseconds(rtt) + " RTT"))
                        .map(Value::of).toList())
                .compact();
        systems.forEach(system -> grid.row(Stream.concat(Stream.of(Value.of(system.name())),
                rtts.stream()
                        .map(rtt -> system.series().at(rtt, figure).map(point -> median(point, figure.apply(point)))
                                .orElseGet(() -> Value.missing("Not measured"))))
                .toList()));
        return grid;
    }

    private Value median(RttFigures point, Sample sample) {
        return Value.of(Words.middle(sample))
                .note(point.real() == real ? detail("n = " + Numbers.count(sample.n())) : "simulated");
    }

    private String detail(String note) {
        return systems.size() <= DETAILED_ROWS ? note : "";
    }
}
