package dev.longhaul.chaos.tool.sweep;

import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.input.schedule.ScheduleChoice;
import dev.longhaul.chaos.runner.simulation.Extent;
import dev.longhaul.chaos.runner.simulation.NamedSchedule;
import dev.longhaul.chaos.runner.simulation.Twin;
import dev.longhaul.regions.Episodes;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Timeouts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Which Longhaul measures: cells of one that does something else with the same seed must not stand in the same table. The reference takes a twentieth of
 * the processor time of a short sweep, so the build notes it in {@code longhaul.jar}, beside the classes that it was measured with.
 */
final class Fingerprint {
    private static final String WORLD = "us-eu-ap";
    private static final Timeouts TIMEOUTS = new Timeouts(150_000_000, 300_000_000, 75_000_000);
    private static final Extent EXTENT = new Extent(Extent.KINDS,
            List.of(new NamedSchedule("flapping", new ScheduleChoice.Named("flapping"))), 2, 2, 0, 0.5, Clients.NONE,
            600_000_000_000L, 400, 1);
    /** Not those of the built-in topologies, or a change to them would restart all stored sweeps. */
    private static final Episodes SPIKES = new Episodes(1, 10_000_000_000L, 1.2, 4);
    private static final int DIGITS = 12;
    private static final String NOTE = "fingerprint";

    private Fingerprint() {
    }

    /** Measured once in a process. */
    private static final class Reference {
        static final String MEASURED = digest();
    }

    /** @param args the file for the note */
    public static void main(String[] args) throws IOException {
        Files.writeString(Path.of(args[0]), digest());
    }

    /** The version, and a digest of what a cell of reference comes to. */
    static String taken() {
        try (InputStream note = Fingerprint.class.getResourceAsStream(NOTE)) {
            return note == null ? measured() : of(new String(note.readAllBytes(), StandardCharsets.US_ASCII));
        } catch (IOException damaged) {
            throw new UncheckedIOException(damaged);
        }
    }

    /** The same, and surely what this machine comes to. */
    static String measured() {
        return of(Reference.MEASURED);
    }

    private static String of(String digest) {
        return Optional.ofNullable(Fingerprint.class.getPackage().getImplementationVersion()).orElse("unpacked") + " "
                + digest;
    }

    private static String digest() {
        World base = World.load(WORLD);
        World world = new World(base.name(), base.title(), base.nodes(), base.clients(), base.oneWay(),
                base.jitterShare(), base.drift(), SPIKES, base.sources());
        String reference = Twin.measure(world, new Cell(WORLD, TIMEOUTS, "all"), EXTENT, 1).toString();
        return SweepPlan.digest(reference).substring(0, DIGITS);
    }
}
