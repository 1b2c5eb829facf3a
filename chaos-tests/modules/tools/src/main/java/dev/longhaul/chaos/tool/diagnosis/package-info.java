/**
 * Finds the elections in a product's logs, and their causes. A cause may be unknown, but must never be wrong. No text
 * of a line leaves this package, except the names of nodes.
 *
 * <p>Start reading at {@link dev.longhaul.chaos.tool.diagnosis.ProductLogs}. {@code LogScanner} turns files into events
 * with the patterns in logs.yaml. {@code RaftElections} joins the nodes by term, and asks {@code EtcdCauses} or
 * {@code HashicorpCauses} why each leader's tenure ended. {@code PatroniElections} does both for Patroni.
 */
package dev.longhaul.chaos.tool.diagnosis;
