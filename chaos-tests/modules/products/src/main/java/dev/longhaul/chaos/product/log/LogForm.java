package dev.longhaul.chaos.product.log;

import com.fasterxml.jackson.core.JsonPointer;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * How the log of a node is read: lines of JSON, or of text by a pattern with the groups {@code time} and {@code message}.
 *
 * @param time where the stamp stands in a line of JSON; RFC 3339
 * @param message where its message stands
 * @param line of other logs: the whole line
 * @param rules each is tried on each line
 */
public record LogForm(Optional<JsonPointer> time, Optional<JsonPointer> message, Optional<Pattern> line,
        List<LogRule> rules) {}
