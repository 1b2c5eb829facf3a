package dev.longhaul.chaos.container;

import dev.longhaul.results.record.Masking;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Runs a program or a pipeline on this host, and collects whatever output its builders do not redirect. */
public final class HostCommand {
    /** One byte more than any parser accepts, so that the parser reports output that is too long. */
    static final int MAX_OUTPUT = (32 << 20) + 1;

    /**
     * What a finished command printed.
     *
     * @param status the first exit status of the pipeline that is not 0
     * @param output the standard output as it is, for a parser
     * @param errors the standard error of all programs, without secrets
     */
    public record Result(int status, String output, String errors) {}

    private HostCommand() {
    }

    /** Runs a command without input or secrets of its own. */
    public static Result run(ProcessBuilder command, Duration timeout)
            throws IOException, InterruptedException, TimeoutException {
        return await(start("", List.of(), command), timeout, () -> true);
    }

    /**
     * Starts a pipeline. Cancelling the result kills the programs and their children.
     *
     * @param secrets are masked in the errors, along with those that {@link Masking} knows
     * @throws IOException if a program cannot be started
     */
    public static CompletableFuture<Result> start(String input, Collection<String> secrets, ProcessBuilder... pipeline)
            throws IOException {
        List<Process> processes = ProcessBuilder.startPipeline(List.of(pipeline));
        List<CompletableFuture<String>> errors = processes.stream().map(one -> read(one.getErrorStream())).toList();
        CompletableFuture<String> output = read(processes.get(processes.size() - 1).getInputStream());
        CompletableFuture<Result> result = inThread(() -> {
            try (OutputStream in = processes.get(0).getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            } catch (IOException exited) {
                // The exit status and the errors say why.
            }
            int status = processes.stream().mapToInt(one -> one.onExit().join().exitValue())
                    .reduce(0, (first, next) -> first != 0 ? first : next);
            return new Result(status, output.join(),
                    Masking.apply(errors.stream().map(CompletableFuture::join).collect(Collectors.joining()),
                            secrets.stream().filter(secret -> !secret.isEmpty()).toList()));
        });
        result.whenComplete((done, cancelled) -> processes.stream().filter(Process::isAlive).forEach(process -> {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
        }));
        return result;
    }

    /**
     * Waits for a command, and kills it if the wait ends first.
     *
     * @param goesOn is asked every second whether the result is still needed
     * @throws CancellationException if it is not
     */
    public static Result await(CompletableFuture<Result> command, Duration timeout, BooleanSupplier goesOn)
            throws InterruptedException, TimeoutException {
        long end = System.nanoTime() + timeout.toNanos();
        try {
            while (goesOn.getAsBoolean()) {
                try {
                    return command.get(Math.min(TimeUnit.SECONDS.toNanos(1), end - System.nanoTime()),
                            TimeUnit.NANOSECONDS);
                } catch (TimeoutException running) {
                    if (end - System.nanoTime() <= 0) {
                        throw running;
                    }
                }
            }
            throw new CancellationException();
        } catch (ExecutionException bug) {
            throw new IllegalStateException(bug.getCause());
        } finally {
            command.cancel(true);
        }
    }

    private static CompletableFuture<String> read(InputStream stream) {
        return inThread(() -> {
            try (stream) {
                byte[] start = stream.readNBytes(MAX_OUTPUT);
                stream.transferTo(OutputStream.nullOutputStream());
                return new String(start, StandardCharsets.UTF_8);
            } catch (IOException killed) {
                return "";
            }
        });
    }

    private static <T> CompletableFuture<T> inThread(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, task -> {
            Thread thread = new Thread(task, "longhaul-command");
            thread.setDaemon(true);
            thread.start();
        });
    }
}
