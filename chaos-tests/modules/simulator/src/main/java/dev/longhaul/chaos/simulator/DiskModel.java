package dev.longhaul.chaos.simulator;

import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;

/**
 * How long a node's disk takes.
 *
 * @param syncs nanoseconds of a sync, ascending: quantiles, evenly apart from the least to the longest; a sync takes as long as some point between
 *            two of them, all points alike
 * @param stallShare share of the syncs that stall, 0 to 1
 * @param stall nanoseconds that such a one takes more
 * @param apart whether a later term and the vote in it for another server are two syncs, one after the other, as in LogCabin; else one, as the
 *            real node's
 * @param beside whether the node goes on while a sync lasts, as one with a thread for its disk would; else it does nothing meanwhile, as the real one
 */
public record DiskModel(List<Long> syncs, double stallShare, long stall, boolean apart, boolean beside) {
    /** A disk that takes no time. */
    public static final DiskModel OFF = steady(0);

    public DiskModel {
        syncs = List.copyOf(syncs);
        if (syncs.isEmpty() || syncs.get(0) < 0 || !syncs.stream().sorted().toList().equals(syncs)) {
            throw new IllegalArgumentException("sync times must be non-negative and in ascending order, not " + syncs);
        }
        if (stall < 0 || !(stallShare >= 0 && stallShare <= 1)) {
            throw new IllegalArgumentException("a disk stall must last 0 ns or more, and the share of stalls must be"
                    + " from 0 to 1");
        }
    }

    /** One that never stalls, and for which the node waits; see {@link #syncs}. */
    public static DiskModel of(List<Long> syncs) {
        return new DiskModel(syncs, 0, 0, false, false);
    }

    /** A disk whose syncs take always the same. */
    public static DiskModel steady(long sync) {
        return of(List.of(sync));
    }

    /** Whether it takes no time. */
    boolean isOff() {
        return syncs.get(syncs.size() - 1) == 0;
    }

    /** How long a sync takes, stalls aside. */
    long draw(RandomGenerator random) {
        if (syncs.size() == 1) {
            return syncs.get(0);
        }
        double at = random.nextDouble() * (syncs.size() - 1);
        int below = (int) at;
        return syncs.get(below) + (long) ((at - below) * (syncs.get(below + 1) - syncs.get(below)));
    }

    /** For people: the time in the middle, and the range where there is one. */
    public String text() {
        String middle = String.format(Locale.ROOT, "%.2f ms", syncs.get((syncs.size() - 1) / 2) / 1e6);
        return syncs.size() == 1
                ? middle
                : middle + String.format(Locale.ROOT, " (%.2f-%.2f ms)", syncs.get(0) / 1e6,
                        syncs.get(syncs.size() - 1) / 1e6);
    }
}
