/**
 * Writes run and sweep directories. It deletes nothing, and overwrites only what Longhaul generated.
 *
 * <p>Start at {@link dev.longhaul.results.record.store.RunWriter}.
 */
package dev.longhaul.results.record.store;
