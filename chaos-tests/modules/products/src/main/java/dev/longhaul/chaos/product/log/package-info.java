/**
 * Turns a product's log lines and responses into roles and events.
 *
 * <p>Start at {@link dev.longhaul.chaos.product.log.LogReader}.
 */
package dev.longhaul.chaos.product.log;
