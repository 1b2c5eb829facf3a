package dev.longhaul.chaos.mutants;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.longhaul.chaos.simulator.fuzz.Fuzzer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * One planted bug.
 *
 * @param name of its file, without {@code .yaml}
 * @param what the bug in one sentence
 * @param file the source it is planted in, relative to the sources of the node module, or of the simulator
 * @param snippet exact text of that source, which it has once
 * @param replacement what takes its place; may be empty
 * @param caught how it is found; empty as long as nobody has searched
 */
record Mutant(String name, String what, String file, String snippet, String replacement, Optional<Caught> caught) {
    private static final String SUFFIX = ".yaml";
    private static final YAMLMapper YAML = YAMLMapper.builder().enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
            .build();

    /** The keys of a mutant's file; {@code paxos} names one of the node's own tests, in the place of the first four. The last three are written by the search. */
    private record Data(String paxos, String what, String file, String snippet, String replacement, String invariant,
            Long seed, Long events) {}

    /** @throws IllegalArgumentException if the file has an unknown key, one twice, or not those it needs */
    static Mutant read(Path yaml) throws IOException {
        Data own = data(yaml);
        Data data = own.paxos() == null ? own : data(SourceTree.find().paxosMutants().resolve(own.paxos() + SUFFIX));
        if (data.what() == null || data.file() == null || data.snippet() == null || data.replacement() == null) {
            throw new IllegalArgumentException(
                    yaml.getFileName() + " is no mutant: it needs 'what', 'file', 'snippet' and 'replacement'");
        }
        String fileName = yaml.getFileName().toString();
        return new Mutant(fileName.substring(0, fileName.length() - SUFFIX.length()), data.what(), data.file(),
                data.snippet(), data.replacement(), caught(fileName, own));
    }

    private static Data data(Path yaml) throws IOException {
        try {
            return YAML.readValue(Files.readString(yaml), Data.class);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(yaml.getFileName() + " is no mutant: " + e.getMessage(), e);
        }
    }

    private static Optional<Caught> caught(String fileName, Data data) {
        if (data.invariant() == null && data.seed() == null && data.events() == null) {
            return Optional.empty();
        }
        if (data.invariant() == null || data.seed() == null || data.events() == null) {
            throw new IllegalArgumentException(
                    fileName + " has some of 'invariant', 'seed' and 'events'; it needs all of them or none");
        }
        return Optional.of(new Caught(data.invariant(), data.seed(), data.events()));
    }

    /** Where a search for it begins: a seed tells which protocol the nodes run. */
    long firstSeed() {
        return file.contains("axos") ? Fuzzer.FIRST_PAXOS_SEED : Fuzzer.FIRST_SEED;
    }

    /**
     * The source with the bug in it.
     *
     * @throws IllegalArgumentException if {@code source} does not have the snippet exactly once
     */
    String plantedIn(String source) {
        int first = source.indexOf(snippet);
        if (snippet.isEmpty() || first < 0) {
            throw new IllegalArgumentException("mutant " + name + ": its snippet is not in " + file
                    + "; the source has changed, so the mutant must follow it");
        }
        if (source.indexOf(snippet, first + 1) >= 0) {
            throw new IllegalArgumentException("mutant " + name + ": its snippet is in " + file
                    + " more than once; make it longer until it is there once");
        }
        return source.substring(0, first) + replacement + source.substring(first + snippet.length());
    }

    @Override
    public String toString() {
        return name;
    }
}
