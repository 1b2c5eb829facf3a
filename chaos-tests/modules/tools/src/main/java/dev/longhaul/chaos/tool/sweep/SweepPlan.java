package dev.longhaul.chaos.tool.sweep;

import dev.longhaul.chaos.runner.simulation.Extent;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Cell;
import dev.longhaul.text.TextFile;
import dev.longhaul.text.yaml.ProfileException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

/**
 * What a sweep's file asks for.
 *
 * @param file as it was named
 * @param digest of the file and its worlds: SHA-256, hexadecimal
 * @param worlds in the order of the file
 * @param cells worlds by protections by timeouts, in the order of the file
 * @param extent of each cell
 */
public record SweepPlan(String title, String file, String digest, long seed, List<World> worlds, List<Cell> cells,
        Extent extent) {
    private static final long MOST_BYTES = 1 << 20;
    private static final int SHORT = 8;

    public SweepPlan {
        worlds = List.copyOf(worlds);
        cells = List.copyOf(cells);
    }

    /**
     * Reads a file; nothing is run.
     *
     * @throws ProfileException if it cannot be read or is wrong: with file, line, column, key and cure
     */
    public static SweepPlan read(Path file) {
        return new SweepReader(file, text(file)).plan();
    }

    static String text(Path file) {
        if (!Files.exists(file)) {
            throw new ProfileException(file + ": no such file. Pass a YAML sweep file, such as "
                    + "chaos-tests/sweeps/example.yaml.");
        }
        return ProfileException.told(() -> TextFile.read(file, MOST_BYTES));
    }

    /** The folder of this sweep below a base: another file or another world gets another one. */
    public Path folder(Path base) {
        String name = Path.of(file).getFileName().toString().replaceFirst("(?i)\\.ya?ml$", "");
        return base.resolve(name + "-" + digest.substring(0, SHORT));
    }

    /** How many leaders are lost at most, in all cells. */
    public long losses() {
        return (long) cells.size() * (extent.kinds().size() + extent.disturbances().size()) * extent.most();
    }

    /** The world of a cell. */
    World world(Cell cell) {
        return worlds.stream().filter(world -> world.name().equals(cell.world())).findFirst().orElseThrow();
    }

    /** SHA-256 of a text, hexadecimal. */
    static String digest(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JRE has SHA-256", e);
        }
    }
}
