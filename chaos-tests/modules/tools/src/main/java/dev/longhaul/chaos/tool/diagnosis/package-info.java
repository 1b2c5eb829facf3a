/**
 * Finds the periods without a leader in a product's logs, and their causes. A cause may be unknown, but must never be
 * wrong. No text of a line leaves this package, except the names of nodes.
 *
 * <p>Start reading at {@link dev.longhaul.chaos.tool.diagnosis.ProductLogs}. {@code LogScanner} turns files into events
 * with the patterns in logs.yaml. {@code RaftPeriods} joins the nodes by term, and asks {@code Followers} and then
 * {@code EtcdCauses} or {@code HashicorpCauses} why each tenure ended. {@code PatroniPeriods} and {@code LockPeriods}
 * do both for products with a lock. {@code Outages} extends each period until its winner serves. {@code Coverage} says
 * for which time the count is complete.
 */
package dev.longhaul.chaos.tool.diagnosis;
