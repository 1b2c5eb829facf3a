package dev.longhaul.results.figure.election;

import dev.longhaul.results.figure.statistics.InOrder;
import dev.longhaul.results.figure.statistics.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Keeps what the fold over a recorded cluster found, each kind in order of time. */
public final class Findings implements Consumer<Observation> {
    public final List<Election> elections = new ArrayList<>();
    public final List<Observation.Campaign> campaigns = new ArrayList<>();
    public final List<Observation.FailedRound> failedRounds = new ArrayList<>();
    public final List<Observation.RefusedPreVote> refusedPreVotes = new ArrayList<>();
    public final List<Observation.Recognised> recognised = new ArrayList<>();
    final List<Span> leaderless = new ArrayList<>();
    public final List<DualLeader> duals = new ArrayList<>();

    @Override
    public void accept(Observation observation) {
        if (observation instanceof Observation.Elected elected) {
            elections.add(elected.election());
        } else if (observation instanceof Observation.Campaign campaign) {
            campaigns.add(campaign);
        } else if (observation instanceof Observation.FailedRound round) {
            failedRounds.add(round);
        } else if (observation instanceof Observation.RefusedPreVote refused) {
            refusedPreVotes.add(refused);
        } else if (observation instanceof Observation.Recognised leader) {
            recognised.add(leader);
        } else if (observation instanceof Observation.Leaderless none) {
            leaderless.add(none.span());
        } else if (observation instanceof Observation.Dual dual) {
            duals.add(dual.interval());
        } else {
            throw new AssertionError(observation.getClass());
        }
    }

    /** To be called when all is found. */
    public void sort() {
        failedRounds.sort(Comparator.comparingLong(Observation.FailedRound::t));
        refusedPreVotes.sort(Comparator.comparingLong(Observation.RefusedPreVote::t));
    }

    /** The parts of the span without a leader. */
    public List<Span> leaderless(Span span) {
        int ended = InOrder.before(leaderless, Span::to, span.from() + 1);
        List<Span> parts = new ArrayList<>();
        for (Span none : leaderless.subList(ended, leaderless.size())) {
            if (none.from() >= span.to()) {
                break;
            } else if (none.overlap(span) > 0) {
                parts.add(new Span(Math.max(none.from(), span.from()), Math.min(none.to(), span.to())));
            }
        }
        return parts;
    }

    /** The leader recognised at {@code t}; empty while there was none. */
    public Optional<Observation.Recognised> leaderAt(long t) {
        int without = InOrder.before(leaderless, Span::from, t + 1);
        int leaders = InOrder.before(recognised, Observation.Recognised::t, t + 1);
        return leaders == 0 || without > 0 && leaderless.get(without - 1).contains(t)
                ? Optional.empty()
                : Optional.of(recognised.get(leaders - 1));
    }
}
