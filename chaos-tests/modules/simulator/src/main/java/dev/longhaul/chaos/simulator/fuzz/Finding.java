package dev.longhaul.chaos.simulator.fuzz;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What one case came to.
 *
 * @param invariant the one that was violated; empty: none
 * @param text what was wrong
 * @param events how many events were simulated
 * @param hash of the trace; empty: it has no end
 * @param decided false: whether an order of the operations explains the answers took too much memory to tell
 * @param kept numbers of the steps of its schedule that were done; empty: all
 */
public record Finding(long seed, String invariant, String text, long events, String hash, boolean decided,
        Optional<List<Integer>> kept) {
    /** The invariant that a seed violates whose play does not end. */
    static final String ENDLESS = "endless";

    /** Of a seed that was played for so long, and no end. */
    static Finding endless(long seed, long nanos) {
        return new Finding(seed, ENDLESS, "endless violated: a step of the consensus core has not returned for "
                + nanos / 1_000_000_000 + " s", 0, "", true, Optional.empty());
    }

    /** Whether it shows with fewer events; of two that are the same in that, the lower seed is taken. */
    boolean isShorterThan(Finding other) {
        return events != other.events ? events < other.events : seed < other.seed;
    }

    /** Whether the play of its seed did not end. */
    public boolean isEndless() {
        return invariant.equals(ENDLESS);
    }

    /** Whether all invariants held. */
    public boolean clean() {
        return invariant.isEmpty();
    }

    /** The command that shows it again. */
    public String reproduce() {
        String steps = kept.map(list -> " --keep " + (list.isEmpty()
                ? "none"
                : list.stream().map(String::valueOf).collect(Collectors.joining(",")))).orElse("");
        return "longhaul replay " + seed + steps
                + (hash.isEmpty() ? "" : " --hash " + hash);
    }
}
