package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.product.log.HttpAnswer;
import java.util.List;
import java.util.Optional;

/**
 * Counts how often a cluster has refused the login's credential, so that Longhaul stops before a lockout. All regions
 * share one count, as they share the credential. Any thread may call the methods.
 */
final class LoginRefusals {
    private static final List<Integer> STATUSES = List.of(400, 401, 403);
    /** OpenBao and Vault lock a role after this many refusals in a row. */
    private static final int LOCKOUT = 5;
    /** The rest is left for logins that are still open. */
    private static final int MAX_IN_A_ROW = 3;

    private int inARow;
    private int openProbes;
    private Optional<String> finalReason = Optional.empty();

    static boolean isRefusal(HttpAnswer answer) {
        return STATUSES.contains(answer.status());
    }

    /** Counts a refusal that a fault may have caused. */
    synchronized void count(String reason) {
        inARow++;
        if (inARow >= MAX_IN_A_ROW) {
            giveUp(reason);
        }
    }

    synchronized void giveUp(String reason) {
        finalReason = finalReason.or(() -> Optional.of(reason));
    }

    /** A successful login resets the product's count too. */
    synchronized void accepted() {
        inARow = 0;
    }

    synchronized void probeBegan() {
        openProbes++;
    }

    synchronized void probeEnded() {
        openProbes--;
    }

    /** Returns whether the role stays unlocked even if a further probe and all open ones are refused. */
    synchronized boolean leavesRoomForProbe() {
        return inARow + openProbes + 1 < LOCKOUT;
    }

    /** Returns whether a further login could bring a lockout too near. */
    synchronized boolean risksLockout() {
        return inARow >= MAX_IN_A_ROW;
    }

    /** Returns the refusal that has ended the login probes, such as "400 from setup[2]". */
    synchronized Optional<String> finalReason() {
        return finalReason;
    }
}
