package dev.longhaul.chaos.mutants;

import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The fuzzer over a core that may be a mutant.
 *
 * @param fuzzer its class, in a class loader of its own
 */
record Fuzzing(Class<?> fuzzer) {
    private static final String FUZZER = "dev.longhaul.chaos.simulator.fuzz.Fuzzer";

    /** @param mutated classes to put before the real ones; with none, this fuzzes the core as it is */
    static Fuzzing of(Map<String, byte[]> mutated) {
        try {
            return new Fuzzing(new MutantLoader(mutated).loadClass(FUZZER));
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * The first violation in the worlds of the seeds from {@code fromSeed} on; empty if there is none.
     *
     * @param forNanos how long to go on at most
     */
    Optional<Caught> search(long fromSeed, int seeds, long forNanos) {
        return Optional.ofNullable((String) call(null, fuzzer, "firstViolation", fromSeed, seeds, forNanos))
                .map(Caught::parse);
    }

    /** Numbers of the steps that are left of the seed's schedule when its violation has been shrunk. */
    List<Integer> shrunk(long seed) {
        Object found = call(null, fuzzer, "play", seed);
        Object least = call(null, fuzzer, "shrink", found);
        return this.<Optional<List<Integer>>>call(least, least.getClass(), "kept")
                .orElseThrow(() -> new AssertionError("nothing was left out"));
    }

    /** How many steps the seed's schedule has. */
    int steps(long seed) {
        return this.<List<String>>call(null, fuzzer, "steps", seed, Optional.empty()).size();
    }

    /** What is violated when these steps of the seed's schedule alone are done; empty if nothing is. */
    String invariant(long seed, List<Integer> kept) {
        Consumer<String> nobody = line -> {};
        Object found = call(null, fuzzer, "replay", seed, Optional.of(kept), nobody);
        return call(found, found.getClass(), "invariant");
    }

    /** The only public method of this name with so many parameters. */
    @SuppressWarnings("unchecked")
    private <T> T call(Object on, Class<?> of, String name, Object... arguments) {
        try {
            return (T) Stream.of(of.getMethods())
                    .filter(method -> method.getName().equals(name) && method.getParameterCount() == arguments.length)
                    .findFirst().orElseThrow(() -> new IllegalStateException("no public " + of + "." + name))
                    .invoke(on, arguments);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(of + "." + name + " must be public", e);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(name + " failed", e.getCause());
        }
    }
}
