package dev.longhaul.chaos.cluster;

import dev.longhaul.paxos.Options.OnConflict;
import java.util.OptionalLong;

/**
 * A system whose nodes virtual time has, too: Longhaul's own on Paxos.
 *
 * @param conflicts what a node does about a key that another one wrote last
 * @param stay see {@link Deployment#stay}
 * @param local see {@link Deployment#readsLocally}
 */
public record Simulated(OnConflict conflicts, OptionalLong stay, boolean local) {}
