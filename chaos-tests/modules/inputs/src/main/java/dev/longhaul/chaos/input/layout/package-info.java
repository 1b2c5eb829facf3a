/**
 * Where a system's processes run, and which failures leave them a quorum. A run's plan and {@code advise} share these
 * rules. Nothing here simulates or starts anything.
 *
 * <p>Start at {@link dev.longhaul.chaos.input.layout.SitePlan}.
 */
package dev.longhaul.chaos.input.layout;
