package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.input.WorldRecords;
import dev.longhaul.chaos.input.layout.Layout;
import dev.longhaul.chaos.product.tuning.Terms;
import dev.longhaul.chaos.product.tuning.Tuning;
import dev.longhaul.chaos.tool.advice.SettingFigures.Bound;
import dev.longhaul.chaos.tool.advice.SettingFigures.Figure;
import dev.longhaul.chaos.tool.advice.SettingFigures.Kind;
import dev.longhaul.chaos.tool.advice.Statement.Part;
import dev.longhaul.chaos.tool.advice.Statement.Weight;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.tolerance.Effects;
import dev.longhaul.results.figure.tolerance.Forecast;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.ExposureRecord;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares the settings of a product that has no simulation with the topology's count and disturbances. */
final class Arithmetic {
    /** A longer outage is a failure, which should end in a failover. */
    private static final long LONGEST_TOLERANCE = 120_000_000_000L;
    /** A recommended tolerance exceeds the disturbances by this factor, because retries and TCP's backoff add time. */
    private static final double MARGIN = 1.2;
    /** By this factor, the tolerance grows after too many elections of an unknown length. */
    private static final double STEP = 1.5;
    private static final double MONTHLY_LIMIT = FamilyAdvice.MOST_PER_DAY * Forecast.MONTH / Forecast.DAY;

    private final CurrentSettings settings;
    private final Tuning tuning;
    private final LeaderRules rules;
    private final Layout layout;
    private final WorldRecord topology;
    private final Optional<ObservedElections> observed;
    private final Optional<Dcs> dcs;
    private final List<Statement> details = new ArrayList<>();

    Arithmetic(CurrentSettings settings, World world, Optional<Dcs> dcs) {
        this.settings = settings;
        this.dcs = dcs;
        tuning = settings.tuning();
        rules = LeaderRules.of(settings);
        layout = Layout.of(world);
        topology = WorldRecords.of(world);
        observed = topology.observed().stream().findFirst()
                .flatMap(count -> ObservedElections.of(count, List.of(rules.system), true));
    }

    boolean usesCount() {
        return observed.isPresent();
    }

    Recommendation recommendation() {
        Map<String, Long> now = settings.usable();
        Map<String, Long> target = target();
        boolean raised = !target.equals(settings.corrected());
        List<String> changes = raised || settings.breaksRules() ? settings.changes(target) : List.of();
        details.add(Statement.of(Part.REASON, rules.sentence.formatted(Numbers.duration(rules.harmless(now)),
                Numbers.duration(rules.fatal(now))) + dcs.map(one -> one.tolerance(now)).orElse("")));
        addDisturbances(now, target);
        observed.ifPresent(count -> addCount(count, now));
        if (rules.detection(target) != rules.detection(now)) {
            details.add(Statement.of(Part.PRICE, "A silent leader is replaced after up to "
                    + Numbers.duration(rules.detection(target)) + " instead of "
                    + Numbers.duration(rules.detection(now)) + "."));
        }
        dcs.ifPresent(one -> details.addAll(one.caveats(now, target)));
        return new Recommendation(tuning.title(), answer(target, changes.isEmpty(), raised), figures(now),
                Optional.of(figures(target)), changes, Optional.empty(), details);
    }

    private String answer(Map<String, Long> target, boolean stays, boolean raised) {
        boolean assumed = !settings.assumed().isEmpty();
        if (stays) {
            return assumed
                    ? "the assumed setting (" + label(target) + ") needs no change"
                    : "keep your setting (" + label(target) + "), which follows the vendor's rules";
        }
        return "use " + label(target) + (assumed && raised ? ", unless yours is already longer" : "");
    }

    private static String label(Map<String, Long> values) {
        return Terms.text(values).replace("+", ", ");
    }

    /** The shortest setting from the user's upward that outlasts the disturbances and heeds the count. */
    private Map<String, Long> target() {
        Map<String, Long> start = settings.corrected();
        long least = observed.map(this::leastTolerance).orElse(0L);
        List<Map<String, Long>> ladder = new ArrayList<>(List.of(start));
        while (rules.harmless(ladder.get(ladder.size() - 1)) < Math.max(least, LONGEST_TOLERANCE)) {
            Map<String, Long> next = new LinkedHashMap<>(ladder.get(ladder.size() - 1));
            next.compute(rules.setting, (name, value) -> (value + value / 50) / rules.step * rules.step + rules.step);
            ladder.add(tuning.fixed(next));
        }
        // Disturbances that outlast even the longest setting count against none.
        Map<String, Long> longest = ladder.stream().filter(one -> rules.harmless(one) >= LONGEST_TOLERANCE).findFirst()
                .orElseThrow();
        boolean disturbed = outlasting(start, 1) > outlasting(longest, 1) + MONTHLY_LIMIT;
        return ladder.stream().filter(one -> rules.harmless(one) >= least)
                .filter(one -> !disturbed || outlasting(one, MARGIN) <= outlasting(longest, MARGIN) + MONTHLY_LIMIT
                        && outlasting(one, 1) <= outlasting(longest, 1) + MONTHLY_LIMIT)
                .findFirst().orElseThrow();
    }

    private long leastTolerance(ObservedElections count) {
        long counted = rules.harmless(count.settings().usable());
        return count.isTooHigh()
                ? Math.max(counted, Math.min(LONGEST_TOLERANCE,
                        Math.max((long) (STEP * counted), rules.harmless(tuning.defaults()))))
                : counted;
    }

    /** Returns how many disturbances a month may depose a leader that stays at the worst site. */
    private double outlasting(Map<String, Long> values, double margin) {
        return layout.sitesWithVoters().stream().mapToDouble(site -> outlasting(values, margin, site)).max().orElse(0);
    }

    private double outlasting(Map<String, Long> values, double margin, String site) {
        Effects effects = new Effects(topology);
        return topology.disturbances().stream().mapToDouble(series -> {
            DisturbanceKind kind = effects.of(series, site).orElse(DisturbanceKind.FOLLOWER_SILENCE);
            long harmless = kind == DisturbanceKind.PAUSE ? rules.harmlessPause(values) : rules.harmless(values);
            return series.bins().stream().filter(bin -> margin * bin.longest() > harmless)
                    .filter(any -> kind == DisturbanceKind.PAUSE || kind == DisturbanceKind.SILENCE)
                    .mapToDouble(bin -> bin.count() * Forecast.MONTH / series.period()).sum();
        }).sum();
    }

    private boolean hasDisturbances() {
        return topology.disturbances().stream()
                .anyMatch(series -> series.kind() != ExposureRecord.Kind.DISK_STALL);
    }

    private void addDisturbances(Map<String, Long> now, Map<String, Long> target) {
        double rate = outlasting(now, 1);
        if (rate > 0) {
            String site = layout.sitesWithVoters().stream().filter(one -> outlasting(now, 1, one) == rate).findFirst()
                    .orElseThrow();
            double left = outlasting(target, 1);
            details.add(Statement.of(Part.REASON, "With the leader in " + site + ", up to " + FigureText.expected(rate)
                    + " of the listed disturbances a month outlast " + Numbers.duration(rules.harmless(now))
                    + (left == rate
                            ? "."
                            : ". " + (left == 0 ? "None" : "Up to " + FigureText.expected(left))
                                    + " would outlast the recommended setting.")));
            if (left > MONTHLY_LIMIT) {
                details.add(Statement.of(Part.CAVEAT, "No reasonable timeout outlasts these disturbances. Fix them.")
                        .weighing(Weight.HIGH));
            }
        } else if (hasDisturbances()) {
            details.add(Statement.of(Part.REASON, "No listed disturbance cuts the leader off for that long."));
        }
    }

    private void addCount(ObservedElections count, Map<String, Long> now) {
        Map<String, Long> counted = count.settings().usable();
        boolean unexplained = count.isTooHigh() && outlasting(counted, 1) < count.monthly().low();
        details.add(Statement.of(Part.REASON, count.text(counted.equals(now) ? "your setting" : label(counted))
                + (rules.harmless(now) < rules.harmless(counted) ? " " + count.lowerBound() : "")
                + (unexplained ? " " + ObservedElections.UNKNOWN_CAUSE : "")));
        if (unexplained) {
            details.add(Statement.of(Part.NEXT, ObservedElections.FIND_CAUSE));
        }
    }

    private SettingFigures figures(Map<String, Long> values) {
        long harmless = rules.harmless(values);
        return new SettingFigures(label(values), values, harmless, Stream.of(
                Optional.of(Figure.of(Kind.DETECTION_MS, Bound.ESTIMATE, rules.detection(values))),
                Optional.of(new Figure(Kind.SILENCE_TOLERANCE_MS, Bound.ESTIMATE, harmless, harmless,
                        rules.fatal(values))),
                dcs.flatMap(one -> one.responseTime(values))
                        .map(time -> Figure.of(Kind.RESPONSE_TOLERANCE_MS, Bound.ESTIMATE, time)),
                Optional.of(outlasting(values, 1)).filter(any -> hasDisturbances()).map(rate -> Figure
                        .of(Kind.DISTURBANCES_PER_MONTH, rate == 0 ? Bound.ESTIMATE : Bound.AT_MOST, rate)),
                observed.map(count -> count.figure(Long.signum(harmless - rules.harmless(count.settings().usable())))))
                .flatMap(Optional::stream).toList());
    }
}
