package dev.longhaul.chaos.product.descriptor;

import com.fasterxml.jackson.core.JsonPointer;
import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.product.log.HttpAnswer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What certain answers to an operation mean, and where they have what.
 *
 * @param when of which answers this is true
 * @param value where what was read stands
 * @param coded how it is spelt there
 * @param version where the key's version stands, or the one for which a write was refused
 * @param term where the node's term stands
 * @param leads whether the node says that it leads
 * @param leader where the name or address of the node that leads stands
 */
public record Meaning(Condition when, Answer.Kind is, Optional<JsonPointer> value, Coded coded,
        Optional<JsonPointer> version, Optional<JsonPointer> term, boolean leads, Optional<JsonPointer> leader) {
    static final Meaning SUCCESS = of(Condition.of(List.of(new Condition.Statuses(200, 299))), Answer.Kind.DONE);
    private static final Pattern LINE_END = Pattern.compile("\\r?\\n\\z");

    /** How a value is spelt in an answer. */
    public enum Coded {
        PLAIN,
        BASE64,
        /** As a line with its end, which is no part of it. */
        LINE
    }

    static Meaning of(Condition when, Answer.Kind is) {
        return new Meaning(when, is, Optional.empty(), Coded.PLAIN, Optional.empty(), Optional.empty(), false,
                Optional.empty());
    }

    /**
     * The same of a write that the node may have passed on to another: who is sent elsewhere cannot know whether that came after an attempt of which
     * nothing was heard.
     */
    Meaning afterPassingOn() {
        boolean redirect = when.statuses().stream().anyMatch(range -> range.to() >= 300 && range.from() < 400);
        boolean certain = is == Answer.Kind.NOT_LEADER || is == Answer.Kind.REFUSED;
        return redirect && certain
                ? new Meaning(when, Answer.Kind.UNKNOWN, value, coded, version, term, leads, leader)
                : this;
    }

    /** What the answer has at the value's place; empty if it is not what was announced. */
    public String value(HttpAnswer answer) {
        String text = value.map(answer::text).orElse("");
        return switch (coded) {
            case PLAIN -> text;
            case BASE64 -> decoded(text);
            case LINE -> LINE_END.matcher(text).replaceFirst("");
        };
    }

    private static String decoded(String text) {
        try {
            return new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException otherwise) {
            return "";
        }
    }
}
