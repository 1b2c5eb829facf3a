package dev.longhaul.results.figure;

import dev.longhaul.results.figure.run.RecoveryTimes;
import dev.longhaul.results.figure.run.RecoveryTimes.Stage;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.Stream;

/** Recognizes a slow recovery that TCP's retransmission back-off could explain. Only a comparison can prove that. */
public final class BackOff {
    private static final long SLOW = 5_000_000_000L;
    /** Linux never waits longer than this between two retransmissions. */
    private static final long LONGEST_WAIT = 120_000_000_000L;
    /** Medians within this factor at all lengths point to a fixed timer in the product. */
    private static final double CONSTANT = 1.25;

    private BackOff() {
    }

    /**
     * Returns whether a configuration's recovery trials were slow in the way that back-off is. TCP doubles its wait
     * after each retransmission, so the wait after the heal varies with the partition's length and hardly exceeds it.
     */
    public static boolean fits(List<RecoveryTimes> all) {
        List<RecoveryTimes> trials = all.stream().filter(RecoveryTimes::fixedLength).toList();
        return Stream.of(Stage.values()).anyMatch(stage -> {
            LongSummaryStatistics medians = trials.stream().mapToLong(one -> one.median(stage)).summaryStatistics();
            return medians.getMax() >= SLOW && (trials.size() == 1 || medians.getMax() > CONSTANT * medians.getMin())
                    && trials.stream()
                            .allMatch(one -> one.median(stage) <= Math.min(one.length(), LONGEST_WAIT) + SLOW);
        });
    }
}
