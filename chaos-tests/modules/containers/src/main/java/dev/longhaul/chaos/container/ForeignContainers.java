package dev.longhaul.chaos.container;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tests by its ID whether a container of the engine belongs to anything but one run. For use by one thread. */
public final class ForeignContainers implements Predicate<String> {
    private final Engine engine;
    private final String run;
    private final Map<String, Boolean> known = new HashMap<>();
    private final Map<String, String> clusters = new HashMap<>();

    /** @param run the run's label */
    public ForeignContainers(Engine engine, String run) {
        this.engine = engine;
        this.run = run;
    }

    /** A container that the engine does not list may be nested in one of the run's, so it is not foreign. */
    @Override
    public boolean test(String id) {
        try {
            if (!known.containsKey(id)) {
                EngineException.translating("listing the containers",
                        () -> engine.client().listContainersCmd().withShowAll(true).exec())
                        .forEach(container -> learn(container.getId(), container.getLabels()));
            }
            return known.computeIfAbsent(id, unlisted -> false);
        } catch (EngineException unanswered) {
            return false;
        }
    }

    /** Returns the name of the run's cluster that a container belongs to. */
    public Optional<String> cluster(String id) {
        return test(id) ? Optional.empty() : Optional.ofNullable(clusters.get(id));
    }

    private void learn(String id, Map<String, String> labels) {
        known.put(id, !isOurs(labels));
        Stream.of(Engine.CLUSTER_LABEL, Sweep.PROJECT_LABEL).filter(any -> isOurs(labels)).map(key -> labels.get(key))
                .filter(name -> name != null && name.startsWith(Owner.projectPrefix(run))).findFirst()
                .ifPresent(name -> clusters.put(id, name.substring(Owner.projectPrefix(run).length())));
    }

    private boolean isOurs(Map<String, String> labels) {
        return labels != null && (run.equals(labels.get(Engine.LABEL))
                || labels.getOrDefault(Sweep.PROJECT_LABEL, "").startsWith(Owner.projectPrefix(run)));
    }
}
