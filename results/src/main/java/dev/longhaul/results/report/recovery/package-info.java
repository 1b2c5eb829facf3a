/**
 * What all pages say about recovery after a heal, and about the kernel settings that affect it. Start with
 * {@link dev.longhaul.results.report.recovery.RecoveryText}.
 */
package dev.longhaul.results.report.recovery;
