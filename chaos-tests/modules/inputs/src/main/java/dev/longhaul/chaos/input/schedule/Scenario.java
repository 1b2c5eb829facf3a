package dev.longhaul.chaos.input.schedule;

import dev.longhaul.regions.World;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.text.yaml.ProfileException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * A schedule, and what a file says of the cluster that it is for; the backend is never part of it.
 *
 * @param protection as {@code -Dprotection}
 * @param seed of a run that gives no other
 * @param properties further ones of the run that the file sets, by their names
 */
public record Scenario(Schedule schedule, Optional<World> world, Optional<Timeouts> timeouts,
        Optional<String> protection, OptionalLong seed, Map<String, Given> properties) {
    public Scenario {
        properties = Map.copyOf(properties);
    }

    /**
     * A property as the file has it.
     *
     * @param refusal makes an error at its place out of what would be right
     */
    public record Given(String value, Function<String, ProfileException> refusal) {}
}
