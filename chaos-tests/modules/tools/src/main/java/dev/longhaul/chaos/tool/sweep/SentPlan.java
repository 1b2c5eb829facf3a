package dev.longhaul.chaos.tool.sweep;

import dev.longhaul.chaos.runner.simulation.Stretch;
import dev.longhaul.chaos.runner.simulation.Twin;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.text.Doubts;
import dev.longhaul.text.yaml.ProfileException;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A plan on its way to another process, which may be on a machine without its files: read again there, and measured there. Used by all threads. */
public final class SentPlan implements Serializable {
    /** In place of a stretch: all of the cell. */
    public static final int ALL = -1;
    private static final long serialVersionUID = 1;

    private final String file;
    private final String text;
    private final World[] worlds;
    private final String digest;
    private final String version;
    private transient SweepPlan plan;

    private SentPlan(String file, String text, List<World> worlds, String digest, String version) {
        this.file = file;
        this.text = text;
        this.worlds = worlds.toArray(World[]::new);
        this.digest = digest;
        this.version = version;
    }

    /** @throws ProfileException if its file has changed since the plan was read */
    public static SentPlan of(SweepPlan plan) {
        SentPlan sent = new SentPlan(plan.file(), SweepPlan.text(Path.of(plan.file())), plan.worlds(), plan.digest(),
                Fingerprint.measured());
        sent.plan();
        return sent;
    }

    private synchronized SweepPlan plan() {
        if (plan == null) {
            // The command that first read this text has dealt with its doubts.
            SweepPlan read = Doubts.tolerating(repeated -> {},
                    () -> new SweepReader(Path.of(file), text).plan(List.of(worlds)));
            if (!read.digest().equals(digest)) {
                throw new ProfileException(file + ": the file changed while the sweep was starting. Start the sweep "
                        + "again.");
            }
            if (!Fingerprint.measured().equals(version)) {
                throw new IllegalStateException("This host has Longhaul version " + Fingerprint.measured()
                        + ", but the sweep was started with version " + version + ". Use the same build on all hosts.");
            }
            plan = read;
        }
        return plan;
    }

    /**
     * Measures a cell, or a stretch of it.
     *
     * @param cell its number in the plan
     * @param stretch its number in {@link Stretch#of}, or {@link #ALL}
     * @return empty if the cell has to be measured whole
     */
    public Optional<SimulatedCell> measure(int cell, int stretch) {
        SweepPlan read = plan();
        Cell which = read.cells().get(cell);
        World world = read.world(which);
        return stretch == ALL
                ? Optional.of(Twin.measure(world, which, read.extent(), read.seed()))
                : Twin.measure(world, which, read.extent(), read.seed(),
                        Stretch.of(read.extent()).get(stretch));
    }
}
