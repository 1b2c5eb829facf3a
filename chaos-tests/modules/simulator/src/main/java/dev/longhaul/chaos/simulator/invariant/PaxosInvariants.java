package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.PaxosInvariant;
import java.util.List;

/** The invariants of Paxos. */
public final class PaxosInvariants {
    private PaxosInvariants() {
    }

    /** All of them. */
    public static List<PaxosInvariant> all() {
        return List.of(new StateOnlyGrows(), new OneValuePerInstance(), new OneValuePerBallot(),
                new RoundZeroIsTheLastWriters(), new AcceptedIsPromised(), new ToldIsDurable(),
                new DecidedByAMajority(), new ProposesWhatMayBeDecided());
    }
}
