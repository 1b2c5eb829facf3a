package dev.longhaul.chaos.container;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a node differs from its descriptor or Compose file.
 *
 * @param arguments appended to the command
 * @param files by absolute path
 */
public record LaunchChange(Optional<String> image, List<String> arguments, Map<String, String> environment,
        Map<String, String> files) {

    public static final LaunchChange NONE = new LaunchChange(Optional.empty(), List.of(), Map.of(), Map.of());

    public LaunchChange withImage(Optional<String> other) {
        return new LaunchChange(other.or(() -> image), arguments, environment, files);
    }

    public Launch applyTo(Launch launch) {
        return new Launch(image.orElse(launch.image()), launch.program(),
                Stream.concat(launch.arguments().stream(), arguments.stream()).toList(),
                merged(launch.environment(), environment), merged(launch.files(), files), launch.user(),
                launch.capabilities());
    }

    private static Map<String, String> merged(Map<String, String> base, Map<String, String> changes) {
        Map<String, String> all = new HashMap<>(base);
        all.putAll(changes);
        return all;
    }
}
