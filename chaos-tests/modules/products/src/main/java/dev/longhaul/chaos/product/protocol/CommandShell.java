package dev.longhaul.chaos.product.protocol;

import dev.longhaul.chaos.product.descriptor.Template;
import dev.longhaul.chaos.product.log.HttpAnswer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * A POSIX shell that runs commands side by side. One long-lived shell costs about a millisecond per command, whereas
 * the engine's exec call costs about a hundred. The protocol needs only the shell's built-in commands.
 */
final class CommandShell implements AutoCloseable {
    /** Bounds the processes, and the pairs of files that hold their output. */
    private static final int SLOTS = 320;
    private static final int MAX_OUTPUT = 1 << 20;
    /** Each line of the reply is "SLOT TYPE TEXT". With setsid, a timeout also kills the command's children. */
    private static final String PRELUDE = """
            exec 2>/dev/null
            group=$(command -v setsid)
            show() {
              while IFS= read -r line || [ -n "$line" ]; do printf '%s %s %.3000s\\n' $1 $2 "$line"; done <.$1.$2
            }
            run() {
              HOST=$2 PORT=$3 $group /bin/sh -c "$4" </dev/null >.$1.out 2>.$1.err &
              echo "$1 pid $!"
              wait $!
              status=$?
              show $1 out
              show $1 err
              echo "$1 exit $status"
            }
            """;

    private final Process shell;
    private final Writer input;
    private final Run[] slots = new Run[SLOTS];
    private boolean ended;

    private static final class Run {
        private final CompletableFuture<HttpAnswer> answer = new CompletableFuture<>();
        private final StringBuilder output = new StringBuilder();
        private final StringBuilder errors = new StringBuilder();
        private String pid = "";
    }

    CommandShell(Process shell) {
        this.shell = shell;
        input = new OutputStreamWriter(shell.getOutputStream(), StandardCharsets.UTF_8);
        Thread reader = new Thread(this::read, "longhaul-commands");
        reader.setDaemon(true);
        reader.start();
        send(PRELUDE);
    }

    synchronized boolean isFull() {
        return !Arrays.asList(slots).contains(null);
    }

    /** Whether the shell has exited, which is no failure of the system under test. */
    synchronized boolean hasEnded() {
        return ended;
    }

    /**
     * Starts a command with {@code $HOST} and {@code $PORT} set. Cancelling the result kills the command. The result
     * fails if the shell is full or has exited.
     *
     * @param address {@code HOST:PORT}
     */
    synchronized CompletableFuture<HttpAnswer> run(String command, String address) {
        if (ended || isFull()) {
            return CompletableFuture.failedFuture(new IOException("the shell accepts no more commands"));
        }
        int slot = Arrays.asList(slots).indexOf(null);
        Run run = new Run();
        slots[slot] = run;
        // "jobs" makes the shell forget the commands that have ended.
        send("run " + slot + " " + address.replace(':', ' ') + " " + Template.shellWord(command)
                + " &\njobs >/dev/null\n");
        run.answer.whenComplete((answer, cancelled) -> killIfCancelled(run));
        return run.answer;
    }

    private synchronized void killIfCancelled(Run run) {
        if (run.answer.isCancelled() && !run.pid.isEmpty()) {
            send("kill -9 -" + run.pid + " || kill -9 " + run.pid + "\n");
        }
    }

    private synchronized void send(String text) {
        try {
            input.write(text);
            input.flush();
        } catch (IOException exited) {
            // The reader fails the commands.
        }
    }

    private void read() {
        try (BufferedReader lines = shell.inputReader(StandardCharsets.UTF_8)) {
            lines.lines().filter(line -> line.matches("(?s)\\d{1,3} \\w+ .*")).map(line -> line.split(" ", 3))
                    .forEach(words -> receive(Integer.parseInt(words[0]) % SLOTS, words[1], words[2]));
        } catch (IOException | UncheckedIOException closed) {
            // The shell is gone either way.
        }
        failAll();
    }

    private synchronized void receive(int slot, String type, String text) {
        Run run = slots[slot];
        if (run == null) {
            return;
        }
        if (type.equals("pid") && text.matches("\\d+")) {
            run.pid = text;
            killIfCancelled(run);
        } else if (type.equals("exit") && text.matches("\\d{1,3}")) {
            slots[slot] = null;
            run.pid = "";
            run.answer.complete(Command.answer(Long.parseLong(text), run.output.toString(), run.errors.toString()));
        } else if (run.output.length() + run.errors.length() < MAX_OUTPUT) {
            (type.equals("out") ? run.output : run.errors).append(text).append('\n');
        }
    }

    private synchronized void failAll() {
        ended = true;
        Stream.of(slots).filter(Objects::nonNull)
                .forEach(run -> run.answer.completeExceptionally(new IOException("the shell has exited")));
    }

    @Override
    public void close() {
        shell.destroy();
    }
}
