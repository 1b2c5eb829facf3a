package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.product.descriptor.Redaction;
import dev.longhaul.chaos.product.log.LogExcerpt;
import dev.longhaul.chaos.product.log.NodeLog;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.results.record.store.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The logs of the processes of one cluster. A line reaches its file within a second, so a killed run keeps it. It waits
 * one period first, because a product may print a secret just before Longhaul learns it.
 */
final class ClusterLogs {
    private static final long PERIOD_MILLIS = 400;
    private static final ScheduledExecutorService WRITER = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "product-logs");
        thread.setDaemon(true);
        return thread;
    });

    private final ClusterNames names;
    private final Map<Integer, NodeLog> logs = new ConcurrentSkipListMap<>();
    private Optional<Path> folder;
    private Optional<Future<?>> following = Optional.empty();
    private Set<String> hidden = Set.of();
    private Redaction redaction = new Redaction(hidden);
    private boolean ended;

    /** @param folder empty if there is no run directory: the logs are then kept only after a failure */
    ClusterLogs(ClusterNames names, Optional<Path> folder) {
        this.names = names;
        this.folder = folder;
    }

    /** Takes the lines of the next start of a process. */
    Consumer<String> nextStart(int process) {
        follow();
        return log(process).nextStart();
    }

    private synchronized void follow() {
        if (folder.isPresent() && following.isEmpty() && !ended) {
            following = Optional.of(
                    WRITER.scheduleWithFixedDelay(this::append, PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS));
        }
    }

    private NodeLog log(int process) {
        return logs.computeIfAbsent(process, first -> new NodeLog());
    }

    /** Lines that explain why a process failed, and the path of its log. */
    String explain(int process) {
        return excerpt(process).text() + place().map(at -> "\n  Full log: " + at.resolve(file(process))).orElse("");
    }

    /** The same where no single process is known to be the cause: the errors of the first that has any. */
    String explain() {
        return logs.keySet().stream()
                .map(process -> excerpt(process).severe("Error lines of " + names.label(process) + ":"))
                .filter(errors -> !errors.isEmpty()).findFirst().orElse("") + location();
    }

    /** A line that names the folder of the logs. */
    String location() {
        return place().map(at -> "\n  Full logs: " + at).orElse("");
    }

    /** The one line that best explains why a process has exited. */
    String lastError(int process) {
        return excerpt(process).lastError();
    }

    private LogExcerpt excerpt(int process) {
        return new LogExcerpt(log(process).sinceLastStart(), names.redaction()::quote);
    }

    private String file(int process) {
        return ClusterNames.node(process) + "-" + fileName(names.kind(process).name()) + ".log";
    }

    /** Names come from descriptors, and must not leave the folder. */
    static String fileName(String name) {
        return name.replaceAll("[^A-Za-z0-9_-]+", "-");
    }

    private synchronized Optional<Path> place() {
        if (folder.isEmpty()) {
            try {
                folder = Optional.of(Files.createTempDirectory("longhaul-logs-"));
            } catch (IOException noRoom) {
                return Optional.empty();
            }
        }
        return folder;
    }

    /** Appends the new lines. Rewrites a file that has grown too large, or that has a newly learned secret. */
    synchronized void append() {
        List<String> learned = learnSecrets();
        try {
            for (Map.Entry<Integer, NodeLog> log : logs.entrySet()) {
                Optional<List<String>> lines = log.getValue().takeSettled();
                if (learned.isEmpty() && lines.filter(List::isEmpty).isPresent()) {
                    continue;
                }
                Path file = Files.createDirectories(folder.orElseThrow()).resolve(file(log.getKey()));
                if (lines.isEmpty() || Files.exists(file)
                        && (Files.size(file) > 2L * (NodeLog.HEAD + NodeLog.TAIL) || contains(file, learned))) {
                    replace(file, log.getValue());
                } else if (!lines.get().isEmpty()) {
                    Files.write(PrivateFile.ensure(file), bytes(lines.get()), StandardOpenOption.APPEND);
                }
            }
        } catch (IOException noRoom) {
            // write() tries again with all lines, and reports a failure.
            following.ifPresent(task -> task.cancel(false));
        }
    }

    private List<String> learnSecrets() {
        Set<String> before = hidden;
        hidden = names.hidden();
        if (!hidden.equals(before)) {
            redaction = new Redaction(hidden);
        }
        return hidden.stream().filter(secret -> !before.contains(secret)).toList();
    }

    private static boolean contains(Path file, List<String> secrets) throws IOException {
        return !secrets.isEmpty()
                && new Redaction(secrets).occursIn(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
    }

    /** Writes the final files. Losing them is no reason to fail a run. */
    synchronized void write() {
        ended = true;
        following.ifPresent(task -> task.cancel(false));
        if (folder.isEmpty() || logs.isEmpty()) {
            return;
        }
        learnSecrets();
        try {
            Files.createDirectories(folder.get());
            for (Map.Entry<Integer, NodeLog> log : logs.entrySet()) {
                replace(folder.get().resolve(file(log.getKey())), log.getValue());
            }
        } catch (IOException lost) {
            System.err.println("Longhaul could not write the node logs to " + folder.get() + ": " + lost);
        }
    }

    private void replace(Path file, NodeLog log) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".next");
        try {
            Files.write(PrivateFile.ensure(next), bytes(log.takeAll()));
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(next);
        }
    }

    private byte[] bytes(List<String> lines) {
        return lines.stream().map(redaction::apply).collect(Collectors.joining("\n", "", "\n"))
                .getBytes(StandardCharsets.UTF_8);
    }
}
