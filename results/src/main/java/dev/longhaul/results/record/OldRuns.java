package dev.longhaul.results.record;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Makes room for a new run: the oldest go, but none that is under way. Several processes may do so at once. */
record OldRuns(RunDirectories directories, Collection<Path> kept) {
    /**
     * @param newest is not there yet, or not to be counted
     * @param out takes a line where something was removed, or ought to have been and could not be
     */
    void remove(Path newest, Consumer<String> out) throws IOException {
        List<Path> others = directories.all().stream().filter(d -> !d.equals(newest)).toList();
        List<Path> removed = new ArrayList<>();
        for (Path old : others.subList(0, Math.max(0, others.size() - (RunDirectories.KEPT - 1)))) {
            if (!isKept(old) && !isUnderWay(old) && isRemoved(old, out)) {
                removed.add(old);
            }
        }
        if (!removed.isEmpty()) {
            out.accept("Removed old runs from " + directories.base() + " (the newest " + RunDirectories.KEPT
                    + " are kept): " + removed.stream().map(old -> old.getFileName().toString())
                            .collect(Collectors.joining(", ")));
        }
    }

    private boolean isKept(Path old) {
        return kept.stream().anyMatch(path -> real(path).startsWith(real(old)));
    }

    private static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException missing) {
            return path.toAbsolutePath().normalize();
        }
    }

    /** Older versions took no lock: what they left as running may still be. */
    private static boolean isUnderWay(Path old) {
        if (RunLock.isHeld(old)) {
            return true;
        }
        try {
            return Files.notExists(old.resolve(RunLock.FILE)) && RunReader.isLeftRunningByOlderVersion(old);
        } catch (IOException noRun) {
            return false;
        }
    }

    /** Under another name first, so that nobody finds half of a run. */
    private static boolean isRemoved(Path old, Consumer<String> out) {
        Path going = old.resolveSibling("." + old.getFileName() + ".old");
        try {
            if (!Files.isWritable(old)) {
                throw new IOException("permission denied");
            }
            Files.move(old, going, StandardCopyOption.ATOMIC_MOVE);
            RunDirectories.remove(going);
            return true;
        } catch (IOException | UncheckedIOException failed) {
            if (Files.exists(old)) {
                out.accept("Could not remove the old run " + old + ": " + failed.getMessage());
            }
            return false;
        }
    }
}
