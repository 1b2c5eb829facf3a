package dev.longhaul.raft;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What must be made durable before {@link Output#sendAfterWrite()} may leave; then feed {@link Input.Persisted}. Order: votesFrom, hard state,
 * truncation, entries, snapshot.
 *
 * @param sequence rises by one with each write of a server's life, from 1; names the write (an index would not: etcd issue 1690)
 * @param truncateFrom first index to remove, with all after it
 * @param append entries that follow the (truncated) log without a gap
 * @param snapshot part of a snapshot of the leader's. Only the last one must be durable. With that the log up to lastIncludedIndex goes,
 *        and all of it unless it has that very entry; and before anything more is applied the state machine becomes what the snapshot says
 * @param votesFrom how far the log has to go before the server votes, see {@link Recovered}; only of one that has lost its data. It must be durable before
 *        the rest of the write is begun
 */
public record Write(long sequence, Optional<HardState> hardState, OptionalLong truncateFrom, List<Entry> append,
        Optional<SnapshotChunk> snapshot, OptionalLong votesFrom) {
    /** One that has nothing to do with snapshots. */
    public Write(long sequence, Optional<HardState> hardState, OptionalLong truncateFrom, List<Entry> append) {
        this(sequence, hardState, truncateFrom, append, Optional.empty(), OptionalLong.empty());
    }
}
