package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.SystemUnderTest;
import dev.longhaul.chaos.cluster.network.Capability;
import dev.longhaul.chaos.cluster.network.Network;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.FaultKind;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The faults of a real cluster: those that its system, its runtime and its network all support.
 *
 * @param runtime the name of the runtime, as given with {@code -Dcluster}
 */
record AvailableFaults(String runtime, Set<FaultKind> runtimeFaults, Network network, SystemUnderTest system) {
    Set<FaultKind> kinds() {
        Set<FaultKind> kinds = Capability.faults(network.supports());
        kinds.retainAll(runtimeFaults);
        kinds.retainAll(system.supports());
        return kinds;
    }

    /** Names the component that lacks the fault, and the fix. Empty if the fault is available. */
    Optional<String> refusal(Fault fault) {
        String lacks = " does not support the fault '" + fault.kind().text() + "'";
        if (!system.supports().contains(fault.kind())) {
            return Optional.of(system.name() + lacks + ". Choose another fault: " + system.supports().stream()
                    .sorted().map(FaultKind::text).collect(Collectors.joining(", ")) + ".");
        }
        if (!runtimeFaults.contains(fault.kind())) {
            return Optional.of("the '" + runtime + "' backend" + lacks + ". Select another backend with -Dcluster.");
        }
        return Capability.lacking(network.supports(), fault).map(lacking -> "the network, " + network.description()
                + ", does not support " + lacking + ". " + (fault.kind().needsPackets()
                        ? "Use containers with -Dlinks=packets (in a JUnit test, -Dlonghaul.links=packets)."
                        : "Use -Dproxy=longhaul (in a JUnit test, -Dlonghaul.proxy=longhaul)."));
    }
}
