package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Belief;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.product.log.HttpAnswer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An operation under {@code application.operations}.
 *
 * @param keep where the response has each variable that later operations can use
 * @param setup sent once before the operation's first use
 * @param teardown undoes the setup on an existing cluster
 * @param revoke undoes one successful request on an existing cluster
 */
public record NamedOperation(Ask ask, List<Meaning> answers, Map<String, Capture> keep, List<SetUpStep> setup,
        List<SetUpStep> teardown, Optional<SetUpStep> revoke) {

    /** Completes an answer as {@link Call.Named} defines it. A response may have secrets, so no failure quotes it. */
    public Answer complete(Answer answer, HttpAnswer response) {
        if (!answer.done()) {
            return new Answer(answer.kind(), answer.term(), answer.leader(), 0, "status " + response.status());
        }
        Map<String, String> kept = kept(response);
        if (kept.containsValue("")) {
            return new Answer(Answer.Kind.REFUSED, 0, Belief.NOBODY, 0, "a response that lacks a value under 'keep'");
        }
        return kept.isEmpty()
                ? answer
                : new Answer(answer.kind(), answer.term(), answer.leader(), 0,
                        String.join(Call.Named.SEPARATOR, kept.values()));
    }

    public Map<String, String> kept(HttpAnswer response) {
        Map<String, String> kept = new LinkedHashMap<>();
        keep.forEach((name, place) -> kept.put(name, place.from(response).strip()));
        return kept;
    }
}
