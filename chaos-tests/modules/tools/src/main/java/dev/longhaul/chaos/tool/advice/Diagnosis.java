package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.product.tuning.Terms;
import dev.longhaul.chaos.product.tuning.Tuning;
import dev.longhaul.chaos.tool.diagnosis.Cause;
import dev.longhaul.chaos.tool.diagnosis.Election;
import dev.longhaul.chaos.tool.diagnosis.Election.Finding;
import dev.longhaul.chaos.tool.diagnosis.ProductLogs;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.text.BadFile;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The elections in a user's logs, and what longer timeouts would have done. Times are in nanoseconds. */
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
    final List<Election> elections;
    final List<Longer> longer;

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
        elections = logs.elections(timers());
        if (elections.size() > MOST_ELECTIONS) {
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
        long prevented = disturbances().filter(one -> one.longest() >= harmless(current, one.cause())
                && one.longest() < harmless(values, one.cause())).count();
        return new Longer(values, Terms.text(changed), prevented,
                disturbances().filter(one -> one.shortest() < fatal(values, one.cause())).count(),
                (tuning.failoverSeconds(values) - tuning.failoverSeconds(current)) * SECOND);
    }

    Stream<Finding> disturbances() {
        return elections.stream().map(Election::finding).filter(finding -> finding.cause().isDisturbance());
    }

    List<Finding> findings(Cause cause) {
        return elections.stream().map(Election::finding).filter(finding -> finding.cause() == cause).toList();
    }

    /** The causes that occurred, the commonest first. */
    List<Cause> causes() {
        return Stream.of(Cause.values()).filter(cause -> !findings(cause).isEmpty())
                .sorted(Comparator.comparing(cause -> -findings(cause).size())).toList();
    }

    /** The elections that neither a handover nor a restart explains. */
    long spurious() {
        return elections.size() - findings(Cause.PLANNED).size() - findings(Cause.RESTART).size();
    }

    /** The shortest setting that certainly prevents at least half of the spurious elections. */
    Optional<Longer> advised() {
        return longer.stream().filter(one -> one.prevented > 0 && 2 * one.prevented >= spurious()).findFirst();
    }

    long first() {
        return elections.stream().mapToLong(Election::time).reduce(logs.first(), Math::min);
    }

    long last() {
        return elections.stream().mapToLong(Election::time).reduce(logs.last(), Math::max);
    }
}
