package dev.longhaul.chaos.product.tuning;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A test of parsed entries. The resource {@code common.yaml} describes the syntax. */
record Condition(List<Clause> clauses) {
    private record Clause(boolean wanted, Pattern key, Pattern value) {
        boolean matches(Entry entry) {
            return key.matcher(entry.key()).matches() && value.matcher(entry.value()).matches();
        }
    }

    /** An empty text always holds. */
    static Condition of(String text) {
        return new Condition(Stream.of(text.split(" and ")).filter(clause -> !clause.isEmpty()).map(clause -> {
            String[] parts = clause.replaceFirst("^not ", "").split(" = ");
            return new Clause(!clause.startsWith("not "), Pattern.compile(parts[0]),
                    Pattern.compile(parts.length == 1 ? ".*" : parts[1], Pattern.DOTALL | Pattern.CASE_INSENSITIVE));
        }).toList());
    }

    boolean holds(List<Entry> entries) {
        return clauses.stream().allMatch(clause -> entries.stream().anyMatch(clause::matches) == clause.wanted);
    }

    /** Whether a clause is about this key alone. */
    boolean names(Entry entry) {
        return clauses.stream().anyMatch(clause -> clause.key.pattern().equals(entry.key()));
    }

    boolean holds(YamlTree node) {
        return clauses.isEmpty() || holds(node.entries());
    }
}
