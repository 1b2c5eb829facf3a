package dev.longhaul.regions;

/**
 * One measurement of an ordered pair of sites: a single ping, or a summary of several pings.
 *
 * @param seconds when it was taken, as {@link Timestamps} gives it; NaN if unknown
 * @param millis the RTT; NaN if no reply came
 * @param sent how many pings it stands for; 0 if it says nothing about packet loss
 * @param lost how many of those pings got no reply
 * @param single whether the RTT is that of one ping. Averages hide jitter and latency spikes.
 * @param jitter the jitter share that a summary implies; NaN if it implies none
 */
record Sample(double seconds, double millis, double sent, double lost, boolean single, double jitter) {
    static Sample ping(double seconds, double millis) {
        return new Sample(seconds, millis, 1, 0, true, Double.NaN);
    }

    static Sample failed(double pings) {
        return new Sample(Double.NaN, Double.NaN, pings, pings, true, Double.NaN);
    }

    /** An RTT that comes without packet counts. */
    static Sample value(double millis) {
        return new Sample(Double.NaN, millis, 0, 0, false, Double.NaN);
    }

    /** @param deviation the standard deviation of the RTTs; NaN if unknown */
    static Sample summary(double sent, double received, double least, double mean, double deviation) {
        // Two uniform one-way draws give a deviation of share * RTT / sqrt(6). Spikes inflate the deviation, but they
        // do not lower the fastest ping, so the fastest ping bounds the share.
        double jitter = received < Variation.LEAST_PINGS
                ? Double.NaN
                : Math.max(0, Math.min(Math.sqrt(6) * deviation, mean - least) / mean);
        return received > 0
                ? new Sample(Double.NaN, mean, sent, Math.max(0, sent - received), false, jitter)
                : failed(sent);
    }

    boolean answered() {
        return !Double.isNaN(millis);
    }

    double replies() {
        return answered() ? Math.max(1, sent - lost) : 0;
    }
}
