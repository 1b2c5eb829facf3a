package dev.longhaul.chaos.junit;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.junit.service.NodeObject;
import dev.longhaul.chaos.junit.service.NodeProgram;
import dev.longhaul.chaos.junit.service.NodeService;
import dev.longhaul.chaos.junit.service.ServiceSystem;
import dev.longhaul.results.record.Cell;
import java.util.List;
import java.util.Optional;
import org.junit.platform.commons.support.ReflectionSupport;

/** The service that an annotation names. */
final class Services {
    private Services() {
    }

    /**
     * Empty if it names none.
     *
     * @throws org.junit.jupiter.api.extension.ExtensionConfigurationException if there cannot be one
     */
    static Optional<ServiceSystem> of(Place place) {
        LonghaulCluster asked = place.annotation();
        Class<? extends NodeService> type = asked.service();
        if (type.equals(NodeService.class)) {
            return Optional.empty();
        }
        if (!asked.system().equals(Cell.OWN)) {
            throw place.refused("system", '"' + asked.system() + '"', "'system' and 'service' cannot both be set."
                    + " Remove one of them.",
                    null);
        }
        if (!asked.timeouts().isEmpty()) {
            throw place.refused("timeouts", '"' + asked.timeouts() + '"',
                    "Longhaul cannot set the timeouts of a custom service. Remove 'timeouts', and configure them in the"
                            + " code that starts the service.",
                    null);
        }
        if (List.of(NodeProgram.class, NodeObject.class).contains(type)) {
            throw place.refused("service", type.getSimpleName() + ".class", "this is an interface. Specify a class that"
                    + " implements it.", null);
        }
        try {
            return Optional.of(new ServiceSystem(ReflectionSupport.newInstance(type)));
        } catch (Exception impossible) {
            throw place.refused("service", type.getSimpleName() + ".class",
                    "cannot instantiate the service. It must be a top-level or static class with a no-argument"
                            + " constructor. Cause: " + impossible,
                    impossible);
        }
    }

    /**
     * Where a service runs, for the backend that was asked for.
     *
     * @throws BadChoice if it cannot run there
     */
    static String backend(String asked) {
        if (!List.of(Backend.AUTO, Backend.PROCESSES).contains(asked)) {
            throw new BadChoice("cluster", asked,
                    "a custom service runs only as local processes in real time. Set 'cluster' to 'processes', or"
                            + " remove it.");
        }
        return Backend.PROCESSES;
    }
}
