package dev.longhaul.results.figure.trial;

import dev.longhaul.results.figure.election.Election;
import dev.longhaul.results.figure.election.Observation;
import dev.longhaul.results.figure.statistics.InOrder;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.DelayChange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Pools the {@link SteadyState} of a configuration. An election belongs to the stretch in which it started, and time
 * without a leader counts wherever it falls into a stretch.
 */
public final class QuietTime {
    private long nanos;
    private int windows;
    private long elections;
    private long campaigns;
    private long spurious;
    private long needed;
    private long machine;
    private long failedRounds;
    private long refusedPreVotes;
    private long leaderless;
    private long paused;
    private int open;
    private long episodes;
    /** Leader polls show no campaigns. */
    private boolean seesCampaigns;

    public void accept(ClusterRun run, Span span) {
        nanos += span.length();
        windows++;
        seesCampaigns |= !run.leaderless;
        List<Election> excused = countElections(run, span);
        int begun = InOrder.before(run.found.elections, Election::from, span.to());
        if (begun > 0) {
            Election last = run.found.elections.get(begun - 1);
            open += last.open() || last.to() > span.to() ? 1 : 0;
        }
        for (Observation.Campaign campaign : within(span, run.found.campaigns, Observation.Campaign::t)) {
            campaigns += campaign.kind() != Election.Class.MACHINE ? 1 : 0;
        }
        failedRounds += within(span, run.found.failedRounds, Observation.FailedRound::t).size();
        refusedPreVotes += within(span, run.found.refusedPreVotes, Observation.RefusedPreVote::t).size();
        List<Span> without = run.found.leaderless(span);
        for (Span none : without) {
            leaderless += none.length();
        }
        paused += without.isEmpty() ? 0 : run.stalls().explain(without, excused);
        for (DelayChange change : within(span, run.links, DelayChange::t)) {
            episodes += change.cause().equals("episode_begin") ? 1 : 0;
        }
    }

    /** Counts the elections of a stretch, and returns those that a stall, a heal or the start may explain. */
    private List<Election> countElections(ClusterRun run, Span span) {
        List<Election> found = within(span, run.elections(), Election::from);
        if (found.isEmpty()) {
            return List.of();
        }
        Aftermath aftermath = new Aftermath(run);
        List<Election> excused = new ArrayList<>();
        for (Election election : found) {
            Election.Class kind = run.steadyState().classify(election, span);
            boolean provoked = kind == Election.Class.SPURIOUS && aftermath.contains(election);
            count(provoked ? Election.Class.NEEDED : kind);
            if (provoked || kind == Election.Class.MACHINE) {
                excused.add(election);
            }
        }
        return excused;
    }

    private static <T> List<T> within(Span span, List<T> all, ToLongFunction<T> time) {
        return InOrder.between(all, time, span.from(), span.to());
    }

    private void count(Election.Class kind) {
        if (kind == Election.Class.MACHINE) {
            machine++;
            return;
        }
        elections++;
        spurious += kind == Election.Class.SPURIOUS ? 1 : 0;
        needed += kind == Election.Class.NEEDED ? 1 : 0;
    }

    public Quiet result() {
        return new Quiet(nanos, windows, Rate.of(elections, nanos), Rate.of(campaigns, seesCampaigns ? nanos : 0),
                Rate.of(spurious, nanos), needed, machine, failedRounds, refusedPreVotes, leaderless, paused,
                nanos == 0 ? 0 : (double) leaderless / nanos, open, episodes);
    }
}
