package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.container.HostCommand;
import dev.longhaul.chaos.container.compose.Secrets;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Masking;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;

/** Does what runbooks say: command lines in a shell, and all else by asking whoever sits at the terminal. */
public final class Operator implements AutoCloseable {
    private static final int COMMAND_MINUTES = 10;
    private static final int LINES_SHOWN = 12;

    private final Optional<BufferedReader> answers;
    private final PrintStream told;
    private final Set<Future<?>> running = ConcurrentHashMap.newKeySet();

    /** @param answers where somebody answers with lines; empty: nobody is there */
    public Operator(Optional<BufferedReader> answers, PrintStream told) {
        this.answers = answers;
        this.told = told;
    }

    /** Whether somebody can be asked. */
    public boolean hasHands() {
        return answers.isPresent();
    }

    /**
     * An action that can be taken.
     *
     * @param text of the action, with whom it hits
     * @param environment what its command finds as variables
     */
    public Step step(Runbook.Action action, String text, Map<String, String> environment) {
        return new Step() {
            @Override
            public String text() {
                return text;
            }

            @Override
            public ManualStep.By by() {
                return action.command().isPresent() ? ManualStep.By.COMMAND : ManualStep.By.HAND;
            }

            @Override
            public Optional<String> take() throws InterruptedException {
                return action.command().isPresent() ? run(action, environment) : ask(text);
            }
        };
    }

    private Optional<String> ask(String text) {
        told.println(System.lineSeparator() + "  MANUAL STEP: " + text + ". Do this now, then press Enter immediately."
                + " If you cannot do it, type the reason.");
        told.flush();
        try {
            String answer = answers.isPresent() ? answers.get().readLine() : null;
            return answer == null
                    ? Optional.of("standard input was closed before the step was confirmed")
                    : Optional.of(answer.strip()).filter(why -> !why.isEmpty());
        } catch (IOException silent) {
            return Optional.of("cannot read standard input: " + silent.getMessage());
        }
    }

    /** Says what is left to be done by hand, and waits for nobody. */
    public void remind(String text) {
        told.println("longhaul: you still need to do this manual step: " + text);
    }

    /** What it prints goes to a file that is removed, not to a pipe: whatever it leaves running must not end with the harness. */
    private Optional<String> run(Runbook.Action action, Map<String, String> environment) throws InterruptedException {
        try {
            Path printed = Files.createTempFile("longhaul-command", ".log");
            try {
                return run(action, environment, printed);
            } finally {
                Files.delete(printed);
            }
        } catch (IOException broken) {
            return Optional.of("cannot run the command: " + broken.getMessage());
        }
    }

    private Optional<String> run(Runbook.Action action, Map<String, String> environment, Path printed)
            throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder("/bin/sh", "-c", action.command().orElseThrow())
                .directory(action.folder().toFile()).redirectErrorStream(true)
                .redirectOutput(printed.toFile()).redirectInput(Redirect.from(new File("/dev/null")));
        shell.environment().putAll(environment);
        CompletableFuture<HostCommand.Result> command = HostCommand.start("", List.of(), shell);
        running.add(command);
        int status;
        try {
            status = HostCommand.await(command, Duration.ofMinutes(COMMAND_MINUTES), () -> true).status();
        } catch (TimeoutException hung) {
            return Optional.of("the command did not finish within " + COMMAND_MINUTES + " min");
        } catch (CancellationException closed) {
            return Optional.of("the command was stopped");
        } finally {
            running.remove(command);
        }
        if (status == 0) {
            return Optional.empty();
        }
        // for the terminal alone: it may hold secrets
        told.println(Masking.apply(OutputLimit.lastLines(printed, LINES_SHOWN),
                Secrets.unlabeled(action.command().orElseThrow())));
        return Optional.of("the command exited with status " + status);
    }

    /** Ends commands under way. Others can be run afterwards. */
    @Override
    public void close() {
        running.forEach(command -> command.cancel(true));
    }
}
