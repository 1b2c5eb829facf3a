/**
 * Longhaul's own node as one system among others: how it is started, and what its event feed tells. Start at
 * {@link dev.longhaul.chaos.cluster.builtin.OwnSystem}.
 */
package dev.longhaul.chaos.cluster.builtin;
