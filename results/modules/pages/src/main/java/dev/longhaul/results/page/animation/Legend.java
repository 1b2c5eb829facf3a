package dev.longhaul.results.page.animation;

import dev.longhaul.results.page.animation.SentMessage.Kind;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Collectors;

/** What the colours of the messages on a map mean, as HTML. */
final class Legend {
    private Legend() {
    }

    /** Of those that a film has; empty where it has none. */
    static String of(Film film) {
        Map<Kind, String> words = new EnumMap<>(Kind.class);
        film.messages().forEach(message -> words.put(message.kind(), switch (message.kind()) {
            case ASK -> "vote request";
            case YES -> "vote or acknowledgment";
            case NO -> "rejection";
            case LEAD -> "leader message";
            case WRITE -> "client write";
            case COPY -> "replication";
        }));
        if (!film.followed() && film.scene().writes.stream()
                .anyMatch(write -> write.end() >= film.span().from() && write.t() < film.span().to())) {
            words.put(Kind.WRITE, "client write");
            words.put(Kind.YES, film.scene().own ? "vote or acknowledgment" : "acknowledgment");
            if (film.scene().own && !film.scene().leaderless) {
                words.put(Kind.LEAD, "leader message");
            }
        }
        return html(words);
    }

    /** Of two writes side by side. */
    static String ofWrites() {
        return html(new EnumMap<>(Map.of(Kind.WRITE, "client write", Kind.COPY, "replication", Kind.ASK,
                "prepare request", Kind.YES, "promise or acknowledgment")));
    }

    private static String html(Map<Kind, String> words) {
        return words.isEmpty()
                ? ""
                : words.entrySet().stream().map(
                        word -> "<span><i class=\"" + Drawing.word(word.getKey()) + "\"></i>" + word.getValue()
                                + "</span>")
                        .collect(Collectors.joining("\n", "<p class=\"key\">Messages: ", "</p>\n"));
    }
}
