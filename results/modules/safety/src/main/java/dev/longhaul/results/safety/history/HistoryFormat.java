package dev.longhaul.results.safety.history;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** How a file spells its history. */
public enum HistoryFormat {
    /** The {@code history.ndjson} of a run directory, packed or not. */
    LONGHAUL("longhaul"),
    /** Jepsen's and Knossos's histories: EDN, the same as JSON, or lines such as those of {@code history.txt}. */
    JEPSEN("jepsen"),
    /** Jepsen's log of an etcd register, as in Porcupine's tests. */
    PORCUPINE_ETCD("porcupine-etcd"),
    /** EDN with keys, as in Porcupine's key-value tests. */
    PORCUPINE_KV("porcupine-kv");

    private static final int HEAD = 1 << 18;
    private static final int SHOWN = 60;

    private final String word;

    HistoryFormat(String word) {
        this.word = word;
    }

    /** Its name on a command line. */
    public String word() {
        return word;
    }

    /** All names, for a command line. */
    public static List<String> words() {
        return Arrays.stream(values()).map(HistoryFormat::word).toList();
    }

    /** The format of that name. */
    public static Optional<HistoryFormat> of(String word) {
        return Arrays.stream(values()).filter(format -> format.word.equals(word)).findFirst();
    }

    /**
     * The format of a file by its first operations.
     *
     * @throws HistoryFormatException if it begins like none
     */
    public static HistoryFormat guess(Path path) throws IOException {
        HistoryFile file = HistoryFile.of(path);
        String head = file.head(HEAD);
        if (head.isBlank()) {
            if (file.path().getFileName().toString().contains(".ndjson")) {
                return LONGHAUL;
            }
            throw new HistoryFormatException(path + " is empty, so there is nothing to check.");
        }
        HistoryFormat format = Syntax.format(head);
        if (format == null) {
            throw new HistoryFormatException(path + ": unrecognized history format (the file starts with '"
                    + begin(head)
                    + "'). Longhaul reads its own run directories, Jepsen's history.edn, history.txt and"
                    + " jepsen.log, Jepsen events as JSON, and Porcupine's test logs. If the file is one of these,"
                    + " pass --format with one of: "
                    + String.join(", ", words()));
        }
        return format;
    }

    private static String begin(String head) {
        String line = head.strip().lines().findFirst().orElseThrow().strip();
        return line.length() > SHOWN ? line.substring(0, SHOWN) + "..." : line;
    }

    /**
     * Reads a file of this format, or the history of a run directory.
     *
     * @throws IOException if it cannot be read; a {@link HistoryFormatException} if it is not of this format
     */
    public History read(Path path) throws IOException {
        return Recording.of(path, this).read(this, Map.of());
    }
}
