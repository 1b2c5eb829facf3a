package dev.longhaul.chaos.container;

import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The state of a Compose service's container.
 *
 * @param startedAt changes with each start; empty before the first
 */
public record ServiceState(String startedAt, boolean running, long exitCode) {
    /**
     * Returns the states of services by their names.
     *
     * @param neighbor the id of any container of the services' cluster
     */
    public static Map<String, ServiceState> of(Engine engine, String neighbor, Collection<String> services) {
        return EngineException.translating("inspecting the services", () -> {
            String cluster = engine.client().inspectContainerCmd(neighbor).exec().getConfig().getLabels()
                    .get(Engine.CLUSTER_LABEL);
            Map<String, ServiceState> states = new LinkedHashMap<>();
            for (String service : services) {
                ContainerState state = engine.client().inspectContainerCmd(cluster + "-" + service).exec().getState();
                states.put(service, new ServiceState("created".equals(state.getStatus()) ? "" : state.getStartedAt(),
                        Boolean.TRUE.equals(state.getRunning()), state.getExitCodeLong()));
            }
            return states;
        });
    }
}
