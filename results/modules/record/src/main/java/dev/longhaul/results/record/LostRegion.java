package dev.longhaul.results.record;

/**
 * Losing the leader in one region, for as long as the next one was waited for.
 *
 * @param region of the lost leader
 * @param losses after which clients that could reach a majority had something to write
 * @param unserved those of them after which no such client got a write acknowledged
 */
public record LostRegion(String region, int losses, int unserved) {
    /** Where lines have a list of them; those of older formats lack it. */
    static final String FIELD = "lost_regions";

    public LostRegion {
        if (region == null || unserved < 0 || unserved > losses) {
            throw new IllegalArgumentException(
                    unserved + " leader failures without a successful write, out of " + losses + " in " + region
                            + ": a region is required, and the first count must be between 0 and the second");
        }
    }

    /** Both together. */
    public LostRegion plus(LostRegion other) {
        return new LostRegion(region, losses + other.losses, unserved + other.unserved);
    }
}
