package dev.longhaul.chaos.product.protocol;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.cluster.ShortText;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.request.Connector;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A line that a program has answered.
 *
 * @param id of the request
 * @param answer in the form in which descriptors speak of answers: status 200 for what is done, 500 for all else, with the line as body
 */
record ProgramReply(long id, HttpAnswer answer) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String DONE = "done";
    private static final String UNKNOWN = "unknown";
    private static final List<String> OUTCOMES = Stream.of(Answer.Kind.values())
            .map(kind -> kind.name().toLowerCase(Locale.ROOT)).toList();

    /** @throws NoReply saying what is wrong with it */
    static ProgramReply read(String line) throws NoReply {
        JsonNode said;
        try {
            said = JSON.readTree(line);
        } catch (JsonProcessingException other) {
            throw new NoReply("printed " + quoted(line) + ", which is not JSON. Print only responses to standard"
                    + " output, and everything else to standard error", other);
        }
        if (!said.isObject() || !said.path("id").canConvertToLong() || !said.path("id").isIntegralNumber()) {
            throw new NoReply("printed " + quoted(line) + ", which is not a valid response: the request 'id' is"
                    + " missing");
        }
        if (!OUTCOMES.contains(said.path("is").asText())) {
            throw new NoReply("printed " + quoted(line) + ", which has no valid outcome: 'is' must be one of "
                    + String.join(", ", OUTCOMES));
        }
        return new ProgramReply(said.get("id").asLong(),
                HttpAnswer.of(said.get("is").asText().equals(DONE) ? 200 : 500, named(line, (ObjectNode) said)));
    }

    /** It knows nodes by their numbers, others by names; and what is null is not there. */
    private static String named(String line, ObjectNode said) {
        boolean nulls = said.properties().removeIf(field -> field.getValue().isNull());
        return said.path("leader").isIntegralNumber()
                ? said.put("leader", Connector.NUMBER + said.get("leader").asLong()).toString()
                : nulls ? said.toString() : line;
    }

    /** Whether nobody knows what became of it, as if there were no answer. */
    boolean saysNothing() {
        return answer.json().path("is").asText().equals(UNKNOWN);
    }

    static String quoted(String line) {
        return "'" + ShortText.beginning(line) + "'";
    }

    /** Something that a program must not print. */
    static final class NoReply extends Exception {
        private static final long serialVersionUID = 1L;

        NoReply(String what) {
            super(what);
        }

        NoReply(String what, Throwable cause) {
            super(what, cause);
        }
    }
}
