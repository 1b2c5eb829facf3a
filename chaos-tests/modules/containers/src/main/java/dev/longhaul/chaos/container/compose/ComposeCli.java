package dev.longhaul.chaos.container.compose;

import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.HostCommand;
import dev.longhaul.chaos.container.HostCommand.Result;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The Docker Compose program on this host. Its methods throw {@link EngineException}. */
public final class ComposeCli {
    private static final List<List<String>> PROGRAMS = List.of(List.of("docker", "compose"), List.of("docker-compose"));
    private static final Duration QUICK = Duration.ofSeconds(60);
    private static final int LINES_SHOWN = 4;
    private static final Pattern NOISE = Pattern.compile("level=warning|^(Container|Volume|Image) \\S+ +\\w+$");
    private static ComposeCli found;

    private final List<String> program;

    private ComposeCli(List<String> program) {
        this.program = program;
    }

    /** Finds a Compose that is new enough. The test is by feature, because some builds have the version "dev". */
    public static synchronized ComposeCli find() {
        String problem = "Docker Compose is not installed";
        for (Iterator<List<String>> each = PROGRAMS.iterator(); found == null && each.hasNext();) {
            ComposeCli candidate = new ComposeCli(each.next());
            try {
                String help = candidate.run(List.of("config", "--help"), Map.of(), "").output();
                if (help.contains("--no-env-resolution")) {
                    found = candidate;
                } else if (help.contains("--services")) {
                    problem = "Docker Compose " + candidate.version() + " is too old";
                }
            } catch (EngineException absent) {
                // The next program may exist.
            }
        }
        if (found == null) {
            throw EngineException.missingProgram(problem + ". Install Compose 2.35 or newer, as 'docker compose' or"
                    + " 'docker-compose'");
        }
        return found;
    }

    /** Returns the last lines of the standard error, in which Compose gives the reason for a failure. */
    public static String reason(Result result) {
        List<String> lines = result.errors().lines().map(String::strip).filter(line -> !line.isEmpty())
                .filter(NOISE.asPredicate().negate()).toList();
        return String.join(" | ", lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size()));
    }

    public String version() {
        return run(List.of("version", "--short"), Map.of(), "").output().strip();
    }

    /** Runs a command that ends soon. */
    Result run(List<String> arguments, Map<String, String> environment, String input) {
        return await(start(arguments, environment, input, List.of()), QUICK);
    }

    /** Waits for a command of {@link #start}, and ends it if the time runs out. */
    static Result await(CompletableFuture<Result> command, Duration timeout) {
        try {
            return HostCommand.await(command, timeout, () -> true);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new EngineException("interrupted while waiting for Docker Compose");
        } catch (TimeoutException failed) {
            throw new EngineException("Docker Compose did not finish within " + timeout.toSeconds() + " s");
        }
    }

    /** Starts a command with this standard input, and masks the secrets in its errors. Cancelling kills it. */
    CompletableFuture<Result> start(List<String> arguments, Map<String, String> environment, String input,
            Collection<String> secrets) {
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(program.stream(), arguments.stream()).toList());
        builder.environment().putAll(environment);
        try {
            return HostCommand.start(input, secrets, builder);
        } catch (IOException absent) {
            throw new EngineException("cannot start Docker Compose: " + absent.getMessage());
        }
    }
}
