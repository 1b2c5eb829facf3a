package dev.longhaul.chaos.cli;

import dev.longhaul.results.safety.history.History;
import dev.longhaul.results.safety.history.Op;
import dev.longhaul.results.safety.history.Op.Function;
import dev.longhaul.results.safety.history.Recording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Notices files of one command that are the logs of different clients of one test, and no histories by themselves. */
final class SiblingLogs {
    private final Reading reading;
    private final List<Path> files;
    private final Map<Path, Set<String>> processes = new HashMap<>();

    SiblingLogs(Reading reading, List<Path> files) {
        this.reading = reading;
        this.files = files;
    }

    /** Names a file with other processes that changes what this history reads; empty if there is none. */
    Optional<String> doubt(Path file, History history) {
        for (Path other : files) {
            if (!other.equals(file) && !processes(other).isEmpty() && !processes(file).isEmpty()
                    && Collections.disjoint(processes(file), processes(other)) && supplies(other, history)) {
                return Optional.of("This file has reads of values that the clients of " + other + " wrote. If both "
                        + "files belong to one test, join them with cat. Otherwise, check this file alone.");
            }
        }
        return Optional.empty();
    }

    private Set<String> processes(Path file) {
        return processes.computeIfAbsent(file, path -> {
            try {
                return Recording.of(path, reading.formatOf(path)).processes();
            } catch (IOException reportedByItsOwnCheck) {
                return Set.of();
            }
        });
    }

    private boolean supplies(Path other, History history) {
        Set<List<Object>> found = history.operations().stream()
                .filter(op -> op.readSomething() || op.function() == Function.CAS)
                .map(op -> Arrays.asList(op.key(), op.readSomething() ? op.result() : part(op, 0)))
                .collect(Collectors.toSet());
        Set<Object> keys = found.stream().map(value -> value.get(0)).collect(Collectors.toSet());
        try {
            return reading.read(other).operations().stream().anyMatch(op -> switch (op.function()) {
                case WRITE, CAS -> found.contains(Arrays.asList(op.key(), part(op, 1)));
                case ADD, APPEND, DELETE -> keys.contains(op.key());
                default -> false;
            });
        } catch (IOException reportedByItsOwnCheck) {
            return false;
        }
    }

    /** The expected (0) or new (1) value of a compare-and-set; the argument of any other operation. */
    private static Object part(Op op, int index) {
        return op.function() == Function.CAS && op.argument() instanceof List<?> pair && pair.size() == 2
                ? pair.get(index)
                : op.argument();
    }
}
