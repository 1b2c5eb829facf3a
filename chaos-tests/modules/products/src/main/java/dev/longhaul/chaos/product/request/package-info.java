/**
 * Fills a descriptor's requests with the values of one cluster, and interprets their responses.
 *
 * <p>Start at {@link dev.longhaul.chaos.product.request.Dialect}.
 */
package dev.longhaul.chaos.product.request;
