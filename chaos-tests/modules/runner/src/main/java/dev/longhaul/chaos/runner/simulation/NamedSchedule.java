package dev.longhaul.chaos.runner.simulation;

import dev.longhaul.chaos.input.schedule.ScheduleChoice;

/**
 * A fault that need not take the leader away, so that there is no time to the next one.
 *
 * @param name unique in an extent
 * @param schedule what is done; its clients are those of the extent
 */
public record NamedSchedule(String name, ScheduleChoice schedule) {}
