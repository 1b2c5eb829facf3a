package dev.longhaul.chaos.kubernetes;

import dev.longhaul.chaos.compose.YamlLimits;
import dev.longhaul.chaos.engine.EngineException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Runs {@code helm} and {@code docker} on this host. */
final class Tool {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private Tool() {
    }

    /**
     * Runs a pipeline, and returns its output.
     *
     * @throws EngineException with the last errors, if a command fails
     */
    static String run(String input, ProcessBuilder... pipeline) {
        return run(input, () -> true, pipeline);
    }

    /** Ends the pipeline as soon as {@code goesOn} fails. */
    static String run(String input, BooleanSupplier goesOn, ProcessBuilder... pipeline) {
        List<Process> processes = start(pipeline);
        try {
            List<CompletableFuture<String>> errors = processes.stream().map(one -> read(one.getErrorStream())).toList();
            CompletableFuture<String> output = read(processes.get(processes.size() - 1).getInputStream());
            inBackground(() -> write(processes.get(0), input));
            String printed = await(output, goesOn);
            for (Process process : processes) {
                if (process.waitFor() != 0) {
                    // Shortening the text here could cut a secret, which would then escape the redaction.
                    throw new EngineException(
                            errors.stream().map(CompletableFuture::join).collect(Collectors.joining()).strip());
                }
            }
            return printed;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new EngineException("interrupted while waiting for " + pipeline[0].command().get(0));
        } catch (ExecutionException | TimeoutException hung) {
            throw new EngineException(
                    pipeline[0].command().get(0) + " did not finish within " + TIMEOUT.toMinutes() + " min");
        } finally {
            processes.forEach(Process::destroyForcibly);
        }
    }

    private static String await(CompletableFuture<String> output, BooleanSupplier goesOn)
            throws InterruptedException, ExecutionException, TimeoutException {
        for (int seconds = 1; goesOn.getAsBoolean(); seconds++) {
            try {
                return output.get(1, TimeUnit.SECONDS);
            } catch (TimeoutException running) {
                if (seconds >= TIMEOUT.toSeconds()) {
                    throw running;
                }
            }
        }
        throw new EngineException("the cluster has failed");
    }

    static List<Process> start(ProcessBuilder... pipeline) {
        try {
            return ProcessBuilder.startPipeline(List.of(pipeline));
        } catch (IOException absent) {
            throw EngineException.missingProgram(
                    "cannot run '" + pipeline[0].command().get(0) + "'. Install it, and add it to PATH");
        }
    }

    static void inBackground(Runnable work) {
        Thread thread = new Thread(work, "longhaul-kubernetes");
        thread.setDaemon(true);
        thread.start();
    }

    private static void write(Process process, String input) {
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException exited) {
            // The exit status and the errors say why.
        }
    }

    private static CompletableFuture<String> read(InputStream stream) {
        return CompletableFuture.supplyAsync(() -> {
            try (stream) {
                // The extra byte shows the parser that the output is too long.
                byte[] start = stream.readNBytes(YamlLimits.MAX_BYTES + 1);
                stream.transferTo(OutputStream.nullOutputStream());
                return new String(start, StandardCharsets.UTF_8);
            } catch (IOException killed) {
                return "";
            }
        }, Tool::inBackground);
    }
}
