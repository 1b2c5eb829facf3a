package dev.longhaul.chaos.input;

import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How a user selects one kind of trial.
 *
 * @param suites a run plans these trials if it has one of the suites
 * @param fault the word that {@code -Dfaults} must also contain; empty if a suite alone selects the trials
 * @param impairsLinks whether the trials need emulated links
 */
public record TrialChoice(TrialKind kind, Set<Suite> suites, Optional<String> fault, boolean impairsLinks) {
    /** The help lists the faults in this order. Only sweeps run the faults without a suite. */
    static final List<TrialChoice> ALL = List.of(
            of(TrialKind.COLD_START, Suite.TIME_TO_LEADER).named("cold-start"),
            of(TrialKind.KILL, Suite.TIME_TO_LEADER).named("kill"),
            of(TrialKind.CUT_OFF, Suite.TIME_TO_LEADER, Suite.SPLIT_BRAIN).named("cut-off").onLinks(),
            of(TrialKind.REGION_LOSS, Suite.TIME_TO_LEADER).named("region").onLinks(),
            of(TrialKind.WRITES, Suite.WRITE_LATENCY),
            of(TrialKind.QUIET, Suite.ELECTION_FREQUENCY),
            of(TrialKind.WITHDRAWAL, Suite.REVOCATION).onLinks(),
            of(TrialKind.DEAF, Suite.SPLIT_BRAIN).named("one-way").onLinks(),
            of(TrialKind.MUTE, Suite.SPLIT_BRAIN).named("one-way").onLinks(),
            of(TrialKind.BRIDGE, Suite.SPLIT_BRAIN).named("bridge").onLinks(),
            of(TrialKind.PAUSE),
            of(TrialKind.POWER_CUT),
            of(TrialKind.REFUSE),
            of(TrialKind.SCHEDULE, Suite.SAFETY, Suite.REGION_LOSS, Suite.MAINTENANCE),
            of(TrialKind.RECOVERY, Suite.RECOVERY).onLinks(),
            of(TrialKind.CATCH_UP, Suite.DATA_SIZE).onLinks(),
            of(TrialKind.REPLACE, Suite.DATA_SIZE).onLinks(),
            of(TrialKind.RESTORE, Suite.DATA_SIZE).onLinks(),
            of(TrialKind.OPERATIONS, Suite.OPERATIONS, Suite.THROUGHPUT),
            of(TrialKind.THROUGHPUT, Suite.THROUGHPUT),
            of(TrialKind.TOLERANCE, Suite.ELECTION_FREQUENCY),
            of(TrialKind.ROLE_FAULT, Suite.TIME_TO_LEADER),
            of(TrialKind.BURST));

    private static TrialChoice of(TrialKind kind, Suite... suites) {
        return new TrialChoice(kind, Set.of(suites), Optional.empty(), false);
    }

    private TrialChoice named(String word) {
        return new TrialChoice(kind, suites, Optional.of(word), impairsLinks);
    }

    private TrialChoice onLinks() {
        return new TrialChoice(kind, suites, fault, true);
    }

    public static TrialChoice forKind(TrialKind kind) {
        return ALL.stream().filter(choice -> choice.kind == kind).findFirst()
                .orElseThrow(() -> new IllegalStateException(kind + " is missing in TrialChoice. Add it."));
    }
}
