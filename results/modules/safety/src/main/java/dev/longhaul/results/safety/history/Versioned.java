package dev.longhaul.results.safety.history;

import java.util.Objects;

/**
 * A value with its version, as etcd and the register test of Jepsen's etcd tests have them: written {@code [version value]}.
 *
 * @param version of the register that the operation left, or read; null where the client did not learn it
 * @param value null where nothing is known of it; of a compare-and-set the list of the expected and the new one
 */
public record Versioned(Long version, Object value) {
    /** Spelled out, as is {@link #hashCode}: what a record generates takes its time when it is first used. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Versioned versioned && Objects.equals(versioned.version, version)
                && Objects.equals(versioned.value, value);
    }

    @Override
    public int hashCode() {
        return Objects.hashCode(version) * 31 + Objects.hashCode(value);
    }

    @Override
    public String toString() {
        return "[" + EdnText.of(version) + " " + EdnText.of(value) + "]";
    }
}
