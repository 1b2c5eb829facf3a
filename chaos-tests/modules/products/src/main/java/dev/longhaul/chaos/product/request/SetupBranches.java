package dev.longhaul.chaos.product.request;

import dev.longhaul.chaos.product.descriptor.SetUpStep;
import dev.longhaul.chaos.product.log.HttpAnswer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** Applies the key {@code if} to the setup steps of one cluster, by the rules of a {@link RequestRun}. */
public final class SetupBranches {
    private final List<SetUpStep> steps;
    /** The positions of the conditional steps whose condition holds. */
    private final Set<Integer> chosen = ConcurrentHashMap.newKeySet();

    public SetupBranches(List<SetUpStep> steps) {
        this.steps = steps;
    }

    /** Returns whether a response ends its step: it was the expected one, or a following step handles it. */
    public boolean accept(SetUpStep step, HttpAnswer response, boolean expected, Map<String, String> values) {
        List<Integer> following = IntStream.range(step.indexIn(steps) + 1, steps.size())
                .takeWhile(next -> steps.get(next).when().isPresent()).boxed().toList();
        List<Integer> matching = following.stream()
                .filter(next -> steps.get(next).when().orElseThrow().holds(response, values)).toList();
        if (expected ? step.when().isEmpty() : !matching.isEmpty()) {
            following.forEach(chosen::remove);
            chosen.addAll(matching);
        }
        return expected || !matching.isEmpty();
    }

    public boolean skips(SetUpStep step) {
        return step.when().isPresent() && !chosen.contains(step.indexIn(steps));
    }
}
