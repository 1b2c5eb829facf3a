package dev.longhaul.chaos.bench;

import dev.longhaul.chaos.simulator.Simulation;
import java.util.stream.IntStream;

/** Months of a {@link QuietCluster} as a program of its own, on all cores; it also runs with the classes of older versions. */
public final class QuietMonths {
    private QuietMonths() {
    }

    /** @param arguments how many months */
    public static void main(String[] arguments) {
        long messages = IntStream.range(0, Integer.parseInt(arguments[0])).parallel().mapToLong(month -> {
            Simulation simulation = QuietCluster.month(month);
            simulation.runUntil(QuietCluster.MONTH);
            return QuietCluster.messages(simulation);
        }).sum();
        System.out.println(messages + " messages");
    }
}
