package dev.longhaul.chaos.container;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.StreamType;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Puts the pieces of a container's log together to lines, each stream by itself, and leaves out what an earlier life has printed. The engine has to
 * be asked for its own time stamps.
 */
final class PrintedLines extends ResultCallback.Adapter<Frame> {
    /** What is longer comes in parts. */
    static final int MOST_LINE = 1 << 16;
    private static final Pattern STAMP = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+(Z|[+-][\\d:]+) ");

    private final Instant since;
    private final Consumer<String> told;
    private final Map<StreamType, Line> begun = new EnumMap<>(StreamType.class);
    private volatile Instant latest = Instant.EPOCH;

    PrintedLines(Instant since, Consumer<String> told) {
        this.since = since;
        this.told = told;
    }

    @Override
    public void onNext(Frame frame) {
        Line line = begun.computeIfAbsent(frame.getStreamType(), first -> new Line());
        String text = new String(frame.getPayload(), StandardCharsets.ISO_8859_1);
        for (int from = 0, to; from < text.length(); from = to) {
            int newline = text.indexOf('\n', from);
            to = newline < 0 ? text.length() : newline + 1;
            line.add(text.substring(from, to));
        }
    }

    /**
     * The engine splits a long line into messages, each with a timestamp. The client splits a message into frames, even
     * within a character, so the buffers hold one char per byte.
     */
    private final class Line {
        private final StringBuilder message = new StringBuilder();
        private final StringBuilder text = new StringBuilder();
        private boolean older;

        void add(String piece) {
            if (STAMP.matcher(piece).lookingAt()) {
                endMessage();
            }
            message.append(piece);
            if (piece.endsWith("\n") || text.length() + message.length() >= MOST_LINE) {
                end();
            }
        }

        private void endMessage() {
            Matcher stamp = STAMP.matcher(message);
            String content = message.toString();
            if (stamp.lookingAt()) {
                older = isOlder(stamp.group().strip());
                // With a terminal, messages do not start frames. Docker repeats the timestamp within a line.
                content = content.replace(stamp.group(), "");
            }
            text.append(older ? "" : content);
            message.setLength(0);
        }

        void end() {
            endMessage();
            if (!text.isEmpty()) {
                byte[] bytes = text.toString().getBytes(StandardCharsets.ISO_8859_1);
                told.accept(new String(bytes, StandardCharsets.UTF_8).stripTrailing());
                text.setLength(0);
            }
        }
    }

    /** Passes on the lines that have no end yet, such as the last words of a crashed program. */
    void flush() {
        begun.values().forEach(Line::end);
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
