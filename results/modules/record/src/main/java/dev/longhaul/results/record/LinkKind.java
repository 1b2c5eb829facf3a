package dev.longhaul.results.record;

import java.util.Locale;
import java.util.Optional;

/** What carried the traffic between the real nodes of a run. Trials on different kinds are not comparable. */
public enum LinkKind {
    PACKETS("packet links"),
    LONGHAUL("the embedded proxy"),
    TOXIPROXY("Toxiproxy"),
    NONE("direct connections");

    /** The key of the backend fact that says why a run fell back from packet links to a proxy. */
    public static final String FALLBACK_FACT = "why_no_packets";

    private final String label;

    LinkKind(String label) {
        this.label = label;
    }

    /** Returns the links of a run; empty for a simulation and for an existing cluster. */
    public static Optional<LinkKind> of(RunHeader run) {
        return run.backendDescription().links();
    }

    /** Returns the name within a sentence. */
    public String label() {
        return label;
    }

    /** Returns the value of {@code -Dlinks} that selects these links. */
    public String option() {
        return name().toLowerCase(Locale.ROOT);
    }
}
