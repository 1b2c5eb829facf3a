package dev.longhaul.paxos;

/**
 * @param conflicts what a server does about a key that another one wrote last
 * @param roundTrip between two servers, as long as nobody has measured it; in the unit of the driver's clock
 */
public record Options(OnConflict conflicts, long roundTrip) {
    /** What is done about a key that another server wrote last. */
    public enum OnConflict {
        /** That one is asked to change it. */
        HAND_ON,
        /** Each server proposes by itself; who is refused rests for a while. */
        RACE
    }

    public Options {
        if (roundTrip < 1) {
            throw new IllegalArgumentException("the RTT must be at least 1, but is " + roundTrip);
        }
    }
}
