package dev.longhaul.chaos.product.cluster;

import com.fasterxml.jackson.core.JsonPointer;
import dev.longhaul.chaos.client.Belief;
import dev.longhaul.chaos.product.descriptor.DescriptorFailure;
import dev.longhaul.chaos.product.descriptor.Operation.Kind;
import dev.longhaul.chaos.product.descriptor.Spots;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.log.Shape;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.chaos.product.request.Dialect;
import dev.longhaul.chaos.product.request.Heard;
import dev.longhaul.results.record.Reason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * Says which place of a descriptor is wrong, and what was found there.
 *
 * @param shown an answer for people, without secrets
 * @param nodes the node that a text names, -1 for none
 */
public record Blame(SystemDescriptor system, Function<HttpAnswer, String> shown, ToIntFunction<String> nodes) {
    private static final int GOOD = 300;

    /** @param told what the nodes answer to the question who leads */
    public SystemFailure nobodyLeads(List<Heard> told, int served) {
        Heard one = told.stream().filter(heard -> heard.node() == served).findFirst().orElse(told.get(0));
        Optional<String> cure = Shape.place(one.answer().json(), text -> nodes.applyAsInt(text) != Belief.NOBODY);
        return wrong(one, "leader", "n" + served + " accepts writes, but this entry identifies no node as the leader."
                + " The node answered " + one.asked() + " with " + Shape.of(one.answer())
                + cure.map(place -> ". The response has a node name at " + place).orElse(""));
    }

    SystemFailure severalLead(List<Heard> told, List<Integer> leaders) {
        Heard one = told.stream().filter(Heard::leads).findFirst().orElseThrow();
        return wrong(one, "leader", "according to this entry, "
                + leaders.stream().map(ClusterNames::node).collect(Collectors.joining(" and "))
                + " are leaders at the same time although no fault is active. n" + one.node() + " answered "
                + one.asked() + " with " + Shape.of(one.answer()));
    }

    /** The system may be to blame: it is not held against the descriptor. */
    SystemFailure nobodyServes(Optional<Heard> last) {
        return new SystemFailure(
                Reason.own(system.name() + " is not serving clients: no node reported that it is the leader")
                        .quoting(last.map(heard -> ", and n" + heard.node() + " answered " + heard.asked() + " with "
                                + shown.apply(heard.answer())).orElse("")
                                + " ("
                                + system.spots().at("clients.operations." + Kind.STATUS.text())
                                + "). Check the 'setup' steps, the"
                                + " secrets and the member list in the descriptor."));
    }

    SystemFailure silent(int node, IOException silence) {
        return new SystemFailure(Reason.own(system.name() + " is not serving clients: the leader n" + node
                + " did not respond (").quoting(silence.getMessage() + ")"));
    }

    SystemFailure notWritten(Heard heard) {
        boolean refused = heard.answer().status() >= GOOD;
        return wrong(heard, "is", "a test write was not recognized as successful. ",
                "The leader n" + heard.node()
                        + " answered " + heard.asked() + " with "
                        + (refused ? shown.apply(heard.answer()) : Shape.of(heard.answer())) + (refused
                                ? ". Check the request, the secrets and the 'setup' steps in the descriptor."
                                : ", " + taken(heard)));
    }

    SystemFailure notRead(Heard heard, String wanted) {
        String found = heard.done() ? "returned a different value" : "did not succeed";
        Optional<String> cure = Shape.place(heard.answer().json(), wanted::equals)
                .or(() -> Shape.place(heard.answer().json(), isCoded(wanted)).map(place -> place
                        + ", encoded in base64"));
        return wrong(heard, heard.done() ? "value" : "is", "reading back a value that was just written " + found + ". ",
                "n"
                        + heard.node() + " answered " + heard.asked() + " with " + Shape.of(heard.answer())
                        + (heard.done() ? "" : ", " + taken(heard))
                        + cure.map(place -> ". The response has the written value at " + place)
                                .orElseGet(() -> whole(heard.answer(), wanted)));
    }

    private static String whole(HttpAnswer answer, String wanted) {
        String body = answer.text(JsonPointer.empty());
        return body.equals(wanted)
                ? ". The whole response body is the value: use 'value: body'"
                : body.stripTrailing().equals(wanted)
                        ? ". The response body is the value plus a line break: use 'value: body, coded: line'"
                        : "";
    }

    private static Predicate<String> isCoded(String wanted) {
        String coded = Base64.getEncoder()
                .encodeToString(wanted.getBytes(StandardCharsets.UTF_8));
        return coded::equals;
    }

    SystemFailure otherVersion(Heard read, long written) {
        return wrong(read, "version", "a value was written as version " + written + " but read back as version "
                + read.said().version() + ", so the 'version' of either the write or the read does not point to the"
                + " key's version. n" + read.node() + " answered " + read.asked() + " with " + Shape.of(read.answer()));
    }

    SystemFailure noNewVersion(Heard second, long before) {
        return wrong(second, "version", "this field is not the key's version: it was " + before
                + " after the first write of a key and " + second.said().version() + " after the second. n"
                + second.node() + " answered " + second.asked() + " with " + Shape.of(second.answer()));
    }

    SystemFailure somethingInNothing(Heard heard) {
        return wrong(heard, "is", "a read of a key that was never written was treated as returning a value. n"
                + heard.node() + " answered " + heard.asked() + " with " + Shape.of(heard.answer()));
    }

    private static String taken(Heard heard) {
        if (!heard.problem().isEmpty()) {
            return "but " + heard.problem();
        }
        return heard.meaning() < 0
                ? "which matches no entry under 'answers'"
                : "which the descriptor maps to '" + heard.said().kind().name().toLowerCase(Locale.ROOT) + "'";
    }

    /** @param key of the answer that held */
    private SystemFailure wrong(Heard heard, String key, String what) {
        return wrong(heard, key, "", what);
    }

    private SystemFailure wrong(Heard heard, String key, String ownWords, String details) {
        String place = system.spots().at(path(heard, key));
        return new DescriptorFailure(Reason.own(place + ": " + ownWords).quoting(details));
    }

    /** Of an answer in the list of its operation, or of those for all. */
    private String path(Heard heard, String key) {
        int meaning = heard.meaning();
        String request = "clients.operations." + Dialect.kind(heard.call()).text() + heard.step();
        Spots spots = system.spots();
        String answers = request + ".answers";
        if (!spots.has(answers) && !spots.has("clients.answers")) {
            return request;
        }
        if (meaning < 0) {
            return answers;
        }
        int count = 0;
        while (spots.has(answers + "[" + (count + 1) + "]")) {
            count++;
        }
        String entry = meaning < count
                ? answers + "[" + (meaning + 1) + "]"
                : "clients.answers[" + (meaning - count + 1) + "]";
        return spots.has(entry + "." + key) ? entry + "." + key : entry;
    }
}
