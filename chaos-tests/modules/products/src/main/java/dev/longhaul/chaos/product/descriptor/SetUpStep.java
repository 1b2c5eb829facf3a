package dev.longhaul.chaos.product.descriptor;

import com.fasterxml.jackson.core.JsonPointer;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.text.yaml.Fields;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A request that is made once, after the nodes of a new cluster have started, and again until it is answered as it should be.
 *
 * @param at who is asked
 * @param restart whether a node that starts again is asked, too
 * @param restored whether it is asked again when a fault is over: the next one waits for the answer
 * @param until which answer ends it
 * @param within nanoseconds until the set-up has failed
 * @param captures what of the answer later texts have as {@code ${secret.NAME}}, by name
 * @param every nanoseconds after which a login is repeated; 0 for never
 * @param when the key {@code if}
 */
public record SetUpStep(At at, boolean restart, boolean restored, Ask ask, Condition until, long within,
        Map<String, Capture> captures, long every, Optional<Condition> when) {
    /** A step that is always sent. */
    public SetUpStep(At at, boolean restart, boolean restored, Ask ask, Condition until, long within,
            Map<String, Capture> captures, long every) {
        this(at, restart, restored, ask, until, within, captures, every, Optional.empty());
    }

    /** A step that keeps only JSON fields, and has no interval. */
    public SetUpStep(At at, boolean restart, boolean restored, Ask ask, Condition until, long within,
            Map<String, JsonPointer> keep) {
        this(at, restart, restored, ask, until, within, keep.keySet().stream()
                .collect(Collectors.toMap(name -> name, name -> new Capture(keep.get(name)))), 0);
    }

    /** Returns the place of each kept value, which is the whole response unless the value is a JSON field. */
    public Map<String, JsonPointer> keep() {
        Map<String, JsonPointer> places = new LinkedHashMap<>();
        captures.forEach((name, capture) -> places.put(name, capture.pointer().orElse(JsonPointer.empty())));
        return places;
    }

    /** Reads the key {@code every} of a step. */
    static long interval(Fields step) {
        if (step.has("every") && !step.has("keep")) {
            throw step.error("every", "this key repeats a login, but the step keeps no value. Add 'keep'.");
        }
        return step.has("every") ? step.duration("every", 1_000_000_000, 86_400_000_000_000L) : 0;
    }

    /** Describes a response without its body, which may have a secret that Longhaul does not know yet. */
    public String outline(HttpAnswer answer) {
        List<String> missing = captures.keySet().stream()
                .filter(name -> answer.status() / 100 == 2 && captures.get(name).from(answer).isEmpty()).toList();
        return "status " + answer.status()
                + (missing.isEmpty() ? "" : ", with no value for " + String.join(", ", missing) + " under 'keep'");
    }

    /** Who is asked. */
    public enum At {
        /** The first voter. */
        FIRST,
        /** Every node, one after the other. */
        EACH,
        /** One after the other until one answers as it should, where nobody knows who leads. */
        ANY
    }

    /**
     * Whether this step resends an accepted unseal key. A joining OpenBao node unseals in the background, so a second
     * key unseals it twice. It can then miss the loss of its leadership and stay active.
     */
    boolean repeatsUnseal() {
        return ask.path().text().endsWith("/sys/unseal") && until.where().containsKey(JsonPointer.compile("/sealed"));
    }

    /** Whether the request is known to change nothing. */
    public boolean onlyWaits() {
        return ask.onlyReads();
    }

    /** Returns this step with at least so many nanoseconds. */
    public SetUpStep withinAtLeast(long nanos) {
        return new SetUpStep(at, restart, restored, ask, until, Math.max(within, nanos), captures, every, when);
    }

    SetUpStep onlyIf(Optional<Condition> condition) {
        return new SetUpStep(at, restart, restored, ask, until, within, captures, every, condition);
    }

    /** Returns the position of this very step, or -1. Equal steps may have different targets. */
    public int indexIn(List<SetUpStep> steps) {
        return IntStream.range(0, steps.size()).filter(index -> steps.get(index) == this).findFirst().orElse(-1);
    }

    /** Adjacent steps with one interval are one login if the later ones depend on the earlier ones. */
    public static List<List<SetUpStep>> logins(List<SetUpStep> steps) {
        List<List<SetUpStep>> all = new ArrayList<>();
        for (SetUpStep step : steps) {
            List<SetUpStep> last = all.isEmpty() ? List.of() : all.get(all.size() - 1);
            if (step.when().isPresent() && (step.every() == 0 || last.get(0).every() > 0)
                    || last.stream().anyMatch(earlier -> earlier.every() == step.every()
                            && step.ask().secrets().anyMatch(earlier.captures()::containsKey))) {
                last.add(step);
            } else {
                all.add(new ArrayList<>(List.of(step)));
            }
        }
        return all.stream().filter(login -> login.get(0).every() > 0).toList();
    }
}
