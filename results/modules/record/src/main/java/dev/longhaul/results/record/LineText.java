package dev.longhaul.results.record;

import com.fasterxml.jackson.core.JsonProcessingException;

/** A line of a run directory as its file spells it. */
public final class LineText {
    private LineText() {
    }

    /** One JSON object, without the end of the line. */
    public static String text(RunLine line) {
        try {
            return RunFormat.MAPPER.writerFor(RunFormat.Lines.of(line).type).writeValueAsString(line);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialize this line: " + line, e);
        }
    }
}
