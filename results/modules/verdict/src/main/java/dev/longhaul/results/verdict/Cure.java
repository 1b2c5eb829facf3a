package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.cause.Phase;
import dev.longhaul.results.record.cure.SettingCure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The changes that should bring outages within the RTO. Only a retest proves that they do.
 *
 * @param changes none for an outage whose cause is unknown, or for which no known change is enough
 * @param stubborn for each of the latter, the phase that stays too long
 */
public record Cure(List<Change> changes, List<Phase> stubborn) {
    public static final Cure UNKNOWN = new Cure(List.of(), List.of());

    /** The answer to one cause. */
    public sealed interface Change {
        Phase phase();
    }

    /** Other values for the product's own settings. */
    public record Settings(Phase phase, SettingCure cure) implements Change {}

    /**
     * Other places for one kind of process.
     *
     * @param process empty for the nodes
     * @param sites one for each instance
     * @param added those of them that have no instance yet
     */
    public record Sites(Phase phase, String process, List<String> sites, List<String> added) implements Change {}

    /** The usual cure of the cause, for a system whose settings or layout Longhaul cannot name. */
    public record General(Phase phase) implements Change {}

    /** Returns the cure for the outages of both. Of two values for one setting, the stronger one stays. */
    public Cure and(Cure other) {
        Map<Object, Change> merged = new LinkedHashMap<>();
        Stream.concat(changes.stream(), other.changes.stream())
                .forEach(change -> merged.merge(subject(change), change, Cure::stronger));
        return new Cure(List.copyOf(merged.values()),
                Stream.concat(stubborn.stream(), other.stubborn.stream()).toList());
    }

    private static Object subject(Change change) {
        return switch (change) {
            case Settings settings -> settings.cure().settings().keySet();
            case Sites sites -> sites.process();
            case General general -> List.of(general.phase().cause(), general.phase().process());
        };
    }

    private static Change stronger(Change first, Change second) {
        boolean isShorter = first instanceof Settings one && second instanceof Settings other
                && other.cure().after() < one.cure().after();
        return isShorter ? second : first;
    }

    public <T extends Change> List<T> only(Class<T> kind) {
        return changes.stream().filter(kind::isInstance).map(kind::cast).toList();
    }
}
