package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Behaviour;
import dev.longhaul.chaos.simulator.Invariant;
import java.util.ArrayList;
import java.util.List;

/** The invariants of a simulation, in the order in which they are to be told. */
public final class Invariants {
    /** Those that count all nodes. */
    private static final List<Class<? extends Invariant>> FIXED = List.of(AskedFirst.class, CommittedOnQuorum.class,
            HeartbeatsAreDue.class, MajorityElects.class, QuorumKeepsLeader.class, RequestsAreAnswered.class,
            TermBeginsWithEntry.class, CommitIsPrompt.class, WindowIsKept.class, ConflictIsSkipped.class,
            LeaderIsKept.class, LaterTermIsAdopted.class, VotesAreGiven.class, MatchIsMonotonic.class,
            LeaseIsPromised.class, TimersAreReset.class);

    /** Those that ask of each node what one cannot do that has lost its data, or may have. */
    private static final List<Class<? extends Invariant>> REMEMBERING = List.of(CommitIsPrompt.class,
            CommittedOnQuorum.class, ConflictIsSkipped.class, TimersAreReset.class, LaterTermIsAdopted.class,
            LeaseIsPromised.class, MatchIsMonotonic.class, MessagesAreTrue.class, OldLeaderIsTold.class,
            OneAnswerEach.class, TransferIsOrdered.class, VotesAreGiven.class, WindowIsKept.class);

    private Invariants() {
    }

    /**
     * All of them, for fuzzing.
     *
     * Where the log is compacted entries arrive in ways that those know nothing of who follow each message of the leader.
     */
    public static List<Invariant> all(int nodes, Behaviour behaviour) {
        List<Invariant> all = all(nodes);
        if (behaviour.sessions()) {
            all.add(new AppliedOnce(nodes));
        }
        if (behaviour.changes()) {
            all.removeIf(one -> FIXED.contains(one.getClass()));
            all.add(new OneChangeAtATime());
            all.add(new VotersDecide(nodes));
            all.add(new VotersHaveTheLog());
            all.add(new MembersLead());
        }
        if (behaviour.snapshots()) {
            all.removeIf(one -> one instanceof WindowIsKept || one instanceof ConflictIsSkipped);
            all.add(new SnapshotEqualsLog(nodes));
        }
        if (behaviour.losesDisks()) {
            all.removeIf(one -> REMEMBERING.contains(one.getClass()));
        }
        return all;
    }

    /** Adapts invariants to a cluster with non-voters or witnesses: replaces those that count every node as a voter. */
    public static List<Invariant> withRoles(List<Invariant> invariants, int nodes) {
        List<Invariant> adapted = new ArrayList<>(invariants);
        if (adapted.removeIf(one -> FIXED.contains(one.getClass()))) {
            adapted.addAll(List.of(new CommittedOnQuorum(), new VotersDecide(nodes), new MembersLead()));
        }
        return adapted;
    }

    /** All of them for clusters that keep the whole log. */
    public static List<Invariant> all(int nodes) {
        Commits commits = new Commits(nodes);
        QuorumKeepsLeader quorum = new QuorumKeepsLeader(nodes);
        LeaderIsKept kept = new LeaderIsKept(nodes, quorum);
        List<Invariant> all = new ArrayList<>(List.of(new CommittedStays(commits),
                new LeaderCompleteness(commits),
                new LogMatching(), new CommittedOnQuorum(), commits, new AcknowledgedIsCommitted(commits, nodes)));
        all.addAll(List.of(new OneVote(nodes), new PromisesAreDurable(), new Monotonic(nodes),
                new LaterTermIsAdopted(kept, nodes),
                new VotesAreGiven(kept),
                kept, quorum, new ElectionSafety(), new AppliedIsDurable(), new WritesFollow()));
        all.addAll(List.of(new TermHasCandidate(), new AskedFirst(nodes),
                new TermBeginsWithEntry(), new MatchIsMonotonic(nodes), new TimersAreReset(nodes),
                new OldLeaderIsTold(nodes), new RefusedIsNotDone(nodes), new OwnTermCommits(nodes)));
        all.addAll(List.of(new DeadlineLiesAhead(), new MessagesAreTrue(commits), new OneAnswerEach(commits),
                new LeaderIsKnown(nodes), new HeartbeatsAreDue(nodes), new MajorityElects(nodes),
                new CommitIsPrompt(nodes), new WindowIsKept(nodes), new RequestsAreAnswered(nodes),
                new FirstCommitIsTold(commits, nodes), new ConflictIsSkipped(commits, nodes),
                new TransferIsOrdered(nodes), new LeaseIsPromised(kept, nodes), new LastContact(nodes)));
        return all;
    }

    /** Those that cost next to nothing while nothing happens: for long runs. */
    public static List<Invariant> cheap(int nodes) {
        Commits commits = new Commits(nodes);
        return List.of(new AtChanges(new CommittedStays(commits), new LeaderCompleteness(commits), commits,
                new CommittedOnQuorum(), new OneVote(nodes), new ElectionSafety()));
    }
}
