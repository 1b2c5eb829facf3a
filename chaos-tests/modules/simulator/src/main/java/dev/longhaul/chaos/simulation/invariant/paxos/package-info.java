/**
 * What must hold of nodes that run Paxos: of what is durable, and of each message. Start at
 * {@link dev.longhaul.chaos.simulation.invariant.paxos.PaxosInvariant}, which lists them.
 */
package dev.longhaul.chaos.simulation.invariant.paxos;
