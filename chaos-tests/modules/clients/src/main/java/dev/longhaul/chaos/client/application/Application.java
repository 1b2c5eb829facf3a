package dev.longhaul.chaos.client.application;

import dev.longhaul.text.Nearest;
import dev.longhaul.text.NumberText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What applications ask of a system: its named operations, their mix, and how a client library sends them.
 *
 * @param operations by name, each after those whose values it uses
 * @param mix the weight of each operation
 * @param renewal the operation that renews a lease; the last of its sources grants one
 * @param watch the operation that streams the changes of a key
 */
public record Application(Map<String, Declared> operations, Map<String, Double> mix, ClientPolicy policy,
        Optional<String> renewal, Optional<String> watch) {

    /** Every system has these two operations. Unless it declares them, they are its plain get and put. */
    public static final String READ = "read";
    public static final String WRITE = "write";
    public static final Application PLAIN = new Application(Map.of(), Map.of(READ, 4.0, WRITE, 1.0),
            ClientPolicy.DEFAULT, Optional.empty(), Optional.empty());
    /** The plain get, even if the system declares a read. No declared operation can have this name. */
    static final String GET = "plain get";

    /**
     * A declared operation.
     *
     * @param place its file and line, for errors
     * @param keeps the variables that it takes from its response
     * @param sources the operations whose variables it uses, in the order of their declaration
     */
    public record Declared(String place, List<String> keeps, List<String> sources, boolean usesKey) {}

    public Application {
        mix = new TreeMap<>(mix);
        mix.values().removeIf(weight -> weight == 0);
    }

    /** Returns the error for a name that is not among the valid ones. */
    public static String unknown(String name, List<String> valid) {
        return "unknown operation '" + name + "'" + Nearest.hint(name, valid) + " (valid operations: "
                + String.join(", ", valid) + ")";
    }

    /** Reads the weight of an operation in a mix: a number or a percentage. 0 leaves the operation out. */
    public static double weight(String operation, String text) {
        double weight = NumberText.decimal(text.replaceFirst("%$", "").strip()).orElse(-1);
        if (weight != 0 && (weight < 1e-3 || weight > 1e6)) {
            throw new IllegalArgumentException(
                    "invalid weight '" + text + "' for " + operation + ". Use a percentage, a"
                            + " number from 0.001 to 1000000, or 0 to leave the operation out.");
        }
        return weight;
    }

    /** Reads a mix, and keeps its weights of 0 so that their names can be checked. */
    public static Map<String, Double> weights(Map<String, String> texts) {
        Map<String, Double> weights = new TreeMap<>();
        texts.forEach((name, text) -> weights.put(name, weight(name, text)));
        if (weights.values().stream().allMatch(weight -> weight == 0)) {
            throw new IllegalArgumentException("the mix is empty. Give at least one operation a weight above 0.");
        }
        if (texts.keySet().stream().filter(name -> weights.get(name) > 0).map(name -> texts.get(name).endsWith("%"))
                .distinct().count() > 1) {
            throw new IllegalArgumentException("the mix has both percentages and plain weights. Use one of the two.");
        }
        return weights;
    }

    public List<String> names() {
        return Stream.concat(Stream.of(READ, WRITE).filter(this::isPlain), operations.keySet().stream()).toList();
    }

    public boolean isWatch(String operation) {
        return watch.filter(operation::equals).isPresent();
    }

    /** Returns some operations and all that they depend on, each after those. */
    public List<String> withSources(Collection<String> wanted) {
        return wanted.stream().flatMap(name -> {
            List<String> before = new ArrayList<>(declared(name).sources());
            if (needsWrites(name)) {
                before.add(WRITE);
            }
            return Stream.concat(withSources(before).stream(), Stream.of(name));
        }).distinct().toList();
    }

    /** Returns whether an operation reads keys that Longhaul must write. The write may use what a read keeps. */
    boolean needsWrites(String name) {
        return (isWatch(name) || name.equals(READ)) && declared(name).usesKey() && declared(name).keeps().isEmpty();
    }

    boolean isPlain(String operation) {
        return !operations.containsKey(operation);
    }

    Declared declared(String operation) {
        return isPlain(operation) ? new Declared(operation, List.of(), List.of(), true) : operations.get(operation);
    }
}
