/**
 * One cluster after the other whose regions are ever farther apart: what breaks at which round trip. Start at
 * {@link dev.longhaul.chaos.tool.distance.DistancePlan}.
 */
package dev.longhaul.chaos.tool.distance;
