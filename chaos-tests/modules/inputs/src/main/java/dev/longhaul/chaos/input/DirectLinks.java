package dev.longhaul.chaos.input;

import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.input.schedule.ScheduleChoice;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** What a run can have whose nodes reach each other directly: no distance, and no fault of a link. */
public final class DirectLinks {
    /** A machine adds about as much by itself, one way, ns. */
    private static final long NO_DISTANCE = 500_000;
    private static final String WITHOUT = "-Dproxy=" + LinkServer.NONE.text()
            + " connects the nodes directly, so Longhaul cannot ";

    private DirectLinks() {
    }

    /** Whether the user chose {@code -Dproxy=none}. */
    public static boolean chosen(SettingValues values) {
        return values.text(Settings.LINKS).equalsIgnoreCase(LinkServer.NONE.text());
    }

    /** @throws BadChoice if a world has a distance, or a trial a fault of links */
    static void check(List<World> worlds, Set<TrialKind> faults, List<ScheduleChoice> schedules, Set<Suite> suites) {
        for (World world : worlds) {
            if (world.nodeLinks().stream().anyMatch(link -> world.delay(link) > NO_DISTANCE)) {
                throw new BadChoice("regions", world.name(),
                        WITHOUT + "add latency. Use -Dregions=single-zone.");
            }
        }
        faults.stream().filter(kind -> TrialChoice.forKind(kind).impairsLinks()).findFirst().ifPresent(kind -> {
            throw new BadChoice("faults", kind.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                    WITHOUT + "inject network faults. Use -Dfaults=kill.");
        });
        if (!schedules.isEmpty()) {
            throw new BadChoice("faults", "SCHEDULE", WITHOUT + "inject network faults. Use -Dfaults=kill.");
        }
        TrialChoice.ALL.stream().filter(type -> type.fault().isEmpty() && type.impairsLinks())
                .flatMap(type -> suites.stream().filter(type.suites()::contains)).findFirst().ifPresent(suite -> {
                    throw new BadChoice("suites", suite.text(), WITHOUT + "inject network faults. Remove this suite.");
                });
    }
}
