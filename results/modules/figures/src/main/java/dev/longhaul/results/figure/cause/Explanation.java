package dev.longhaul.results.figure.cause;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Why one outage lasted as long as it did.
 *
 * @param trial the trial's ID; empty for an outage outside all trials
 * @param site of the clients that waited longest; empty if the record does not show the outage in detail
 * @param phases of those clients' wait, in order; at least one
 * @param others one phase of each further cause of the trial's other outages, or that was hidden behind another
 */
public record Explanation(String trial, TrialKind kind, String site, List<Phase> phases, List<Phase> others) {
    /** A cause with less than this share of an outage is not worth a cure. */
    static final double NOTABLE = 0.2;

    public Explanation {
        phases = List.copyOf(phases);
        others = List.copyOf(others);
        if (phases.isEmpty()) {
            throw new IllegalArgumentException("an outage has at least one phase");
        }
    }

    /** Returns the explanation of an outage of which only the length is known. */
    public static Explanation unknown(String trial, TrialKind kind, long nanos) {
        return new Explanation(trial, kind, "", List.of(Phase.unknown(nanos)), List.of());
    }

    /** Returns the cause that took the most time. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public OutageCause cause() {
        return main().cause();
    }

    /** Returns the longest phase of the cause that took the most time. */
    public Phase main() {
        return ranked().getFirst();
    }

    /** Returns one phase of each known cause that needs a cure, in the order of their shares. */
    public List<Phase> causes() {
        long judgedNanos = judged().stream().mapToLong(Phase::nanos).sum();
        List<Phase> found = new ArrayList<>();
        for (Phase phase : ranked()) {
            boolean notable = phase.untilHeal() || total(phase.cause()) >= NOTABLE * judgedNanos;
            boolean isNew = found.stream().noneMatch(earlier -> earlier.cause() == phase.cause());
            if (phase.known() && notable && isNew) {
                found.add(phase);
            }
        }
        found.addAll(others);
        return found;
    }

    /** Returns this explanation with a further cause, unless it lists that cause already. */
    Explanation with(Phase other) {
        if (causes().stream().anyMatch(listed -> listed.cause() == other.cause())) {
            return this;
        }
        return new Explanation(trial, kind, site, phases, Stream.concat(others.stream(), Stream.of(other)).toList());
    }

    /** Returns the sum of the phases. */
    public long nanos() {
        return phases.stream().mapToLong(Phase::nanos).sum();
    }

    private List<Phase> ranked() {
        Comparator<Phase> byShare = Comparator.comparingLong(phase -> total(phase.cause()));
        return judged().stream().sorted(byShare.thenComparingLong(Phase::nanos).reversed()).toList();
    }

    private long total(OutageCause cause) {
        return judged().stream().filter(phase -> phase.cause() == cause).mapToLong(Phase::nanos).sum();
    }

    /** A trial that waits for the service heals only when it gives up. What follows then did not cause the outage. */
    private List<Phase> judged() {
        for (int at = 0; at < phases.size() && kind.awaitsWrites(); at++) {
            if (phases.get(at).untilHeal()) {
                return phases.subList(0, at + 1);
            }
        }
        return phases;
    }
}
