package dev.longhaul.chaos.runner.simulation;

import dev.longhaul.chaos.input.Clients;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How much of a cell is measured, and how.
 *
 * @param kinds the ways in which the leader is lost, kinds of {@link TrialKind#takesTheLeader}; each has its own trials
 * @param disturbances faults that need not take the leader away; each has its own trials
 * @param least trials of each kind before their precision is looked at, 1 or more
 * @param most trials of each kind
 * @param precision half of the 95 % interval over the value, above 0 to 1, at which the trials of a kind end, or half of the interval of the
 *            share of elections, at which those of a disturbance end; 0: all of {@code most} run
 * @param quantile the time-to-leader of which {@code precision} is asked: 0.5 or 0.99
 * @param clients what they do in these trials
 * @param quiet nanoseconds of operation without a fault; 0: none
 * @param elections that many end the quiet operation early; 400 give the rate to about 10 %
 * @param writes windows of writes under each leader, 0 or more
 * @param timer what sets the election timers of its nodes
 */
public record Extent(List<TrialKind> kinds, List<NamedSchedule> disturbances, int least, int most, double precision,
        double quantile, Clients clients,
        long quiet, int elections, int writes, ElectionTimer timer) {
    /** Kinds that take the leader away. */
    public static final List<TrialKind> KINDS = Stream.of(TrialKind.values()).filter(TrialKind::takesTheLeader)
            .toList();

    /** Of these there is one after the other on the same cluster. */
    static final Set<TrialKind> IN_TURN = EnumSet.of(TrialKind.KILL, TrialKind.CUT_OFF);

    /** @throws IllegalArgumentException if a value is out of its range */
    public Extent {
        kinds = List.copyOf(kinds);
        disturbances = List.copyOf(disturbances);
        require(KINDS.containsAll(kinds), "unsupported trial kind in " + kinds + "; use only " + KINDS);
        require(least >= 1 && most >= least,
                "trial counts must satisfy 1 <= least <= most, but are " + least + " and " + most);
        require(precision >= 0 && precision <= 1, "precision must be 0 to 1, not " + precision);
        require(quantile == 0.5 || quantile == 0.99, "quantile must be 0.5 or 0.99, not " + quantile);
        require(quiet >= 0, "the steady-state duration must be 0 ns or more, not " + quiet);
        require(elections >= 1, "elections must be 1 or more, not " + elections);
        require(writes >= 0, "the number of write windows must be 0 or more, not " + writes);
    }

    /** Of nodes whose timers are those of Raft's paper. */
    public Extent(List<TrialKind> kinds, List<NamedSchedule> disturbances, int least, int most, double precision,
            double quantile, Clients clients, long quiet, int elections, int writes) {
        this(kinds, disturbances, least, most, precision, quantile, clients, quiet, elections, writes,
                ElectionTimer.RESET);
    }

    /** Without disturbances. */
    public Extent(List<TrialKind> kinds, int least, int most, double precision, double quantile, Clients clients,
            long quiet, int elections, int writes) {
        this(kinds, List.of(), least, most, precision, quantile, clients, quiet, elections, writes);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /** So many kills and as many cut-offs, then {@code quiet} nanoseconds or 400 elections. */
    public static Extent of(int trials, long quiet, Clients clients) {
        return new Extent(List.of(TrialKind.KILL, TrialKind.CUT_OFF), trials, trials, 0, 0.5, clients, quiet, 400, 0);
    }

    /** The kinds whose trials share clusters, in the order in which they are measured. */
    List<List<TrialKind>> rounds() {
        List<List<TrialKind>> rounds = new ArrayList<>();
        rounds.add(kinds.stream().filter(IN_TURN::contains).toList());
        kinds.stream().filter(kind -> !IN_TURN.contains(kind)).forEach(kind -> rounds.add(List.of(kind)));
        rounds.removeIf(List::isEmpty);
        return rounds;
    }

    /** The names of all faults, those that take the leader away first. */
    public List<String> faults() {
        List<String> faults = new ArrayList<>();
        kinds.forEach(kind -> faults.add(kind.name().toLowerCase(Locale.ROOT).replace('_', '-')));
        disturbances.forEach(disturbance -> faults.add(disturbance.name()));
        return faults;
    }

    /** The same with so many windows of writes under each leader. */
    public Extent withWrites(int windows) {
        return new Extent(kinds, disturbances, least, most, precision, quantile, clients, quiet, elections, windows,
                timer);
    }

    /** The same of nodes with other timers. */
    public Extent timedBy(ElectionTimer other) {
        return new Extent(kinds, disturbances, least, most, precision, quantile, clients, quiet, elections, writes,
                other);
    }
}
