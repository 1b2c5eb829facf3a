package dev.longhaul.results.record;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The entries of {@link RunHeader#backendFacts()} that describe the container engine. */
public final class EngineFacts {
    public static final String CORES = "engine_cores";
    public static final String MEMORY = "engine_memory";
    /** Present, with the value {@link #REMOTE}, only if the engine does not run on Longhaul's kernel. */
    public static final String LOCATION = "engine_location";
    public static final String REMOTE = "in a VM or on another machine";
    private static final String NAME = "engine";
    public static final List<String> KEYS = List.of(NAME, CORES, MEMORY, LOCATION);

    private EngineFacts() {
    }

    public static boolean isRemote(Map<String, String> facts) {
        return facts.containsKey(LOCATION);
    }

    /** Returns the engine's name, with its size if that is not the host's. */
    public static Optional<String> describe(Map<String, String> facts) {
        return Optional.ofNullable(facts.get(NAME)).map(name -> isRemote(facts)
                ? name + " " + REMOTE + " (" + facts.get(CORES) + " cores, " + facts.get(MEMORY) + ")"
                : name);
    }
}
