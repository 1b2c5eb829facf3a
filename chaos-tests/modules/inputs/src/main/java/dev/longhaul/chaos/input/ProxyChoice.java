package dev.longhaul.chaos.input;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.network.Capability;
import dev.longhaul.chaos.cluster.runtime.NodeRuntimes;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.input.schedule.ScheduleChoice;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.DisturbanceKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Chooses the links between containers, and their images. */
final class ProxyChoice {
    private ProxyChoice() {
    }

    /**
     * Returns the user's links, or else the first of Toxiproxy, the embedded proxy and packet links that supports the
     * run's faults. A run with a product prefers packet links, and so does one that measures recovery.
     *
     * @throws BadChoice if the links that the user chose cannot serve the run
     */
    static ImageNames of(SettingValues values, String backend, List<SystemChoice> systems, List<World> worlds,
            List<ScheduleChoice> schedules) {
        Optional<LinkServer> preferred = preferred(values, systems);
        Set<Capability> has = Capability.of(preferred.orElse(LinkServer.TOXIPROXY));
        Optional<String> lacking = lacking(has, worlds, schedules).or(() -> Optional.of("-Ddisturbances=loss")
                .filter(any -> DisturbanceChoices.chosen(values).contains(DisturbanceKind.LOSS)
                        && !has.contains(Capability.PACKET_LOSS)));
        boolean faultsNeedPackets = lacking(Capability.of(LinkServer.LONGHAUL), worlds, schedules).isPresent();
        if (values.has(Settings.LINKS)) {
            if (!NodeRuntimes.canRunImages(backend)) {
                throw values.error(Settings.LINKS, "this property selects the links between containers. Use"
                        + " -Dcluster=containers, or remove the property.");
            }
            if (lacking.isPresent()) {
                throw values.error(Settings.LINKS, "this network does not support " + lacking.get() + ". Use "
                        + (faultsNeedPackets ? "-Dlinks=packets" : "-Dproxy=longhaul") + ", or remove the property.");
            }
            return images(values, systems, preferred, false);
        }
        boolean prefersPackets = preferred.equals(Optional.of(LinkServer.LONGHAUL)) || values.has(Settings.FILL)
                || values.get(Settings.SUITES).contains(Suite.RECOVERY) && !values.has(Settings.IMAGE_TOXIPROXY)
                || systems.stream()
                        .flatMap(system -> system.running().stream())
                        .anyMatch(system -> system.descriptor().needsPackets());
        if (NodeRuntimes.canRunImages(backend) && (faultsNeedPackets || prefersPackets)) {
            return images(values, systems, Optional.of(LinkServer.PACKETS), !faultsNeedPackets);
        }
        // With 'auto', random schedules draw from all faults.
        boolean drawsAll = backend.equals(Backend.AUTO) && !values.has(Settings.IMAGE_TOXIPROXY)
                && schedules.stream().anyMatch(ScheduleChoice.Drawn.class::isInstance);
        return images(values, systems, lacking.isPresent() || drawsAll ? Optional.of(LinkServer.LONGHAUL) : preferred,
                false);
    }

    private static ImageNames images(SettingValues values, List<SystemChoice> systems, Optional<LinkServer> links,
            boolean mayFallBack) {
        boolean routerOnly = links.equals(Optional.of(LinkServer.PACKETS)) && !systems.isEmpty() && systems.stream()
                .allMatch(system -> system.described().filter(DescribedSystem::needsRouterOnly).isPresent());
        return new ImageNames(values.find(Settings.IMAGE_NODE), values.find(Settings.IMAGE_TOXIPROXY),
                values.find(Settings.IMAGE_JRE), links, values.find(Settings.IMAGE_LINKS),
                values.find(Settings.IMAGE_PACKETS), mayFallBack, routerOnly);
    }

    /** The faults that {@code -Dfaults=each} stands for. */
    static Set<FaultKind> eachFault(SettingValues values, String backend, List<SystemChoice> systems) {
        return preferred(values, systems).map(Capability::of).map(Capability::faults)
                .orElseGet(() -> ScheduleChoice.defaultFaults(backend));
    }

    /** The links that the run can count on before any fault is known. All systems of a run get the same links. */
    private static Optional<LinkServer> preferred(SettingValues values, List<SystemChoice> systems) {
        if (values.has(Settings.LINKS)) {
            return Optional.of(LinkServer.of(values.get(Settings.LINKS)));
        }
        return systems.stream().noneMatch(SystemChoice::needsContainers)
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
            if (!has.contains(Capability.PACKETS) && !world.packets().isEmpty()) {
                lacking.add("the key 'packets' of topology " + world.name());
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
