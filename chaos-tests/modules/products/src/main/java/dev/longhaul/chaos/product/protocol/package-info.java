/**
 * Sends requests over HTTP, over SQL, or through a client program.
 *
 * <p>Start at {@link dev.longhaul.chaos.product.protocol.Http}.
 */
package dev.longhaul.chaos.product.protocol;
