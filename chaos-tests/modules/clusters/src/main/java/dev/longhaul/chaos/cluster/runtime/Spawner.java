package dev.longhaul.chaos.cluster.runtime;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.container.Engine;
import dev.longhaul.chaos.container.Launch;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;

/** Starts processes so that the janitor knows them: each carries the run's label and is announced at once. */
public final class Spawner {
    final String label;
    final Janitor janitor;

    public Spawner(String label, Janitor janitor) {
        this.label = label;
        this.janitor = janitor;
    }

    /** Starts a process without input, and appends its output to a file. */
    public Process start(Launch launch, Path output) {
        return start(launch, Redirect.from(new File("/dev/null")), Redirect.appendTo(output.toFile()));
    }

    /** Starts the launch's program with its arguments. Standard error goes to {@code output} too. */
    public Process start(Launch launch, Redirect input, Redirect output) {
        ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(launch.program())).redirectErrorStream(true)
                .redirectInput(input).redirectOutput(output);
        builder.command().addAll(launch.arguments());
        builder.environment().putAll(launch.environment());
        builder.environment().put(Engine.RUN, label);
        builder.environment().remove("JAVA_TOOL_OPTIONS");
        builder.environment().remove("JDK_JAVA_OPTIONS");
        try {
            Process process = builder.start();
            janitor.watch(process.pid(), Programs.startTime(process.pid()));
            return process;
        } catch (IOException e) {
            throw new ClusterFailure("cannot start a process: " + e.getMessage(), e);
        }
    }
}
