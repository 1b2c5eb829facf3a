package dev.longhaul.chaos.tool.advice;

import dev.longhaul.regions.World;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The inputs of the advice.
 *
 * @param settings empty for advice on all products that Longhaul can simulate
 * @param options what selects the topologies on a command line; empty if the user chose none
 * @param aggressive whether to recommend shorter timeouts without evidence
 * @param warnings those that reading the inputs has already printed
 * @param topologyText shows a topology as it was read
 */
public record AdviceRequest(Optional<CurrentSettings> settings, List<World> topologies, String options, long seed,
        boolean aggressive, List<String> warnings, Function<World, List<String>> topologyText) {
    /** The products to simulate; none if the user's has no simulation. */
    List<ProductFamily> families() {
        return settings.map(own -> own.family().stream().toList()).orElseGet(ProductFamily::all);
    }

    /** Without a simulation, the default examples would add nothing. */
    boolean usesTopology() {
        return !options.isEmpty() || !families().isEmpty();
    }
}
