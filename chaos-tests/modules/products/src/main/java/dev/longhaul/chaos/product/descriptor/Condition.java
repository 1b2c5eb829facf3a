package dev.longhaul.chaos.product.descriptor;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import dev.longhaul.chaos.product.log.HttpAnswer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Which answers are meant. All that is given has to hold.
 *
 * @param statuses HTTP statuses, from and to; none means any
 * @param text is found in the body
 * @param has places at which there is something
 * @param where what stands at a place
 * @param same places at which the same stands
 * @param sizes how many entries the list at a place has
 */
public record Condition(List<Statuses> statuses, Optional<Pattern> text, List<JsonPointer> has,
        Map<JsonPointer, Template> where, List<JsonPointer> same, Map<JsonPointer, Template> sizes) {
    /** A range of HTTP statuses, both ends in it. */
    public record Statuses(int from, int to) {}

    static Condition of(List<Statuses> statuses) {
        return new Condition(statuses, Optional.empty(), List.of(), Map.of(), List.of(), Map.of());
    }

    /** Whether it holds of the answer; the values are those of the names in it. */
    public boolean holds(HttpAnswer answer, Map<String, String> values) {
        boolean status = statuses.isEmpty();
        for (Statuses range : statuses) {
            status |= range.from() <= answer.status() && answer.status() <= range.to();
        }
        // This runs for every response of a load, and most conditions have only a status.
        return status && (text.isEmpty() || text.get().matcher(answer.body()).find())
                && (has.isEmpty() && where.isEmpty() && same.isEmpty() && sizes.isEmpty()
                        || holdsOfJson(answer, values));
    }

    private boolean holdsOfJson(HttpAnswer answer, Map<String, String> values) {
        return has.stream().noneMatch(place -> isNothing(answer.at(place)))
                && where.entrySet().stream()
                        .allMatch(one -> answer.text(one.getKey()).equals(one.getValue().with(values)))
                && same.stream().map(answer::text).distinct().count() <= 1
                && same.stream().map(answer::text).noneMatch(String::isEmpty)
                && sizes.entrySet().stream().allMatch(one -> Integer.toString(answer.at(one.getKey()).size())
                        .equals(one.getValue().with(values)));
    }

    private static boolean isNothing(JsonNode node) {
        return node.isMissingNode() || node.isNull();
    }
}
