package dev.longhaul.chaos.tool.advice;

import dev.longhaul.regions.CloudSites;
import dev.longhaul.regions.RegionPair;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.statistics.Numbers;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Says what the network model of a topology contains, because all advice rests on it. */
record NetworkText(World world) {
    /** Above this share each way, lost heartbeats can cause elections at default timeouts: see docs/benchmarks.md. */
    private static final double HARMFUL_LOSS = 0.03;
    private static final String MEASURED = "measured";
    private static final String ASSUMED = "assumed";

    /** Returns, for example, "Network model: RTTs (assumed), no jitter, no latency spikes, no packet loss." */
    String summary() {
        return "Network model: RTTs (" + rttBasis() + "), "
                + part("jitter", "jitter", world.jitterShare() > 0) + ", "
                + part("latency spikes", "episodes", world.episodes().perHour() > 0) + ", "
                + part(worstLink().map(link -> "packet loss of up to " + pingLoss(link)).orElse("packet loss"), "loss",
                        worstLink().isPresent())
                + "." + (world.exposure().disturbances().isEmpty()
                        ? ""
                        : " Only the timeout advice counts the topology's disturbances.");
    }

    /** Returns, for example, "measured" or "assumed". */
    String rttBasis() {
        return world.sites().size() == 1 ? basis("local") : basis("matrix", "profile");
    }

    private String part(String name, String key, boolean present) {
        boolean measured = world.sources().getOrDefault(key, "").startsWith(MEASURED);
        return (present ? "" : "no ") + name + (present || measured ? " (" + basis(key) + ")" : "");
    }

    /** Longhaul cannot tell what a user's own source is worth, so it passes such figures on "as given". */
    private String basis(String... keys) {
        List<String> sources = Stream.of(keys).map(world.sources()::get).filter(Objects::nonNull).toList();
        long assumed = sources.stream().filter(source -> source.startsWith(ASSUMED)).count();
        if (assumed > 0) {
            return assumed == sources.size() ? ASSUMED : "partly " + ASSUMED;
        }
        if (!sources.isEmpty() && sources.stream().allMatch(source -> source.startsWith("fitted"))) {
            return "fitted to public pings";
        }
        boolean shipped = world.builtIn() || CloudSites.supplied(world);
        return shipped || sources.stream().anyMatch(source -> source.startsWith(MEASURED)) ? MEASURED : "as given";
    }

    /** Returns a warning if the links lose so many packets that they need repair before any tuning. */
    Optional<String> warning() {
        return worstLink().filter(link -> world.loss().get(link) > HARMFUL_LOSS)
                .map(link -> "The link between " + link.from() + " and " + link.to() + " loses " + pingLoss(link)
                        + " of pings. The figures include the loss, but medians hide the slow writes that it causes. "
                        + "Repair the network before you rely on this advice.");
    }

    private Optional<RegionPair> worstLink() {
        return world.loss().entrySet().stream().filter(loss -> loss.getValue() > 0).max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }

    private String pingLoss(RegionPair link) {
        return Numbers.percent(world.roundTripLoss(link));
    }
}
