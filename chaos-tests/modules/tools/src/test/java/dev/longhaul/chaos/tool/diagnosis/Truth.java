package dev.longhaul.chaos.tool.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/**
 * A period without a leader in a real run, and the incident of its schedule that came before.
 *
 * @param term that of the election; 0 if none came
 * @param incident such as "pause" or "stop"; "follower" if it spared the old leader and its quorum
 * @param first whether it is the first period of that incident
 * @param millis how long the fault lasted; 0 for an operator step
 * @param began when the incident began, in milliseconds since 1970; 0 if that was not recorded
 * @param won when the election ended; 0 if none came, or if that was not recorded
 */
public record Truth(long term, String oldLeader, String incident, boolean first, long millis, long began, long won) {
    /** Longhaul's own times of faults and elections are this exact on a busy host. */
    private static final long SLACK = 500;

    static Truth parse(String line) {
        String[] fields = line.split(",");
        return new Truth(Long.parseLong(fields[0]), fields[1], fields[2], Boolean.parseBoolean(fields[3]),
                Long.parseLong(fields[4]), Long.parseLong(fields[5]), Long.parseLong(fields[6]));
    }

    /** The line in a fixture's truth.csv. */
    public String line() {
        return term + "," + oldLeader + "," + incident + "," + first + "," + millis + "," + began + "," + won;
    }

    /** The one right cause. Patroni reaches the other nodes only through its DCS. */
    public Cause cause(String system) {
        // A leader with a full disk can win again. Without pre-vote, a campaigning node deposes the first winner.
        return switch (first || "disk_full".equals(incident) ? incident : "follower") {
            case "kill" -> Cause.RESTART;
            case "pause" -> Cause.PAUSE;
            case "disk_stall" -> Cause.DISK;
            case "disk_full" -> Cause.DISK_ERROR;
            case "partition", "deaf", "mute", "dcs" -> system.startsWith("patroni") ? Cause.DCS : Cause.NETWORK;
            case "stop", "transfer", "remove" -> Cause.PLANNED;
            case "stopped_followers", "kill_followers", "pause_followers" -> Cause.QUORUM;
            case "follower" -> Cause.FOLLOWER;
            default -> throw new IllegalArgumentException(incident);
        };
    }

    /**
     * Checks that each period is found, that no cause is wrong, and that no bound contradicts its fault.
     *
     * @return the number of periods with a cause
     */
    public static int check(String system, List<Truth> truths, List<Period> periods) {
        assertThat(periods).hasSameSizeAs(truths);
        for (int at = 0; at < truths.size(); at++) {
            truths.get(at).check(system, periods.get(at));
        }
        return (int) periods.stream().filter(period -> period.cause().isKnown()).count();
    }

    void check(String system, Period period) {
        String what = this + " as " + period;
        assertThat(period.end().outcome()).as(what)
                .isEqualTo(term == 0 ? Period.Outcome.ONGOING : Period.Outcome.ELECTED);
        assertThat(period.end().term()).as(what).isEqualTo(system.startsWith("patroni") ? 0 : term);
        checkCause(system, period);
        if (won > 0) {
            assertThat(period.length().shortest() / Event.MILLI).as(what).isLessThan(won - began + SLACK);
        }
        // These faults take the leader away at once.
        if (won > 0 && first && incident.matches("kill|pause|partition") && period.length().isBounded()) {
            assertThat(period.length().longest() / Event.MILLI).as(what).isGreaterThan(won - began - SLACK);
        }
    }

    void checkCause(String system, Period period) {
        String what = this + " as " + period;
        Bounds gap = period.finding().gap();
        List<Cause> possible = switch (period.cause()) {
            case UNKNOWN -> List.of(Cause.values());
            case SILENCE -> List.of(Cause.NETWORK, Cause.QUORUM, Cause.PAUSE);
            case ENDED -> List.of(Cause.RESTART, Cause.PLANNED);
            default -> List.of(period.cause());
        };
        assertThat(cause(system)).as(what).isIn(possible);
        if (gap.isBounded()) {
            // A stalled disk blocks only from the next write, and the client sends about one a second.
            long slack = period.cause() == Cause.DISK ? 4 * SLACK : SLACK;
            assertThat(gap.longest() / Event.MILLI).as(what).isGreaterThan(millis - slack);
        }
        if (period.cause() == Cause.PAUSE) {
            assertThat(gap.shortest() / Event.MILLI).as(what).isLessThan(millis + 2 * SLACK);
        }
    }
}
