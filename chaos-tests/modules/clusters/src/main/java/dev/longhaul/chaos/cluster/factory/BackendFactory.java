package dev.longhaul.chaos.cluster.factory;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.place.NodeClasses;
import dev.longhaul.chaos.cluster.real.RealBackend;
import dev.longhaul.chaos.cluster.simulated.SimulatedBackend;
import dev.longhaul.chaos.engine.EngineException;
import dev.longhaul.chaos.engine.Host;
import dev.longhaul.chaos.engine.ImageNames;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.runtime.NodeRuntimes;
import dev.longhaul.chaos.runtime.ProcessProvider;
import dev.longhaul.chaos.runtime.RuntimeProvider;
import dev.longhaul.chaos.simulation.invariant.Invariants;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Opens the backend for a value of {@code -Dcluster}: the simulation, or real nodes on a registered runtime. */
public final class BackendFactory {
    private BackendFactory() {
    }

    public static List<String> names() {
        return Stream.of(Stream.of(Backend.AUTO), NodeRuntimes.ALL.stream().map(RuntimeProvider.Type::name),
                Stream.of(Backend.SIMULATED)).flatMap(names -> names).toList();
    }

    public static Set<FaultKind> supports(String name) {
        Set<FaultKind> kinds = EnumSet.allOf(FaultKind.class);
        NodeRuntimes.named(name).ifPresent(type -> kinds.retainAll(type.faults()));
        kinds.removeIf(kind -> (kind.needsPackets() || kind.needsProduct()) && !NodeRuntimes.canRunImages(name));
        return Collections.unmodifiableSet(kinds);
    }

    public static Backend processesOfOthers() {
        return new RealBackend(new NodeRuntimes.Choice(new ProcessProvider(NodeClasses.ofHarness(), false)));
    }

    public static Backend open(String name, ImageNames images) {
        if (!names().contains(name)) {
            throw new IllegalArgumentException(
                    "unknown backend '" + name + "' (valid backends: " + String.join(", ", names()) + ")");
        }
        if (name.equals(Backend.SIMULATED)) {
            return Backend.simulated(Invariants::all);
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
}
