package dev.longhaul.chaos.product.tuning;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A vendor's condition on its settings.
 *
 * @param otherwise the values that the product uses instead if the condition fails
 * @param fix the values that Longhaul suggests then; a rule without them only details another rule's adjustment
 */
record Rule(Formula require, Effect effect, Map<String, Formula> otherwise, Map<String, Formula> fix) {
    /** What the product does if the condition fails. */
    enum Effect {
        ADJUSTED,
        REFUSED,
        UNSUPPORTED
    }

    boolean isBrokenBy(Map<String, Long> values) {
        return require.at(values) == 0;
    }

    /** Applies the assignments of each broken rule in turn. */
    static Map<String, Long> apply(List<Rule> rules, Map<String, Long> given,
            Function<Rule, Map<String, Formula>> assignments) {
        Map<String, Long> values = new LinkedHashMap<>(given);
        for (Rule rule : rules) {
            if (rule.isBrokenBy(values)) {
                Map<String, Long> before = Map.copyOf(values);
                assignments.apply(rule).forEach((name, formula) -> values.put(name, formula.at(before)));
            }
        }
        return values;
    }
}
