/**
 * What the clients of a test send, and what they report. It is part of the Java API.
 *
 * <p>Start at {@link dev.longhaul.chaos.workload.Workload}.
 */
package dev.longhaul.chaos.workload;
