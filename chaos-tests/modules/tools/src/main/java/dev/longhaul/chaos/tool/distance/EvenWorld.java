package dev.longhaul.chaos.tool.distance;

import dev.longhaul.regions.Drift;
import dev.longhaul.regions.Episodes;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.statistics.Numbers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;

/** Three regions with the same round trip between any two, as a profile that every command takes. */
final class EvenWorld {
    private static final double MILLISECOND = 1e6;
    private static final double SECOND = 1e9;
    /** Its links are those of the built-in worlds but for their length. */
    private static final String LIKE = "us-eu-ap";

    private EvenWorld() {
    }

    /** The name of the world, for example {@code 18ms}. */
    static String name(long roundTrip) {
        return Numbers.significant(roundTrip / MILLISECOND).replace(",", "") + "ms";
    }

    /**
     * Writes the profile and reads it back.
     *
     * @param roundTrip ns
     */
    static World write(Path folder, long roundTrip) throws IOException {
        Path file = file(folder, roundTrip);
        Files.createDirectories(folder);
        Files.writeString(file, text(roundTrip));
        return World.load(file.toString());
    }

    static Path file(Path folder, long roundTrip) {
        return folder.toAbsolutePath().normalize().resolve(name(roundTrip) + ".yaml");
    }

    private static String text(long roundTrip) {
        World like = World.load(LIKE);
        Drift drift = like.drift();
        Episodes slow = like.episodes();
        Map<String, String> sources = like.sources();
        String far = number(roundTrip / MILLISECOND);
        return String.join("\n", "title: Three regions, " + far + " ms RTT between each pair",
                "nodes: [a, b, c]", "source: set by longhaul distance",
                "roundTrips: {a: {b: " + far + ", c: " + far + "}, b: {c: " + far + "}}",
                "local: {roundTrip: " + number(like.roundTrip(LinkId.client(0, 0)) / MILLISECOND)
                        + ", source: a client in another zone of the node's region}",
                "jitter: {share: " + number(like.jitterShare()) + ", source: " + quoted(sources.get("jitter")) + "}",
                "drift: {spread: " + number(drift.spread()) + ", step: " + seconds(drift.stepNanos()) + ", memory: "
                        + seconds(drift.memoryNanos()) + ", source: " + quoted(sources.get("drift")) + "}",
                "episodes: {perHour: " + number(slow.perHour()) + ", duration: " + seconds(slow.meanNanos())
                        + ", added: " + seconds(slow.leastAdded()) + " - " + seconds(slow.mostAdded())
                        + ", source: " + quoted(sources.get("episodes")) + "}",
                "");
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    private static String seconds(long nanos) {
        return number(nanos / SECOND) + " s";
    }

    private static String number(double number) {
        return String.format(Locale.ROOT, "%.6f", number).replaceFirst("\\.?0+$", "");
    }
}
