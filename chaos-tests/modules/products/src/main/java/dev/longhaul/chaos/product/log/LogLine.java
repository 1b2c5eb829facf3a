package dev.longhaul.chaos.product.log;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/** The parts of a line in a product's log. */
public record LogLine(String stamp, String message, JsonNode json) {
    /** Empty unless the text is a JSON object. */
    static Optional<LogLine> ofJson(LogForm form, String text) {
        JsonNode json = HttpAnswer.of(0, text).json();
        return json.isObject()
                ? Optional.of(new LogLine(stamp(json.at(form.time().orElseThrow())),
                        json.at(form.message().orElseThrow()).asText(), json))
                : Optional.empty();
    }

    /** A number as it was written: as a text it would have an exponent. */
    private static String stamp(JsonNode time) {
        return time.isNumber() ? time.decimalValue().toPlainString() : time.asText();
    }
}
