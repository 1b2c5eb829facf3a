package dev.longhaul.results.record.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FileFailure;
import dev.longhaul.results.record.LineReader;
import dev.longhaul.results.record.OlderLines;
import dev.longhaul.results.record.RunFormat;
import dev.longhaul.results.record.RunFormatException;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.SweepHeader;
import dev.longhaul.results.record.SweepRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The directory of a sweep while it goes on: each finished cell is a line of {@code cells.ndjson}, handed to the kernel at once, so that a
 * sweep that was killed goes on where it was. Cells may come from any thread.
 */
public final class SweepDirectory implements AutoCloseable {
    static final String HEADER = "sweep.json";
    static final String CELLS = "cells.ndjson";
    private static final int BLOCK = 1 << 16;

    private final Path directory;
    private final SweepHeader header;
    private final FileChannel file;
    private final List<SimulatedCell> finished;
    private final Map<Cell, SimulatedCell> all = new HashMap<>();

    private SweepDirectory(Path directory, SweepHeader header, FileChannel file, List<SimulatedCell> finished) {
        this.directory = directory;
        this.header = header;
        this.file = file;
        this.finished = List.copyOf(finished);
        finished.forEach(cell -> all.put(cell.cell(), cell));
    }

    /**
     * Begins a sweep, or goes on with one of the same digest and version.
     *
     * @param directory made if need be
     * @throws RunFormatException if the directory holds another sweep, or somebody writes to it
     * @throws IOException if it cannot be read or written
     */
    public static SweepDirectory open(Path directory, SweepHeader header) throws IOException {
        Files.createDirectories(directory);
        if (Files.exists(directory.resolve(HEADER))) {
            SweepHeader there = header(directory);
            if (!there.digest().equals(header.digest()) || !there.version().equals(header.version())) {
                throw new RunFormatException(directory + " contains a different sweep: "
                        + (there.digest().equals(header.digest())
                                ? "it was run with Longhaul " + there.version()
                                : "the sweep file or one of its topologies has changed")
                        + ". Choose another directory, or remove this one.");
            }
        } else {
            refuseOthersFiles(directory);
        }
        Path cells = directory.resolve(CELLS);
        FileChannel file = FileChannel.open(cells, StandardOpenOption.CREATE, StandardOpenOption.READ,
                StandardOpenOption.WRITE);
        try {
            lock(file, directory);
            file.truncate(wholeLines(file));
            file.position(file.size());
            write(directory, header);
            return new SweepDirectory(directory, header, file, cells(directory, header));
        } catch (IOException | RuntimeException failed) {
            file.close();
            throw failed;
        }
    }

    /** Without a header, a file that has the name of an output is the user's. */
    private static void refuseOthersFiles(Path directory) throws IOException {
        // The pages of a sweep that was set aside stay behind.
        if (isOne(directory.resolve("earlier-1"))) {
            return;
        }
        for (String name : List.of(CELLS, "sweep.html", "sweep.md", "sweep.csv")) {
            Path file = directory.resolve(name);
            if (Files.exists(file) && Files.size(file) > 0) {
                throw new RunFormatException(file + " already exists, and the sweep would overwrite it. Move it, or"
                        + " choose another directory.");
            }
        }
    }

    private static void lock(FileChannel file, Path directory) throws IOException {
        FileLock lock;
        try {
            lock = file.tryLock();
        } catch (OverlappingFileLockException ours) {
            lock = null;
        }
        if (lock == null) {
            throw new RunFormatException(
                    "another sweep is writing to " + directory + ". Wait for that sweep to finish, or stop it.");
        }
    }

    /** The size without a last line that was torn. */
    private static long wholeLines(FileChannel file) throws IOException {
        ByteBuffer block = ByteBuffer.allocate(BLOCK);
        for (long end = file.size(); end > 0; end -= BLOCK) {
            long begin = Math.max(0, end - BLOCK);
            block.clear().limit((int) (end - begin));
            while (block.hasRemaining() && file.read(block, begin + block.position()) >= 0) {
                // until the block is full
            }
            for (int i = block.position() - 1; i >= 0; i--) {
                if (block.get(i) == '\n') {
                    return begin + i + 1;
                }
            }
        }
        return 0;
    }

    private static void write(Path directory, SweepHeader header) throws IOException {
        Path next = directory.resolve(HEADER + ".next");
        FileFailure.write(next, RunFormat.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(header));
        Files.move(next, directory.resolve(HEADER), StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING);
    }

    /** Whether there is a sweep, finished or not. */
    public static boolean isOne(Path directory) {
        return Files.isRegularFile(directory.resolve(HEADER));
    }

    /** Cells that were there when it was opened, in the order of the header. */
    public List<SimulatedCell> finished() {
        return finished;
    }

    /** A cell as one line of text, without its end. */
    public static String line(SimulatedCell cell) {
        try {
            return RunFormat.MAPPER.writeValueAsString(cell);
        } catch (JsonProcessingException e) {
            throw new AssertionError("cannot serialize a configuration", e);
        }
    }

    /** The cell of such a line. */
    public static SimulatedCell cell(String line) throws IOException {
        return RunFormat.MAPPER.treeToValue(
                OlderLines.line(RunFormat.MAPPER.readTree(line), SimulatedCell.class, Map.of()), SimulatedCell.class);
    }

    /** Keeps a finished cell. */
    public synchronized void accept(SimulatedCell cell) throws IOException {
        byte[] line = RunFormat.MAPPER.writeValueAsBytes(cell);
        ByteBuffer bytes = ByteBuffer.allocate(line.length + 1).put(line).put((byte) '\n').flip();
        try {
            while (bytes.hasRemaining()) {
                file.write(bytes);
            }
        } catch (IOException full) {
            throw FileFailure.at(directory.resolve(CELLS), full);
        }
        all.put(cell.cell(), cell);
    }

    /** What {@link #read} would find now, without reading it. */
    public synchronized SweepRecord record() {
        return new SweepRecord(directory, header, inOrder(header, all));
    }

    @Override
    public synchronized void close() throws IOException {
        file.close();
    }

    /**
     * Reads a sweep back, finished or not.
     *
     * @throws RunFormatException if the directory holds none, or one that cannot be read
     * @throws IOException if a file cannot be read
     */
    public static SweepRecord read(Path directory) throws IOException {
        SweepHeader header = header(directory);
        return new SweepRecord(directory, header, cells(directory, header));
    }

    /** Reads only the header of a sweep. */
    public static SweepHeader header(Path directory) throws IOException {
        Path file = directory.resolve(HEADER);
        if (!Files.isRegularFile(file)) {
            throw new RunFormatException(directory + " is not a sweep directory: it has no " + HEADER);
        }
        try {
            SweepHeader header = RunFormat.MAPPER.treeToValue(
                    OlderLines.header(RunFormat.MAPPER.readTree(file.toFile()), SweepHeader.class), SweepHeader.class);
            if (header.format() < SweepHeader.OLDEST || header.format() > SweepHeader.FORMAT) {
                throw new RunFormatException(file + " has format " + header.format()
                        + ", but this version of Longhaul reads formats "
                        + SweepHeader.OLDEST + " to " + SweepHeader.FORMAT);
            }
            return header;
        } catch (JsonProcessingException e) {
            throw new RunFormatException(file + " cannot be read: " + e.getOriginalMessage());
        }
    }

    private static List<SimulatedCell> cells(Path directory, SweepHeader header) throws IOException {
        Map<Cell, SimulatedCell> cells = new LinkedHashMap<>();
        new LineReader<>(directory.resolve(CELLS), SimulatedCell.class)
                .forEach(cell -> cells.put(cell.cell(), cell));
        return inOrder(header, cells);
    }

    private static List<SimulatedCell> inOrder(SweepHeader header, Map<Cell, SimulatedCell> cells) {
        return header.cells().stream().map(cells::get).filter(Objects::nonNull).toList();
    }
}
