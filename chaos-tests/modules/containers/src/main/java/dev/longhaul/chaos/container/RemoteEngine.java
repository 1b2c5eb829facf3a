package dev.longhaul.chaos.container;

import java.util.List;
import java.util.Map;

/**
 * An engine in a VM or on another machine, about which this host's cores and load say nothing.
 *
 * @param run the run's label
 * @param image an image with bash
 */
public record RemoteEngine(Engine engine, String run, String image) {
    /** How long the timer sleeps between two lines, in nanoseconds. */
    public static final long TIMER_PERIOD = 1_000_000_000L;
    /** Each of the ten sleeps can end late. A read that does not time out means that the harness has gone. */
    private static final String TIMER = """
            while :; do
              read -r uptime _ </proc/uptime && read -r cpu </proc/stat || exit
              echo "$uptime $cpu"
              for _ in {1..10}; do read -r -t 0.1; (($? > 128)) || exit; done
            done
            """;

    /**
     * Starts a timer in a container with the same CPU weight as a node. Each line of its output has the seconds since
     * the engine's kernel booted, and that kernel's CPU ticks.
     */
    public Process startTimer() {
        return ClientContainer.start(new Owner(engine, run, Owner.projectPrefix(run) + "timer"), "the engine's timer",
                image, new ClientLaunch(List.of(image), List.of("bash", "-c", TIMER), Map.of(), Map.of()),
                create -> create.getHostConfig().withNetworkMode("none"));
    }
}
