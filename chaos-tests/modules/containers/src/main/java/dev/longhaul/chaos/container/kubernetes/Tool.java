package dev.longhaul.chaos.container.kubernetes;

import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.HostCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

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
        return run(input, List.of(), () -> true, pipeline);
    }

    /** Masks {@code secrets} in the errors, and ends the pipeline as soon as {@code goesOn} fails. */
    static String run(String input, Collection<String> secrets, BooleanSupplier goesOn, ProcessBuilder... pipeline) {
        String program = pipeline[0].command().get(0);
        try {
            HostCommand.Result result = HostCommand.await(HostCommand.start(input, secrets, pipeline), TIMEOUT, goesOn);
            if (result.status() != 0) {
                throw new EngineException(result.errors().strip());
            }
            return result.output();
        } catch (IOException absent) {
            throw missing(pipeline[0]);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new EngineException("interrupted while waiting for " + program);
        } catch (TimeoutException hung) {
            throw new EngineException(program + " did not finish within " + TIMEOUT.toMinutes() + " min");
        } catch (CancellationException unneeded) {
            throw new EngineException("the cluster has failed");
        }
    }

    /** Starts a command whose output the caller follows. */
    static Process start(ProcessBuilder command) {
        try {
            return command.start();
        } catch (IOException absent) {
            throw missing(command);
        }
    }

    private static EngineException missing(ProcessBuilder command) {
        return EngineException
                .missingProgram("cannot run '" + command.command().get(0) + "'. Install it, and add it to PATH");
    }

    static void inBackground(Runnable work) {
        Thread thread = new Thread(work, "longhaul-kubernetes");
        thread.setDaemon(true);
        thread.start();
    }
}
