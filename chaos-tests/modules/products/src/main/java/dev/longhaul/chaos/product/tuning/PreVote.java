package dev.longhaul.chaos.product.tuning;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether a configuration has Raft's pre-vote. Without it, a follower that returns from a partition or a stall deposes
 * a healthy leader.
 *
 * @param since the first version that has it by default
 * @param setting turns it on, as NAME=VALUE; empty if only an upgrade does
 */
public record PreVote(State state, String since, String setting) {
    static final Comparator<String> VERSIONS = Comparator.comparing(
            version -> Stream.of(version.split("\\.")).mapToInt(Integer::parseInt).toArray(), Arrays::compare);

    /** What the version and the settings show. */
    public enum State {
        ON,
        UNKNOWN,
        /** A setting turns it off. */
        DISABLED,
        /** The version lacks it, at least by default. */
        TOO_OLD
    }

    /** A product's entry in its dialect. */
    record Declared(String product, String since, String setting, String enabled, String settingSince) {
        boolean isFor(String system) {
            return system.startsWith(product.toLowerCase(Locale.ROOT));
        }

        /** @param value of the setting, if the sources have it */
        PreVote in(Optional<String> version, Optional<String> value) {
            if (version.filter(own -> VERSIONS.compare(own, settingSince.isEmpty() ? since : settingSince) < 0)
                    .isPresent()) {
                return new PreVote(State.TOO_OLD, since, "");
            }
            State state = value.map(own -> own.equals(enabled) ? State.ON : State.DISABLED)
                    .or(() -> version.map(own -> VERSIONS.compare(own, since) < 0 ? State.TOO_OLD : State.ON))
                    .orElse(State.UNKNOWN);
            return new PreVote(state, since, setting.isEmpty() ? "" : setting + "=" + enabled);
        }
    }

    public boolean isOff() {
        return state == State.DISABLED || state == State.TOO_OLD;
    }
}
