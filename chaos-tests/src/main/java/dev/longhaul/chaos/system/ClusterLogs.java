package dev.longhaul.chaos.system;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The logs of the processes of one cluster. They stay in memory until the cluster ends: no disk write disturbs a
 * measurement, and a secret that a product printed before Longhaul learned it never reaches a file.
 */
final class ClusterLogs {
    private final ClusterNames names;
    private final Map<Integer, NodeLog> logs = new ConcurrentSkipListMap<>();
    private Optional<Path> folder;

    /** @param folder empty if there is no run directory: the logs are then kept only after a failure */
    ClusterLogs(ClusterNames names, Optional<Path> folder) {
        this.names = names;
        this.folder = folder;
    }

    /** Takes the lines of the next start of a process. */
    Consumer<String> nextStart(int process) {
        return log(process).nextStart();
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
        return new LogExcerpt(log(process).sinceLastStart(), names.redaction()::applyToLog);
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

    /** Writes the files. Losing them is no reason to fail a run. */
    synchronized void write() {
        if (folder.isEmpty() || logs.isEmpty()) {
            return;
        }
        Redaction redaction = names.redaction();
        try {
            Files.createDirectories(folder.get());
            for (Map.Entry<Integer, NodeLog> log : logs.entrySet()) {
                Files.write(folder.get().resolve(file(log.getKey())), bytes(log.getValue().lines(), redaction));
            }
        } catch (IOException lost) {
            System.err.println("Longhaul could not write the node logs to " + folder.get() + ": " + lost);
        }
    }

    private static byte[] bytes(List<String> lines, Redaction redaction) {
        return lines.stream().map(redaction::applyToLog).collect(Collectors.joining("\n", "", "\n"))
                .getBytes(StandardCharsets.UTF_8);
    }
}
