package dev.longhaul.chaos.product.request;

import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.Protocols;
import dev.longhaul.chaos.product.descriptor.Redaction;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.results.record.Masking;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Shows requests and responses without their secrets. Of repeated exchanges, it shows the first with each outcome. */
public final class Transcript {
    private static final int MAX_EXCHANGES = 300;
    private static final int MAX_LINE = 800;
    private static final Pattern PUBLIC_HEADER = Pattern.compile("(?i)accept.*|content-type|location|retry-after");
    private static final Pattern ROUTINE_HEADER = Pattern.compile("(?i)user-agent|date|content-length|connection"
            + "|cache-control|transfer-encoding|strict-transport-security|vary|server|access-control-.*");
    /** An authentication scheme or a cookie's name. */
    private static final Pattern LABEL = Pattern
            .compile("(?i)authorization: (?:bearer|basic|token) |(?:set-)?cookie: [\\w.-]+=(?=[^=])|[^:]*: ");

    private final Consumer<String> out;
    private final Set<String> seen = new HashSet<>();

    public Transcript(Consumer<String> out) {
        this.out = out;
    }

    /**
     * @param login whether any value of the response may be a credential
     * @param response empty if there was none
     */
    public record Exchange(String title, HttpAsked request, Optional<HttpAnswer> response, boolean login,
            String remark) {}

    public synchronized void show(Exchange exchange, ClusterNames names) {
        HttpAsked request = exchange.request;
        if (seen.size() >= MAX_EXCHANGES
                || !seen.add(exchange.title + exchange.response.map(HttpAnswer::status) + exchange.remark)) {
            return;
        }
        Redaction redaction = names.redaction();
        List<String> lines = new ArrayList<>(List.of("> " + redaction.apply(request.toString())));
        request.headers().forEach((name, value) -> header("> ", name, value, redaction).ifPresent(lines::add));
        if (Protocols.of(request.method()).body(List.of()).isEmpty()) {
            body("> ", request.body(), true, redaction).ifPresent(lines::add);
        }
        exchange.response.ifPresent(response -> {
            lines.add("< " + response.status());
            response.headers().forEach((name, values) -> values
                    .forEach(value -> header("< ", name, value, redaction).ifPresent(lines::add)));
            body("< ", response.body(), exchange.login && response.status() < 400, redaction).ifPresent(lines::add);
        });
        lines.add(redaction.apply(exchange.remark));
        out.accept(exchange.title);
        lines.stream().map(line -> line.replaceAll("[\\s\\p{Cc}\\p{Cf}]+", " ").strip()).filter(line -> !line.isEmpty())
                .forEach(line -> out
                        .accept("  " + (line.length() > MAX_LINE ? line.substring(0, MAX_LINE) + "..." : line)));
    }

    synchronized void note(String line) {
        out.accept(line);
    }

    private static Optional<String> header(String arrow, String name, String value, Redaction redaction) {
        if (ROUTINE_HEADER.matcher(name).matches() || value.equals("*/*")) {
            return Optional.empty();
        }
        String line = name + ": " + value;
        return Optional.of(arrow + (value.isEmpty() || PUBLIC_HEADER.matcher(name).matches()
                ? redaction.apply(line.replaceFirst("([?#]).+", "$1" + Masking.HIDDEN))
                : LABEL.matcher(line).results().findFirst().orElseThrow().group() + Masking.HIDDEN));
    }

    private static Optional<String> body(String arrow, String text, boolean confidential, Redaction redaction) {
        return Optional.of(text).filter(any -> !text.isBlank())
                .map(any -> arrow + (confidential ? redaction.structure(text) : redaction.quote(text)));
    }
}
