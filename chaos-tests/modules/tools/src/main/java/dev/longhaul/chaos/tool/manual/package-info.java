/**
 * The commands {@code up}, {@code fault} and {@code exec}: a cluster that keeps running while a user injects faults by
 * hand. Start with {@link dev.longhaul.chaos.tool.manual.ManualRun}.
 */
package dev.longhaul.chaos.tool.manual;
