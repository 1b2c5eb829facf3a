package dev.longhaul.results.record;

/**
 * What a trial that {@link TrialKind#movesData() moves data} measured. Instants are nanoseconds since the run's origin.
 * The system's {@link FillRecord} describes the data.
 *
 * @param node the node that caught up or was replaced; -1 for a restore
 * @param from when the operation began: the start of the node that was away, or the first step of the procedure
 * @param finished when the node, or after a restore every node, had the leader's data and could vote; 0 if that never
 *        happened, so that {@code until - from} is a lower bound
 * @param until when the observation ended
 * @param bandwidth the limit of each link between two nodes, in bit/s
 * @param bytes what the other nodes sent to the node, or all nodes to each other in a restore; -1 if unknown
 * @param snapshots how many snapshots the node installed; -1 if unknown
 * @param backupBytes the size of the backup; 0 unless the trial is a restore
 * @param backupNanos the time to take the backup, which precedes {@code from}; 0 unless the trial is a restore
 * @param keys the result of reading the fill back
 */
public record TransferRecord(int node, long from, long finished, long until, long bandwidth, long bytes, int snapshots,
        long backupBytes, long backupNanos, Keys keys) {

    /**
     * The keys of the fill after the operation. A checked key that is not found, missing or wrong got no response,
     * which is no evidence of a loss.
     *
     * @param expected the keys of the fill
     * @param checked the keys that Longhaul asked for; 0 if the operation never finished, and an evenly spread sample
     *        if there was no time to read all
     * @param found the keys that had the right value
     * @param missing the keys that the system reported as absent
     * @param wrong the keys that had another value
     * @param local whether the receiving node's own copy was read; if not, the leader answered
     */
    public record Keys(long expected, long checked, long found, long missing, long wrong, boolean local) {

        /** Returns how many of the checked keys could not be read. */
        public long unread() {
            return checked - found - missing - wrong;
        }
    }
}
