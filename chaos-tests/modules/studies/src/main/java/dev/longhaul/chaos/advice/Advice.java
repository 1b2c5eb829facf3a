package dev.longhaul.chaos.advice;

import dev.longhaul.regions.World;
import java.util.List;
import java.util.Optional;

/** The advice for one topology: which failures it survives, what to change, and which timeouts to set. */
public final class Advice {
    private Advice() {
    }

    /**
     * Returns the advice as lines for the console.
     *
     * @param seed the same seed gives the same advice
     */
    public static List<String> of(World world, long seed) {
        return List.copyOf(AdviceReport.of(new AdviceRequest(Optional.empty(), List.of(world),
                " --regions " + (world.builtIn() ? world.name() : "FILE"), seed, false, List.of(), any -> List.of()))
                .console());
    }
}
