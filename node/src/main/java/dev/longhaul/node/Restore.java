package dev.longhaul.node;

import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.HardState;
import dev.longhaul.raft.ServerId;
import dev.longhaul.raft.Snapshot;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;

/** {@code longhaul-node restore}: creates the data directory of one node of a new cluster from a backup. */
final class Restore {
    /**
     * The new cluster starts this far ahead of the backup. It then reuses no version or session ID that the old cluster
     * issued after the backup, and a surviving old node is an outdated follower, not a rival.
     */
    private static final long INDEX_GAP = 1_000_000_000;
    private static final long TERM_GAP = 1_000_000;

    private Restore() {
    }

    static void run(String[] args, PrintStream out) throws IOException {
        CommandSpec spec = CommandSpec.create().name("longhaul-node restore");
        spec.usageMessage().description("Creates a node's data directory from a backup (GET /snapshot). Restore the"
                + " same file for every node of the new cluster, then start the nodes.");
        spec.addPositional(PositionalParamSpec.builder().index("0").required(true).type(String.class)
                .paramLabel("ID").description("ID of the node.").build());
        spec.addOption(Flags.text("--from", "FILE", "The backup.").toBuilder().required(true).build());
        spec.addOption(Flags.text("--data-dir", "DIR", "A new or empty directory. Default: longhaul-data/node-ID."));
        ParseResult parsed = Flags.parse(spec, args);
        if (parsed == null) {
            return;
        }
        String node = parsed.matchedPositionalValue(0, "");
        ServerId id = ConfigReader.memberId(new GivenValue("ID", node), node);
        Path target = new ConfigReader(parsed.hasMatchedOption("--data-dir")
                ? Map.of(Key.DATA_DIR, new GivenValue("--data-dir", parsed.matchedOptionValue("--data-dir", "")))
                : Map.of()).dataDir(id);
        Path backup = new GivenValue("--from", parsed.matchedOptionValue("--from", "")).path();
        requireEmpty(target);
        requireIntact(backup);
        out.println("longhaul-node " + id + " restored: keys " + restore(backup, id, target) + " data " + target);
    }

    private static void requireEmpty(Path target) throws IOException {
        if (Files.isDirectory(target)) {
            try (Stream<Path> files = Files.list(target)) {
                if (files.anyMatch(file -> !file.endsWith("lost+found"))) {
                    throw new BadConfig("--data-dir " + target + ": the directory is not empty, and a restore never"
                            + " overwrites data. Move the directory away, or choose another.");
                }
            }
        }
    }

    private static void requireIntact(Path backup) throws IOException {
        if (!Files.isRegularFile(backup) || !Files.isReadable(backup)) {
            throw new BadConfig("--from " + backup + ": not a readable file. Check the path and its permissions.");
        }
        try (DataInputStream in = new DataInputStream(new SnapshotReader(backup))) {
            SnapshotReader.check(backup);
            if (!SnapshotFiles.header(backup, in).configuration().equals(BackupFile.MARK)) {
                throw damaged(backup);
            }
        } catch (CannotStart | EOFException e) {
            throw damaged(backup);
        }
    }

    private static CannotStart damaged(Path backup) {
        return new CannotStart(CannotStart.STORAGE, "--from " + backup + ": the file is damaged, incomplete or not a"
                + " backup. Nothing was restored. Use an intact file from GET /snapshot.");
    }

    /** Returns the number of keys. The term is written last: a node refuses a snapshot without one. */
    private static int restore(Path backup, ServerId id, Path target) throws IOException {
        try (DataDirectory directory = DataDirectory.open(target, id, Disk.REAL);
                SnapshotFiles files = new SnapshotFiles(directory);
                DataInputStream in = new DataInputStream(new SnapshotReader(backup))) {
            Snapshot header = SnapshotFiles.header(backup, in);
            long index = header.lastIncludedIndex() + INDEX_GAP;
            long term = header.lastIncludedTerm() + TERM_GAP;
            int keys = in.readInt();
            files.use(files.write(index, term, Bytes.EMPTY, out -> {
                out.writeInt(keys);
                in.transferTo(out);
            }));
            LogSegment.create(directory, id, index + 1).close();
            try (HardStateFile state = HardStateFile.open(directory, true)) {
                state.write(new HardState(term, Optional.empty()));
                state.sync();
            }
            return keys;
        }
    }
}
