package dev.longhaul.chaos.product.log;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;

/** The parts of a line in a product's log. */
public record LogLine(String stamp, String message, JsonNode json) {
    /** Reads a line in the first form whose message it has, or else the first. Empty unless it is a JSON object. */
    public static Optional<LogLine> ofJson(List<LogForm> forms, String text) {
        JsonNode json = HttpAnswer.of(0, text).json();
        LogForm form = forms.stream().filter(one -> json.at(one.message().orElseThrow()).isTextual()).findFirst()
                .orElse(forms.get(0));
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
