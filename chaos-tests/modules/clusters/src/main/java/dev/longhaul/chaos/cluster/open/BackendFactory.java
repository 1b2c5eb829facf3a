package dev.longhaul.chaos.cluster.open;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Installation;
import dev.longhaul.chaos.cluster.Measured;
import dev.longhaul.chaos.cluster.Operator;
import dev.longhaul.chaos.cluster.existing.InstalledBackend;
import dev.longhaul.chaos.cluster.real.RealBackend;
import dev.longhaul.chaos.cluster.runtime.NodeClasses;
import dev.longhaul.chaos.cluster.runtime.NodeRuntimes;
import dev.longhaul.chaos.cluster.runtime.ProcessProvider;
import dev.longhaul.chaos.cluster.runtime.RuntimeProvider;
import dev.longhaul.chaos.cluster.simulated.SimulatedBackend;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.Host;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.simulator.Invariant;
import dev.longhaul.chaos.simulator.invariant.Invariants;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Opens the backend for a value of {@code -Dcluster}: the simulation, or real nodes on a registered runtime. */
public final class BackendFactory {
    private BackendFactory() {
    }

    /** What {@link #open} takes. */
    public static List<String> names() {
        return Stream.of(Stream.of(Backend.AUTO), NodeRuntimes.ALL.stream().map(RuntimeProvider.Type::name),
                Stream.of(Backend.SIMULATED)).flatMap(names -> names).toList();
    }

    /**
     * The faults that a backend's runtime permits, without opening the backend. The network and the system under test
     * can restrict them further.
     *
     * @param name one of {@link #names()}
     */
    public static Set<FaultKind> supports(String name) {
        Set<FaultKind> kinds = EnumSet.allOf(FaultKind.class);
        NodeRuntimes.named(name).ifPresent(type -> kinds.retainAll(type.faults()));
        kinds.removeIf(kind -> (kind.needsPackets() || kind.needsProduct()) && !NodeRuntimes.canRunImages(name));
        return Collections.unmodifiableSet(kinds);
    }

    /**
     * Opens a backend for local processes that are not built-in nodes, so it prepares none of those.
     *
     * @throws ClusterFailure if this machine cannot carry it
     */
    public static Backend processesOfOthers() {
        return new RealBackend(new NodeRuntimes.Choice(new ProcessProvider(NodeClasses.ofHarness(), false)));
    }

    /**
     * Opens a backend.
     *
     * @param name one of {@link #names()}; {@code auto} takes the best real backend, or else the simulation
     * @param images what containers are made of; looked at only where there are containers
     * @throws IllegalArgumentException if there is no such backend
     * @throws EngineException if containers were asked for and cannot be had, with the cure
     * @throws ClusterFailure if this machine cannot carry it
     */
    public static Backend open(String name, ImageNames images) {
        if (!names().contains(name)) {
            throw new IllegalArgumentException(
                    "unknown backend '" + name + "' (valid backends: " + String.join(", ", names()) + ")");
        }
        if (name.equals(Backend.SIMULATED)) {
            return simulated(Invariants::all);
        }
        NodeRuntimes.Choice choice;
        try {
            choice = NodeRuntimes.choose(name, new NodeRuntimes.Options(images));
        } catch (EngineException missing) {
            if (!name.equals(Backend.AUTO) || Host.isWindows()) {
                throw missing;
            }
            return new SimulatedBackend(Invariants::all, Map.of(), 0,
                    "fallback, because real nodes need Linux or containers: " + missing.getMessage());
        }
        return new RealBackend(choice);
    }

    /**
     * A system that already runs.
     *
     * @throws IllegalArgumentException if something has to be done by hand and nobody is there
     */
    public static Backend at(Installation installation, Operator operator) {
        installation.byHand().filter(action -> !operator.hasHands()).ifPresent(action -> {
            throw new IllegalArgumentException(
                    "the step '" + action.text() + "' must be done manually, but Longhaul has no terminal on which to"
                            + " prompt for it. Start the run in a terminal with 'java -jar longhaul.jar decision'.");
        });
        if (Host.isWindows() && installation.runbooks().values().stream()
                .flatMap(runbook -> runbook.actions().values().stream()).flatMap(List::stream)
                .anyMatch(action -> action.command().isPresent())) {
            throw new IllegalArgumentException("on Windows, the commands for an existing cluster need WSL2. Run"
                    + " Longhaul in a WSL2 shell.");
        }
        return new InstalledBackend(installation, operator);
    }

    /**
     * Virtual time.
     *
     * @param invariants that each cluster of so many nodes is held to
     */
    public static Backend simulated(IntFunction<List<Invariant>> invariants) {
        return simulated(invariants, Map.of());
    }

    /**
     * The same, with links and disks that are not just as usual.
     *
     * @param measured by the name of a world
     */
    public static Backend simulated(IntFunction<List<Invariant>> invariants, Map<String, Measured> measured) {
        return simulated(invariants, measured, 0);
    }

    /**
     * The same, as if it had had clusters already.
     *
     * @param clusters how many: the names of the next ones go on from there
     */
    public static Backend simulated(IntFunction<List<Invariant>> invariants, Map<String, Measured> measured,
            int clusters) {
        return new SimulatedBackend(invariants, measured, clusters);
    }
}
