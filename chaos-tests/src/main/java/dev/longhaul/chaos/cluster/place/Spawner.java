package dev.longhaul.chaos.cluster.place;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.engine.Engine;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Starts processes so that the janitor knows them: each carries the run's label and is announced at once. */
public final class Spawner {
    private final String label;
    private final Janitor janitor;

    public Spawner(String label, Janitor janitor) {
        this.label = label;
        this.janitor = janitor;
    }

    /** @param output file that takes what it prints, appended */
    Process start(List<String> command, Map<String, String> environment, Path output) {
        return start(command, environment, output, ProcessBuilder.Redirect.from(new File("/dev/null")));
    }

    /** @param input what it reads */
    Process start(List<String> command, Map<String, String> environment, Path output, ProcessBuilder.Redirect input) {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectInput(input)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
        builder.environment().putAll(environment);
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
