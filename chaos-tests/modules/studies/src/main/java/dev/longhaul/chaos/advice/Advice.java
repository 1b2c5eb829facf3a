package dev.longhaul.chaos.advice;

import dev.longhaul.regions.World;
import dev.longhaul.results.report.page.Document;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apiguardian.api.API;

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
        List<String> lines = new ArrayList<>();
        give(world, seed, false, List.of(), lines::add);
        return List.copyOf(lines);
    }

    /**
     * Passes a summary to the console, and returns the whole advice as a page.
     *
     * @param aggressive whether to recommend shorter timeouts without evidence
     * @param topology lines that show the topology as it was read, for the page
     */
    @API(status = API.Status.INTERNAL)
    public static Document give(World world, long seed, boolean aggressive, List<String> topology,
            Consumer<String> console) {
        Survival survival = Survival.of(world, seed);
        TimeoutAdvice timeouts = TimeoutAdvice.of(world, new Screening(world, seed), aggressive);
        new AdviceConsole(console).print(survival, timeouts);
        return AdvicePage.of(survival, timeouts, seed, topology, Optional.empty());
    }
}
