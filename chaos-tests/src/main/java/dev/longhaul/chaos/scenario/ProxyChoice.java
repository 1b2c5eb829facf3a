package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.engine.LinkServer;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Trouble;
import dev.longhaul.chaos.schedule.ScheduleChoice;
import dev.longhaul.regions.World;
import java.util.List;
import java.util.Optional;

/** Chooses the proxy between containers. */
final class ProxyChoice {
    private ProxyChoice() {
    }

    /**
     * Returns empty where the default applies. In a run with a product, all systems get the same proxy.
     *
     * @throws BadChoice if the proxy that the user chose cannot serve the run
     */
    static Optional<LinkServer> of(SettingValues values, String backend, List<SystemChoice> systems,
            List<World> worlds, List<ScheduleChoice> schedules) {
        boolean loss = worlds.stream().flatMap(world -> world.loss().values().stream()).anyMatch(share -> share > 0)
                || schedules.stream().anyMatch(ProxyChoice::losesPackets);
        if (values.has(Settings.LINKS)) {
            return Optional.of(chosen(values.get(Settings.LINKS), backend, loss));
        }
        if (loss) {
            return Optional.of(LinkServer.LONGHAUL);
        }
        return systems.stream().allMatch(SystemChoice::isOwnNode)
                ? Optional.empty()
                : Optional.of(values.has(Settings.IMAGE_TOXIPROXY) ? LinkServer.TOXIPROXY : LinkServer.LONGHAUL);
    }

    private static LinkServer chosen(String name, String backend, boolean loss) {
        LinkServer proxy = LinkServer.of(name);
        if (!List.of("auto", "containers").contains(backend)) {
            throw new BadChoice(Settings.LINKS.name(), name, "this property selects the proxy between containers. Use"
                    + " -Dcluster=containers, or remove the property.");
        }
        if (loss && proxy != LinkServer.LONGHAUL) {
            throw new BadChoice(Settings.LINKS.name(), name, "the topology or a fault loses a percentage of packets,"
                    + " which only the embedded proxy can emulate. Use -Dproxy=longhaul, or remove the property.");
        }
        return proxy;
    }

    private static boolean losesPackets(ScheduleChoice choice) {
        return choice instanceof ScheduleChoice.Given file && file.schedule().steps().stream().anyMatch(
                step -> step.fault() instanceof Fault.OnLinks on && on.trouble() instanceof Trouble.PacketLoss);
    }
}
