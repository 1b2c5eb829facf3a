package dev.longhaul.chaos.trial;

import dev.longhaul.results.record.TrialKind;
import java.util.List;

/** The registry of trial types: one {@link TrialType} for each {@link TrialKind}. */
public final class TrialTypes {
    private static final List<TrialType> ALL = List.of(ColdStartTrial.TYPE, LeaderFault.KILL, LeaderFault.CUT_OFF,
            LeaderFault.REGION_LOSS, WritesTrial.TYPE, QuietTrial.TYPE, WithdrawalTrial.TYPE, LeaderFault.DEAF,
            LeaderFault.MUTE, LeaderFault.BRIDGE, LeaderFault.PAUSE, LeaderFault.POWER_CUT, LeaderFault.REFUSE,
            ScheduleTrial.TYPE, RecoveryTrial.TYPE, TransferTrial.CATCH_UP, TransferTrial.REPLACE,
            TransferTrial.RESTORE, ApplicationTrial.OPERATIONS, ApplicationTrial.THROUGHPUT, ToleranceTrial.TYPE,
            ServiceFaultTrial.ROLE_FAULT, BurstTrial.TYPE);

    private TrialTypes() {
    }

    /** Returns all types in a fixed order. Types of one stage run in this order, and skipped types are listed in it. */
    public static List<TrialType> all() {
        return ALL;
    }

    /** Returns the types of one stage. */
    public static List<TrialType> in(TrialType.Stage stage) {
        return ALL.stream().filter(type -> type.stage() == stage).toList();
    }

    /** Returns the type of a kind. */
    public static TrialType of(TrialKind kind) {
        return ALL.stream().filter(type -> type.kind() == kind).findFirst()
                .orElseThrow(() -> new IllegalStateException(kind + " has no TrialType. Add one to TrialTypes."));
    }
}
