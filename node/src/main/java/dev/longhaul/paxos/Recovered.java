package dev.longhaul.paxos;

import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.ServerId;
import java.util.Map;
import java.util.SortedMap;

/**
 * What storage found at start.
 *
 * @param life higher than at each earlier start, and durable already
 * @param birth drawn when the storage was empty, and durable since: not 0; see {@link Founding}
 * @param founders with whom the cluster began; empty: it had not, when this server was last there
 */
public record Recovered(long life, long birth, SortedMap<ServerId, Long> founders, Map<Bytes, Held> held) {}
