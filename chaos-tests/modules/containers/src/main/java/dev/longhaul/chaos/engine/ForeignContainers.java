package dev.longhaul.chaos.engine;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/** Tests by its ID whether a container of the engine belongs to anything but one run. For use by one thread. */
@API(status = API.Status.INTERNAL)
public final class ForeignContainers implements Predicate<String> {
    private final Engine engine;
    private final String run;
    private final Map<String, Boolean> known = new HashMap<>();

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
                        .forEach(container -> known.put(container.getId(), !isOurs(container.getLabels())));
            }
            return known.computeIfAbsent(id, unlisted -> false);
        } catch (EngineException unanswered) {
            return false;
        }
    }

    private boolean isOurs(Map<String, String> labels) {
        return labels != null && (run.equals(labels.get(Engine.LABEL))
                || labels.getOrDefault(Sweep.PROJECT_LABEL, "").startsWith(Owner.projectPrefix(run)));
    }
}
