package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.engine.LinkServer;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.network.Capability;
import dev.longhaul.chaos.runtime.NodeRuntimes;
import dev.longhaul.chaos.schedule.ScheduleChoice;
import dev.longhaul.regions.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Chooses the proxy between containers. */
final class ProxyChoice {
    private ProxyChoice() {
    }

    /**
     * Returns empty where the default applies. A run whose faults Toxiproxy lacks gets the embedded proxy.
     *
     * @throws BadChoice if the proxy that the user chose cannot serve the run
     */
    static Optional<LinkServer> of(SettingValues values, String backend, List<SystemChoice> systems,
            List<World> worlds, List<ScheduleChoice> schedules) {
        Optional<LinkServer> preferred = preferred(values, systems);
        Optional<String> lacking = lacking(Capability.of(preferred.orElse(LinkServer.TOXIPROXY)), worlds, schedules);
        if (!values.has(Settings.LINKS)) {
            // With 'auto', random schedules draw from all faults.
            boolean drawsAll = backend.equals(Backend.AUTO) && !values.has(Settings.IMAGE_TOXIPROXY)
                    && schedules.stream().anyMatch(ScheduleChoice.Drawn.class::isInstance);
            return lacking.isPresent() || drawsAll ? Optional.of(LinkServer.LONGHAUL) : preferred;
        }
        if (!NodeRuntimes.canRunImages(backend)) {
            throw values.error(Settings.LINKS, "this property selects the proxy between containers. Use"
                    + " -Dcluster=containers, or remove the property.");
        }
        if (lacking.isPresent()) {
            throw values.error(Settings.LINKS, "this network does not support " + lacking.get()
                    + ". Use -Dproxy=longhaul, or remove the property.");
        }
        return preferred;
    }

    /** The faults that {@code -Dfaults=each} stands for. */
    static Set<FaultKind> eachFault(SettingValues values, String backend, List<SystemChoice> systems) {
        return preferred(values, systems).map(Capability::of).map(Capability::faults)
                .orElseGet(() -> ScheduleChoice.defaultFaults(backend));
    }

    /** The choice before any fault is known. In a run with a product, all systems get the same proxy. */
    private static Optional<LinkServer> preferred(SettingValues values, List<SystemChoice> systems) {
        if (values.has(Settings.LINKS)) {
            return Optional.of(LinkServer.of(values.get(Settings.LINKS)));
        }
        return systems.stream().allMatch(SystemChoice::isOwnNode)
                ? Optional.empty()
                : Optional.of(values.has(Settings.IMAGE_TOXIPROXY) ? LinkServer.TOXIPROXY : LinkServer.LONGHAUL);
    }

    /** Names the first topology or fault that needs more than these capabilities. */
    private static Optional<String> lacking(Set<Capability> has, List<World> worlds, List<ScheduleChoice> schedules) {
        List<String> lacking = new ArrayList<>();
        for (World world : worlds) {
            if (!has.contains(Capability.PACKET_LOSS) && world.loss().values().stream().anyMatch(share -> share > 0)) {
                lacking.add("the packet loss of topology " + world.name());
            }
        }
        for (ScheduleChoice choice : schedules) {
            if (choice instanceof ScheduleChoice.Given file) {
                file.schedule().steps().forEach(step -> Capability.lacking(has, step.fault()).ifPresent(lacking::add));
            } else if (choice instanceof ScheduleChoice.Named named && !Capability.faults(has).contains(named.kind())) {
                lacking.add("the fault '" + named.word() + "'");
            }
        }
        return lacking.stream().findFirst();
    }
}
