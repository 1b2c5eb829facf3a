/**
 * Systems that run already, whose faults somebody or something else carries out. Start at
 * {@link dev.longhaul.chaos.cluster.existing.InstalledBackend}.
 */
package dev.longhaul.chaos.cluster.existing;
