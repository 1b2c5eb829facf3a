package dev.longhaul.chaos.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** What a run keeps beside its lines: facts that its figures are to be read with, and what programs that ask its nodes have printed. */
public final class RunNotes {
    private final Map<String, Map<String, String>> facts = new TreeMap<>();
    private final Map<List<String>, Integer> counts = new ConcurrentHashMap<>();
    private final Map<String, CappedLog> printed = new ConcurrentHashMap<>();
    private volatile Optional<Path> directory = Optional.empty();

    /** From now on files are kept in this run directory; before, nothing is. */
    public void keepIn(Path run) {
        directory = Optional.of(run);
    }

    /** The run directory; empty if nothing is kept. */
    public Optional<Path> directory() {
        return directory;
    }

    /** Removes secrets that programs printed before they were known. */
    public void redactPrinted(UnaryOperator<String> redaction) {
        printed.values().forEach(log -> log.rewrite(redaction));
    }

    /**
     * Tells a fact, in place of what was told of the same.
     *
     * @param name under which {@code run.json} has it
     * @param of what it is about, for people; a fact can be told of several
     */
    public void tell(String name, String of, String text) {
        synchronized (facts) {
            facts.computeIfAbsent(name, first -> new TreeMap<>()).put(of, text);
        }
    }

    /** Tells something that may happen again, with how often it has in the whole run. */
    public void count(String name, String of, String last) {
        int times = counts.merge(List.of(name, of), 1, Integer::sum);
        tell(name, of, times + (times == 1 ? " time" : " times") + ", most recently because " + last);
    }

    /** All facts, by name. */
    public Map<String, String> facts() {
        synchronized (facts) {
            return facts.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey,
                    fact -> fact.getValue().entrySet().stream().map(one -> one.getKey() + ": " + one.getValue())
                            .collect(Collectors.joining("; "))));
        }
    }

    /** Those facts and others. */
    public Map<String, String> with(Map<String, String> others) {
        Map<String, String> all = new TreeMap<>(others);
        all.putAll(facts());
        return all;
    }

    /** What a program prints beside its answers; programs of one name share it. */
    public CappedLog printed(String name) {
        return printed.computeIfAbsent(name.replaceAll("[^A-Za-z0-9._-]+", "-"),
                file -> new CappedLog(() -> directory.map(run -> run.resolve("clients").resolve(file + ".log"))));
    }
}
