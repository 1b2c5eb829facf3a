package dev.longhaul.node;

import dev.longhaul.paxos.Options.OnConflict;
import dev.longhaul.raft.Configuration;
import dev.longhaul.raft.Options;
import dev.longhaul.raft.ReadKind;
import dev.longhaul.raft.ServerId;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * All that a node is told at its start.
 *
 * @param id this node
 * @param peers every member, this node included, with the address at which this node dials it
 * @param listen where the other members reach this node
 * @param rest where clients reach it
 * @param options of the Raft core
 * @param protection names of the protections that are on, in the order prevote, checkquorum, stickiness
 * @param dataDir this node's alone
 * @param redirect a follower answers with where the leader is, instead of forwarding
 * @param seed of the randomised election timeouts
 * @param faultInjection whether clock and disk can be bent from outside, by {@link FaultApi}
 * @param segmentBytes size of a file of the log; it is compacted when it is longer
 * @param transferOnStop a leader that is told to stop hands its leadership on first
 * @param reads how a read is made sure to be linearizable when the client does not say it
 * @param cluster the nodes of one cluster have the same, see {@link Peers#clusterChecksum}
 * @param join where clients reach a member of the cluster that this node is to join; empty: it is one of the first members
 * @param role what it is to be there
 * @param paxos what a node of Paxos does about a key that another wrote last; empty: the protocol is Raft
 * @param initialRoles the learners and witnesses among {@code peers}
 * @param sessionTimeout after which a client's session that nobody uses is closed, nanoseconds
 */
record NodeConfig(ServerId id, SortedMap<ServerId, Address> peers, Address listen, Address rest, Options options,
        List<String> protection, Path dataDir, boolean redirect, long seed, boolean faultInjection, long segmentBytes,
        boolean transferOnStop, ReadKind reads, long sessionTimeout, int cluster,
        Optional<Address> join, Configuration.Kind role, Optional<OnConflict> paxos, InitialRoles initialRoles) {
    NodeConfig {
        peers = Collections.unmodifiableSortedMap(peers);
        protection = List.copyOf(protection);
    }

    /** The same with what a cluster that it joins has told. */
    NodeConfig joining(int otherCluster, SortedMap<ServerId, Address> members) {
        return new NodeConfig(id, members, listen, rest, options, protection, dataDir, redirect, seed, faultInjection,
                segmentBytes, transferOnStop, reads, sessionTimeout, otherCluster, join, role, paxos, initialRoles);
    }

    boolean isPaxos() {
        return paxos.isPresent();
    }

    /** What {@link #cluster} is where the same members run the other protocol. */
    int clusterOfOtherProtocol() {
        return Peers.clusterChecksum(!isPaxos(), peers.keySet());
    }

    /** The members as long as the log has no others. Each node was told by itself where it reaches them. */
    Configuration initial() {
        return initialRoles.configuration(peers.keySet());
    }
}
