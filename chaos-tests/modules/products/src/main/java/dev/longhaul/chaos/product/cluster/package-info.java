/**
 * Sets up a product's running cluster, watches its roles and keeps its clients logged in.
 *
 * <p>Start at {@link dev.longhaul.chaos.product.cluster.DescribedSystem}.
 */
package dev.longhaul.chaos.product.cluster;
