/**
 * Clients that behave as applications do: named operations at a high rate, with retries, leases and watches. They keep
 * summaries instead of single requests. Start with {@link dev.longhaul.chaos.client.application.Session}.
 */
package dev.longhaul.chaos.client.application;
