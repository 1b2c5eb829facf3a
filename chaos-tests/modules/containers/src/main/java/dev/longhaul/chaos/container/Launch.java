package dev.longhaul.chaos.container;

import java.util.List;
import java.util.Map;

/**
 * How one process of a system is started.
 *
 * @param image of its container; empty: it is a process beside the harness
 * @param program what stands in the place of the image's entry point; empty leaves that
 * @param arguments behind it
 * @param environment by name, beside what is there
 * @param files in its container, their text by absolute path, there before the first start of the node
 * @param user who runs it in the container, as {@code name}, {@code uid} or {@code uid:gid}; empty keeps the image's user
 * @param capabilities Linux capabilities to add to the engine's defaults, such as {@code IPC_LOCK}
 */
public record Launch(String image, List<String> program, List<String> arguments, Map<String, String> environment,
        Map<String, String> files, String user, List<String> capabilities) {
    public Launch {
        program = List.copyOf(program);
        arguments = List.copyOf(arguments);
        environment = Map.copyOf(environment);
        files = Map.copyOf(files);
        capabilities = List.copyOf(capabilities);
    }

    /** Runs as the image's user, with the engine's default capabilities. */
    public Launch(String image, List<String> program, List<String> arguments, Map<String, String> environment,
            Map<String, String> files) {
        this(image, program, arguments, environment, files, "", List.of());
    }

    /** The same with other arguments. */
    public Launch with(List<String> others) {
        return new Launch(image, program, others, environment, files, user, capabilities);
    }
}
