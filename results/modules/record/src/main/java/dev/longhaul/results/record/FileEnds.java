package dev.longhaul.results.record;

import dev.longhaul.results.record.RunFormat.Lines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Reads the files of a run directory and refuses one that ends early, as after a copy that broke off: what is missing would be told as what did
 * not happen.
 */
final class FileEnds {
    static final String IN_PART = "The run directory may have been copied incompletely.";
    private static final String REPEATED = "A download may have been appended twice. Copy the run directory again.";
    private final Path directory;
    private final RunHeader header;
    private final LineCounts counts;
    private final List<String> remarks = new ArrayList<>();
    private final List<Lines> torn = new ArrayList<>();

    FileEnds(Path directory, RunHeader header, LineCounts counts) {
        this.directory = directory;
        this.header = header;
        this.counts = counts;
    }

    Path directory() {
        return directory;
    }

    /** What is said of lines that were torn when the harness was killed. */
    List<String> remarks() {
        return remarks;
    }

    <T extends RunLine> List<T> read(Lines lines, Class<T> type) throws IOException {
        List<T> read = new ArrayList<>();
        read(lines, type, read::add);
        return read;
    }

    /** Of a file that directories of format 5 need not have. */
    <T extends RunLine> List<T> readNewer(Lines lines, Class<T> type) throws IOException {
        boolean there = Files.exists(directory.resolve(lines.file))
                || Files.exists(directory.resolve(lines.file + RunFormat.PACKED));
        return there || counts.of(lines).orElse(0L) > 0 ? read(lines, type) : List.of();
    }

    <T extends RunLine> void read(Lines lines, Class<T> type, Consumer<T> sink) throws IOException {
        LineReader<T> reader = new LineReader<>(directory.resolve(lines.file), type, header.imitatedProducts());
        reader.forEach(sink).ifPresent(remark -> {
            remarks.add(remark);
            torn.add(lines);
        });
        demandAll(lines, reader);
    }

    /** @throws RunFormatException if the file had another number of lines when the run ended */
    void demandAll(Lines lines, LineReader<?> reader) throws RunFormatException {
        long all = counts.of(lines).orElse(0L);
        if (reader.handedOver() < all) {
            throw new RunFormatException(reader.file() + " is truncated: it has " + reader.handedOver() + " of " + all
                    + " lines. " + IN_PART + " Copy it again.");
        }
        if (counts.of(lines).isPresent() && reader.handedOver() > all) {
            throw new RunFormatException(reader.file() + " has " + reader.handedOver() + " lines, but the run wrote "
                    + all + ". " + REPEATED);
        }
    }

    /** Finds repeated lines in runs that have no line counts. */
    void refuseRepeatedTrials(List<TrialRecord> trials) throws RunFormatException {
        Set<TrialRecord> seen = new HashSet<>();
        for (TrialRecord trial : trials) {
            if (!seen.add(trial)) {
                throw new RunFormatException(directory.resolve(Lines.TRIALS.file) + ":" + (seen.size() + 1)
                        + ": trial " + trial.trial() + " occurs twice. " + REPEATED);
            }
        }
    }

    /** Where nobody counted the lines, what those of one file say of those of another tells whether some are missing. */
    void refuseInPart(Run run) throws RunFormatException {
        String status = run.header().status();
        boolean complete = "complete".equals(status);
        if (counts.complete() || complete && counts.known() || "cut_short".equals(status)) {
            return;
        }
        Optional<Lines> missing = complete && !torn.isEmpty()
                ? Optional.of(torn.get(0))
                : new TrialTraces(run).missing();
        if (missing.isPresent()) {
            throw new RunFormatException(directory.resolve(missing.get().file) + " is truncated: it ends before the "
                    + (missing.get() == Lines.TRIALS ? "end of the run. " : "last trial. ") + IN_PART
                    + " Copy it again.");
        }
    }
}
