package dev.longhaul.chaos.compose;

import dev.longhaul.chaos.engine.EngineException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** The Docker Compose program on this host. Its methods throw {@link EngineException}. */
@API(status = API.Status.INTERNAL)
public final class ComposeCli {
    private static final List<List<String>> PROGRAMS = List.of(List.of("docker", "compose"), List.of("docker-compose"));
    private static final Duration QUICK = Duration.ofSeconds(60);
    private static final int MAX_OUTPUT = 16 << 20;
    private static final int LINES_SHOWN = 4;
    private static final Pattern NOISE = Pattern.compile("level=warning|^(Container|Volume|Image) \\S+ +\\w+$");
    private static ComposeCli found;

    private final List<String> program;

    /** What a finished command printed. */
    public record Result(int status, String output, String errors) {
        /** The last lines of the standard error, in which Compose gives the reason for a failure. */
        public String reason() {
            List<String> lines = errors.lines().map(String::strip).filter(line -> !line.isEmpty())
                    .filter(NOISE.asPredicate().negate()).toList();
            return String.join(" | ", lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size()));
        }
    }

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

    public String version() {
        return run(List.of("version", "--short"), Map.of(), "").output().strip();
    }

    /** Runs a command that ends soon. */
    Result run(List<String> arguments, Map<String, String> environment, String input) {
        return await(start(arguments, environment, input), QUICK);
    }

    /** Waits for a command of {@link #start}, and ends it if the time runs out. */
    static Result await(CompletableFuture<Result> command, Duration timeout) {
        try {
            return command.get(timeout.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new EngineException("interrupted while waiting for Docker Compose");
        } catch (ExecutionException | TimeoutException failed) {
            throw new EngineException("Docker Compose did not finish within " + timeout.toSeconds() + " s");
        } finally {
            command.cancel(true);
        }
    }

    /** Starts a command with this standard input. Cancelling the result kills the command. */
    CompletableFuture<Result> start(List<String> arguments, Map<String, String> environment, String input) {
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(program.stream(), arguments.stream()).toList());
        builder.environment().putAll(environment);
        Process process;
        try {
            process = builder.start();
        } catch (IOException absent) {
            throw new EngineException("cannot start Docker Compose: " + absent.getMessage());
        }
        CompletableFuture<String> errors = inThread(() -> read(process.getErrorStream()));
        CompletableFuture<String> output = inThread(() -> read(process.getInputStream()));
        CompletableFuture<Result> result = inThread(() -> {
            try (OutputStream in = process.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            } catch (IOException exited) {
                // The exit status and the errors say why.
            }
            return new Result(process.onExit().join().exitValue(), output.join(), errors.join());
        });
        result.whenComplete((done, cancelled) -> {
            // 'docker compose' runs the plugin as a child.
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        });
        return result;
    }

    private static <T> CompletableFuture<T> inThread(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, task -> {
            Thread thread = new Thread(task, "longhaul-compose");
            thread.setDaemon(true);
            thread.start();
        });
    }

    private static String read(InputStream stream) {
        try (stream) {
            byte[] start = stream.readNBytes(MAX_OUTPUT);
            stream.transferTo(OutputStream.nullOutputStream());
            return new String(start, StandardCharsets.UTF_8);
        } catch (IOException killed) {
            return "";
        }
    }
}
