package dev.longhaul.results.page.text;

import dev.longhaul.results.record.LinkKind;
import dev.longhaul.results.record.Routing;
import dev.longhaul.results.record.RunHeader;
import java.util.Optional;
import java.util.stream.Stream;

/** Warns the reader where the kind of links affects the figures. The console and the pages use the same text. */
public final class LinkNotes {
    /** What a run on a TCP proxy does not show. */
    public static final String PROXY_EFFECTS = "A proxy acknowledges TCP segments during a partition, so recovery"
            + " after a partition looks too fast, connect and TCP timeouts do not fire, and TCP sysctls have no"
            + " effect. A proxy only models packet loss.";

    private LinkNotes() {
    }

    /** Returns why the run used a proxy in place of packet links, and what that affects; empty if it did not. */
    public static Optional<String> fallback(RunHeader run) {
        return Optional.ofNullable(run.backendFacts().get(LinkKind.FALLBACK_FACT))
                .map(why -> "This run uses the embedded proxy, because packet links are unavailable: "
                        + why.replaceFirst("[.]?$", ". ") + PROXY_EFFECTS);
    }

    /** Returns the {@link #fallback} note, or else a warning if the run sets sysctls behind a proxy. */
    public static Optional<String> warning(RunHeader run) {
        boolean setsSysctls = run.systems().stream().anyMatch(system -> !system.sysctls().isEmpty());
        return fallback(run).or(() -> LinkKind.of(run)
                .filter(links -> setsSysctls && links != LinkKind.PACKETS && links != LinkKind.NONE)
                .map(proxy -> "This run sets sysctls, but uses " + proxy.label() + ". " + PROXY_EFFECTS
                        + " Use -Dlinks=packets."));
    }

    /** Returns a warning if two runs of real nodes had different kinds of links, or different client routing. */
    public static Optional<String> difference(RunHeader first, RunHeader second) {
        Optional<String> routing = Routing.difference(first, second)
                .map(what -> "The runs differ in " + what + ", which may explain a difference.");
        return Stream.concat(links(first, second).stream(), routing.stream()).reduce((one, two) -> one + " " + two);
    }

    private static Optional<String> links(RunHeader first, RunHeader second) {
        return LinkKind.of(first).flatMap(one -> LinkKind.of(second).filter(other -> other != one)
                .map(other -> "The first run used " + one.label() + " and the second run used " + other.label()
                        + ", so the links may explain a difference."
                        + (isProxyAndPackets(one, other) || isProxyAndPackets(other, one) ? " " + PROXY_EFFECTS : "")));
    }

    private static boolean isProxyAndPackets(LinkKind proxy, LinkKind packets) {
        return proxy != LinkKind.NONE && packets == LinkKind.PACKETS;
    }
}
