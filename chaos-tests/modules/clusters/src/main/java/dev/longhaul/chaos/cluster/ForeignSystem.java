package dev.longhaul.chaos.cluster;

/** Any system but Longhaul's own node: nothing is known of how its nodes work, so the most is allowed for. */
public interface ForeignSystem extends SystemUnderTest {
    @Override
    default boolean answersRideBack() {
        return true;
    }

    /** A node may wait for its peers before it answers. */
    @Override
    default boolean startsTogether() {
        return true;
    }

    @Override
    default boolean settlingIsWork() {
        return false;
    }

    @Override
    default boolean mayEnd() {
        return true;
    }
}
