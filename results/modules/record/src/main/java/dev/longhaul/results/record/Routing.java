package dev.longhaul.results.record;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;
import java.util.Optional;

/** How a product's clients choose a node. It changes downtime and latency, so trials that differ are not pooled. */
public enum Routing {
    LEADER("Clients send every request to the leader"),
    NEAREST("Clients use their nearest node, and the next one while it is unhealthy"),
    /** The descriptor's {@code stay}. */
    STAY("Clients use their nearest node, and the next one after an error or a timeout"),
    ENDPOINTS("Clients use the deployment's own endpoints");

    private final String description;

    Routing(String description) {
        this.description = description;
    }

    /** Returns a sentence without its full stop. */
    public String description() {
        return description;
    }

    @JsonValue
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Names the routing of one record of a system, if that differs from the other's. Before runs recorded it,
     * {@link #NEAREST} did not exist, and the systems that have it now used the leader.
     */
    public static Optional<String> differing(SystemRecord one, SystemRecord other) {
        Optional<Routing> own = assumed(one, other);
        Optional<Routing> others = assumed(other, one);
        if (own.isPresent() && others.isPresent() && own.get() != others.get()) {
            return own.map(Routing::word);
        }
        if (one.takesDetours() == other.takesDetours()) {
            return Optional.empty();
        }
        return Optional.of(one.takesDetours() ? "detours" : "no-detours");
    }

    private static Optional<Routing> assumed(SystemRecord one, SystemRecord other) {
        return one.routing().or(() -> other.routing().filter(NEAREST::equals).map(any -> LEADER));
    }

    /** Describes the first system whose routing differs between two runs. */
    public static Optional<String> difference(RunHeader first, RunHeader second) {
        return first.systems().stream()
                .flatMap(one -> second.systems().stream().filter(other -> other.name().equals(one.name()))
                        .flatMap(other -> differing(one, other).stream().map(own -> "the client routing of "
                                + one.name() + " (" + own + " and " + differing(other, one).orElseThrow()
                                + ")")))
                .findFirst();
    }
}
