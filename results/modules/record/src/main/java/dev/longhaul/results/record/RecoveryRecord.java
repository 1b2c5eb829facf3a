package dev.longhaul.results.record;

/**
 * How a cluster recovered after its faults were healed. Instants are nanoseconds since the run's origin. If
 * {@code served} or {@code redundant} is 0, {@code until - from} is a lower bound on that time.
 *
 * @param length how many nanoseconds the fault lasted; in a {@link TrialKind#RECOVERY} trial, exactly the chosen length
 * unless manual steps took longer
 * @param from when healing began, or when a killed built-in node was up again
 * @param served when the last node that the fault hit served its region again; 0 if that was not seen
 * @param redundant when every voter took part again, so that the cluster could survive another failure; 0 if that was
 * not seen
 * @param until when the observation ended
 * @param caughtUp whether every node that the fault hit also showed, by {@code redundant}, that it had a write made
 * after the heal. If not, the nodes only showed that they follow the leader, and {@code redundant} may be too early.
 */
public record RecoveryRecord(long length, long from, long served, long redundant, long until, boolean caughtUp) {}
