/**
 * Schedules as data: when which fault hits whom and for how long, read from YAML, written as YAML, drawn from a seed. Nothing here runs one:
 * that is {@code dev.longhaul.chaos.trial}, on any backend.
 *
 * <p>Start reading at {@link dev.longhaul.chaos.input.schedule.Schedule}. {@code docs/reference/faults.md} describes the file format.
 */
package dev.longhaul.chaos.input.schedule;
