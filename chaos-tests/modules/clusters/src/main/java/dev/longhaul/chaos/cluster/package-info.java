/**
 * Clusters that trials run on. A trial sees {@link dev.longhaul.chaos.cluster.Cluster} alone: the cluster owns the clock, and waiting is
 * running. {@link dev.longhaul.chaos.cluster.Backend} is what the clusters of one run share, {@link dev.longhaul.chaos.cluster.SystemUnderTest} what
 * they are made of. What is behind these stands in the packages below. No trial, no metric, no verdict.
 */
package dev.longhaul.chaos.cluster;
