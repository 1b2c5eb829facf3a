/**
 * What a fault means for a cluster, in real and in virtual time alike: which nodes it hits, which links it is about, how it goes on, and what all
 * faults together do to a link or a node.
 *
 * <p>Nothing here carries anything out. Start reading at {@link dev.longhaul.chaos.cluster.aim.Roles}.
 */
package dev.longhaul.chaos.cluster.aim;
