package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.product.tuning.Terms;
import dev.longhaul.chaos.product.tuning.Tuning;
import dev.longhaul.chaos.tool.diagnosis.Bounds;
import dev.longhaul.chaos.tool.diagnosis.Cause;
import dev.longhaul.chaos.tool.diagnosis.Coverage;
import dev.longhaul.chaos.tool.diagnosis.Fact;
import dev.longhaul.chaos.tool.diagnosis.Finding;
import dev.longhaul.chaos.tool.diagnosis.History;
import dev.longhaul.chaos.tool.diagnosis.Period;
import dev.longhaul.chaos.tool.diagnosis.ProductLogs;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.text.BadFile;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The periods without a leader in a user's logs, and what longer timeouts would have done. Times are in ns. */
final class Diagnosis {
    static final long MILLI = 1_000_000;
    static final long SECOND = 1000 * MILLI;
    private static final int MOST_ELECTIONS = 50_000;

    /**
     * A longer setting.
     *
     * @param prevented the elections whose gap it certainly outlasts
     * @param perhaps those whose gap it may outlast, including the certain ones
     * @param price the most that it adds to a real failover
     */
    record Longer(Map<String, Long> values, String label, long prevented, long perhaps, long price) {}

    final ProductLogs logs;
    final Optional<CurrentSettings> given;
    final Tuning tuning;
    /** The settings that the logs show; empty if they show none. */
    final Map<String, Long> logged = new LinkedHashMap<>();
    final Map<String, Long> current;
    final List<Period> periods;
    final History.Leader leaderAtEnd;
    final Coverage coverage;
    final List<Longer> longer;
    private final NavigableSet<Long> times = new TreeSet<>();

    Diagnosis(ProductLogs logs, Optional<CurrentSettings> given) {
        this.logs = logs;
        this.given = given;
        tuning = CurrentSettings.tuning(logs.system());
        given.filter(own -> !own.tuning().title().equals(tuning.title())).ifPresent(own -> {
            throw new BadFile("the logs are of " + logs.title() + ", but the settings are of " + own.tuning().title()
                    + ". Pass the logs and the settings of one product.");
        });
        logs.timeouts().stream().findFirst()
                .ifPresent(timeout -> logged.put(setting(), timeout / (isEtcd() ? MILLI : SECOND)));
        logs.heartbeat().ifPresent(heartbeat -> logged.put("heartbeat-interval", heartbeat / MILLI));
        // The logs know better which settings the cluster had.
        Map<String, Long> values = new LinkedHashMap<>(given.map(CurrentSettings::usable).orElse(tuning.defaults()));
        values.putAll(logged);
        current = values;
        History history = logs.history(timers());
        periods = history.periods();
        periods.forEach(period -> times.add(period.time()));
        leaderAtEnd = history.leaderAtEnd();
        coverage = logs.coverage(history);
        if (periods.size() > MOST_ELECTIONS) {
            throw new BadFile("the logs have over " + Numbers.count(MOST_ELECTIONS) + " elections. Pass those of a"
                    + " shorter period.");
        }
        longer = steps().filter(step -> step > current.get(setting())).mapToObj(this::longer).toList();
    }

    private boolean isEtcd() {
        return "etcd".equals(logs.system());
    }

    private boolean isPatroni() {
        return LeaderRules.PATRONI.system.equals(logs.system());
    }

    private String setting() {
        if (isPatroni()) {
            return LeaderRules.PATRONI.setting;
        }
        return isEtcd() ? "election-timeout" : tuning.defaults().keySet().iterator().next();
    }

    /** Up to the longest that the vendor supports. Patroni has no limit. */
    private LongStream steps() {
        if (logs.usesLock()) {
            return LongStream.empty();
        }
        if (isPatroni()) {
            return LongStream.of(10, 20, 30, 60, 120);
        }
        return isEtcd() ? LongStream.of(2000, 3000, 5000, 10_000, 20_000, 50_000) : LongStream.of(2, 3, 5, 7, 10);
    }

    private ProductLogs.Timers timers() {
        boolean assumed = given.filter(own -> own.assumed().isEmpty()).isEmpty() && logged.isEmpty();
        return isPatroni()
                ? new ProductLogs.Timers(fatal(current, Cause.DCS), current.get("loop_wait") * SECOND, assumed)
                : new ProductLogs.Timers(current.get(setting()) * (isEtcd() ? MILLI : SECOND),
                        current.getOrDefault("heartbeat-interval", 0L) * MILLI, assumed);
    }

    /** A shorter gap causes no election. */
    long harmless(Map<String, Long> values, Cause cause) {
        if (isPatroni()) {
            return cause == Cause.PAUSE
                    ? LeaderRules.PATRONI.harmlessPause(values)
                    : LeaderRules.PATRONI.harmless(values);
        }
        // A leader of hashicorp/raft steps down at its lease.
        return isEtcd()
                ? (values.get(setting()) - values.get("heartbeat-interval")) * MILLI
                : values.get(setting()) * SECOND / 2;
    }

    /** A longer gap always causes one. */
    private long fatal(Map<String, Long> values, Cause cause) {
        if (isPatroni()) {
            return cause == Cause.PAUSE ? LeaderRules.PATRONI.detection(values) : LeaderRules.PATRONI.fatal(values);
        }
        return isEtcd() ? 2 * values.get(setting()) * MILLI : harmless(values, cause);
    }

    private Longer longer(long step) {
        Map<String, Long> wanted = new LinkedHashMap<>(current);
        wanted.put(setting(), step);
        Map<String, Long> values = tuning.fixed(wanted);
        Map<String, Long> changed = new LinkedHashMap<>(values);
        changed.entrySet().removeAll(current.entrySet());
        // A gap that the current setting outlasts does not explain its election.
        long prevented = disturbances().filter(one -> one.gap().longest() >= harmless(current, one.cause())
                && withBackOff(one) < harmless(values, one.cause())).count();
        return new Longer(values, Terms.text(changed), prevented,
                disturbances().filter(one -> one.gap().shortest() < fatal(values, one.cause())).count(),
                (tuning.failoverSeconds(values) - tuning.failoverSeconds(current)) * SECOND);
    }

    /** TCP doubles its wait between retransmissions, so a heartbeat can take twice as long as the partition. */
    private static long withBackOff(Finding finding) {
        return finding.gap().longest() * (finding.cause() == Cause.NETWORK || finding.cause() == Cause.SILENCE ? 2 : 1);
    }

    Stream<Finding> disturbances() {
        return elections().map(Period::finding).filter(finding -> finding.cause().isDisturbance());
    }

    /** A period has several if a winner never served. */
    private Stream<Period> elections() {
        return periods.stream().flatMap(period -> period.elections().stream());
    }

    /** Empty if the period has a cause. */
    List<Fact> facts(Period period) {
        if (period.cause().isKnown()) {
            return List.of();
        }
        return logs.factsNear(period, Objects.requireNonNullElse(times.lower(period.start()), Long.MIN_VALUE),
                timers());
    }

    /** The time in which a node had won, but did not serve yet. */
    long setup() {
        return periods.stream().mapToLong(Period::setup).sum();
    }

    List<Period> periods(Cause cause) {
        return periods.stream().filter(period -> period.cause() == cause).toList();
    }

    /** The causes that occurred, the commonest first. */
    List<Cause> causes() {
        return Stream.of(Cause.values()).filter(cause -> !periods(cause).isEmpty())
                .sorted(Comparator.comparing(cause -> -periods(cause).size())).toList();
    }

    /** The elections for which the logs show no need. */
    long spurious() {
        return elections().filter(period -> period.cause().isSpurious()).count();
    }

    /** The spurious elections of the time in which none can be missing. Empty if there is no rate for a forecast. */
    Optional<List<Period>> observed() {
        List<Period> observed = periods.stream().filter(coverage::includes)
                .flatMap(period -> period.elections().stream())
                .filter(period -> period.is(Period.Outcome.ELECTED) && period.cause().isSpurious()).toList();
        // A cluster without a leader has no spurious elections, but that says nothing good about its timeouts.
        boolean leaderless = observed.isEmpty() && leaderAtEnd != History.Leader.PRESENT;
        // Nor does a quiet rest of the time, after the periods that are known.
        boolean missesAll = !periods.isEmpty() && periods.stream().noneMatch(coverage::includes);
        if (coverage.isEmpty() || logs.usesLock() || leaderless || missesAll) {
            return Optional.empty();
        }
        return Optional.of(observed);
    }

    /** Whether the logs would have shown every period. */
    boolean isComplete() {
        return coverage.limit() == Coverage.Limit.NONE;
    }

    /** The whole time without a leader. */
    Bounds total() {
        Bounds sum = periods.stream().map(Period::length).reduce(Bounds::plus).orElse(Bounds.NONE);
        return isComplete() ? sum : new Bounds(sum.shortest(), 0);
    }

    List<String> missing() {
        return periods.stream().flatMap(period -> period.missing().stream()).distinct().toList();
    }

    boolean isFailsafe() {
        boolean inFile = given.flatMap(CurrentSettings::file)
                .flatMap(file -> file.reading().others().given("failsafe_mode")).filter("true"::equals).isPresent();
        return inFile || logs.isFailsafe() || current.getOrDefault("failsafe_mode", 0L) > 0;
    }

    /** The shortest setting that certainly prevents at least half of the spurious elections. */
    Optional<Longer> advised() {
        return longer.stream().filter(one -> one.prevented > 0 && 2 * one.prevented >= spurious()).findFirst();
    }

    long first() {
        return periods.stream().mapToLong(Period::time).reduce(logs.first(), Math::min);
    }

    long last() {
        return periods.stream().mapToLong(Period::time).reduce(logs.last(), Math::max);
    }
}
