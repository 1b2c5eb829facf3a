package dev.longhaul.results.figure;

import java.util.List;

/**
 * What it takes to run a choice.
 *
 * @param machines nodes
 * @param work of people after faults; empty where nobody had to do anything
 */
public record Effort(int machines, List<ManualWork> work, RegionTraffic traffic) {
    public Effort {
        work = List.copyOf(work);
    }
}
