package dev.longhaul.chaos.engine;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.StreamType;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Puts the pieces of a container's log together to lines, each stream by itself, and leaves out what an earlier life has printed. The engine has to
 * be asked for its own time stamps.
 */
final class PrintedLines extends ResultCallback.Adapter<Frame> {
    /** What is longer comes in parts. */
    static final int MOST_LINE = 1 << 16;

    private final Instant since;
    private final Consumer<String> told;
    private final Map<StreamType, StringBuilder> begun = new EnumMap<>(StreamType.class);
    private volatile Instant latest = Instant.EPOCH;

    PrintedLines(Instant since, Consumer<String> told) {
        this.since = since;
        this.told = told;
    }

    @Override
    public void onNext(Frame frame) {
        String text = new String(frame.getPayload(), StandardCharsets.UTF_8);
        int end = text.indexOf(' ');
        if (end < 0 || isOlder(text.substring(0, end))) {
            return;
        }
        StringBuilder line = begun.computeIfAbsent(frame.getStreamType(), first -> new StringBuilder());
        line.append(text, end + 1, text.length());
        if (text.endsWith("\n") || line.length() >= MOST_LINE) {
            told.accept(line.toString().stripTrailing());
            line.setLength(0);
        }
    }

    /** Passes on the lines that have no end yet, such as the last words of a crashed program. */
    void flush() {
        begun.values().stream().filter(line -> !line.isEmpty()).map(String::valueOf).forEach(told);
    }

    /** The latest timestamp so far. */
    Instant latest() {
        return latest;
    }

    private boolean isOlder(String stamp) {
        try {
            Instant at = Instant.parse(stamp);
            latest = at.isAfter(latest) ? at : latest;
            return at.isBefore(since);
        } catch (DateTimeParseException notStamped) {
            return false;
        }
    }
}
