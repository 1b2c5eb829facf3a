package dev.longhaul.chaos.advice;

import dev.longhaul.regions.World;
import dev.longhaul.results.report.page.Document;
import java.util.ArrayList;
import java.util.List;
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
     * Passes each part of the advice to the console as soon as it is known, and returns the whole advice as a page.
     *
     * @param aggressive whether to consider timeouts below the vendors' rules
     * @param topology lines that show the topology as it was read; they follow the tables
     */
    @API(status = API.Status.INTERNAL)
    public static Document give(World world, long seed, boolean aggressive, List<String> topology,
            Consumer<String> console) {
        Survival survival = show(Survival.of(world, seed), topology, console);
        TimeoutAdvice timeouts = TimeoutAdvice.of(world, seed, aggressive);
        timeouts.lines().forEach(console);
        return AdvicePage.of(survival, timeouts, seed, topology);
    }

    /** Passes the tables of the failures and the topology to the console. */
    static Survival show(Survival survival, List<String> topology, Consumer<String> console) {
        SurvivalConsole.lines(survival).forEach(console);
        console.accept("");
        if (!topology.isEmpty()) {
            topology.forEach(console);
            console.accept("");
        }
        return survival;
    }
}
