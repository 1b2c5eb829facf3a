package dev.longhaul.regions;

import dev.longhaul.text.yaml.ProfileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Stream;

/** The samples of each ordered pair of regions, from one file or several. RTTs are in milliseconds. */
final class Matrix {
    static final double MOST_MILLIS = 10_000;
    static final int MOST_SAMPLES = 30_000_000;

    private final Set<String> files = new LinkedHashSet<>();
    private final List<String> comments = new ArrayList<>();
    private final Set<String> notes = new LinkedHashSet<>();
    private final Set<String> regions = new LinkedHashSet<>();
    private final Map<RegionPair, Samples> pairs = new LinkedHashMap<>();
    private final Map<RegionPair, Double> doubtful = new HashMap<>();
    private final Map<Topic, ProfileException> doubts = new LinkedHashMap<>();
    private final Set<String> withoutLoss = new HashSet<>();
    private long size;

    private record Topic(String file, String name) {}

    /** Records an ambiguous value. Only the first on a topic is kept, because a log may repeat it in each row. */
    void doubt(String file, int line, String topic, String message) {
        doubts.computeIfAbsent(new Topic(file, topic), first -> new ProfileException(file, line, message));
    }

    Collection<ProfileException> doubts() {
        return doubts.values();
    }

    /** Ignores all loss in a file whose loss column is unclear. Otherwise only that column's zeros would count. */
    void ignoreLoss(String file) {
        withoutLoss.add(file);
    }

    boolean ignoresLoss(Samples samples) {
        return withoutLoss.containsAll(samples.files());
    }

    /** Records the RTT of a row that looks like a failed ping. It is used only if the pair has no other RTT. */
    void addDoubtful(RegionPair sites, double millis) {
        doubtful.putIfAbsent(pair(sites.from(), sites.to()), millis);
    }

    private void useDoubtful(String from, String to) {
        Double millis = doubtful.get(pair(from, to));
        samples(from, to).filter(failed -> millis != null && millis <= MOST_MILLIS).ifPresent(failed -> {
            doubt(failed.file(), failed.line(), from + " " + to, "the RTT of " + millis + " ms from " + from + " to "
                    + to + " is ambiguous: it can be a measurement, but " + (millis == 0 ? "0" : "100% loss")
                    + " usually marks a failed ping. Measure the pair again, or give its RTT under 'roundTrips' in"
                    + " the topology file.");
            pairs.put(pair(from, to), new Samples(failed.file(), failed.line(), false).add(Sample.value(millis)));
        });
    }

    void addFile(String file) {
        files.add(file);
    }

    /** Adds what the file says of itself. */
    void comment(String text) {
        comments.add(text);
    }

    /** Records something that a reader skipped. */
    void note(String text) {
        notes.add(text);
    }

    Set<String> notes() {
        return notes;
    }

    /** Two regions that are in the file, without a round trip. */
    void unmeasured(String from, String to) {
        regions.add(from);
        regions.add(to);
    }

    /**
     * Adds samples. Logs of the same pair are pooled.
     *
     * @throws ProfileException if a table gives a second, different RTT for the pair
     */
    void add(String from, String to, Samples samples) {
        unmeasured(from, to);
        size += samples.all().size();
        if (size > MOST_SAMPLES) {
            throw new ProfileException(samples.file(), samples.line(), "the topology's files have more than "
                    + MOST_SAMPLES + " samples. Use a shorter period.");
        }
        Samples before = pairs.get(pair(from, to));
        if (before != null && before.isLog() && samples.isLog()) {
            before.addAll(samples);
        } else if (before == null || rank(samples) > rank(before)) {
            pairs.put(pair(from, to), samples);
        } else if (rank(samples) == rank(before) && !before.median().equals(samples.median())) {
            throw new ProfileException(samples.file(), samples.line(), "conflicting RTTs from " + from + " to " + to
                    + ": " + before.median().orElseThrow() + " ms on line " + before.line()
                    + (before.file().equals(samples.file()) ? "" : " of " + before.file()) + " and "
                    + samples.median().orElseThrow() + " ms on this line. Keep one value, or add a column with the"
                    + " time of each sample.");
        }
    }

    /** A log takes precedence over a table's value, and either takes precedence over a failed measurement. */
    private static int rank(Samples samples) {
        return !samples.answered() ? 0 : samples.isLog() ? 2 : 1;
    }

    /** Letter case does not tell two regions apart. */
    static RegionPair pair(String from, String to) {
        return new RegionPair(from.toLowerCase(Locale.ROOT), to.toLowerCase(Locale.ROOT));
    }

    boolean has(String region) {
        return regions.stream().anyMatch(region::equalsIgnoreCase);
    }

    /** The names of the files, for messages. */
    String file() {
        return String.join(", ", files);
    }

    Set<String> regions() {
        return regions;
    }

    /** The comment lines at the top in one line: what was measured, by whom, how and when. */
    String provenance() {
        return String.join("; ", comments);
    }

    Optional<Samples> samples(String from, String to) {
        return Optional.ofNullable(pairs.get(pair(from, to)));
    }

    /** The median of what was measured from one end. */
    OptionalDouble measured(String from, String to) {
        return samples(from, to).map(Samples::median).orElse(OptionalDouble.empty());
    }

    /** The pair's round trip: the mean of what both ends measured, or what the one did. */
    OptionalDouble roundTrip(String a, String b) {
        if (Stream.concat(samples(a, b).stream(), samples(b, a).stream()).noneMatch(Samples::answered)) {
            useDoubtful(a, b);
            useDoubtful(b, a);
        }
        List<Samples> both = Stream.concat(samples(a, b).stream(), samples(b, a).stream()).toList();
        int best = both.stream().mapToInt(Matrix::rank).max().orElse(0);
        List<Samples> used = both.stream().filter(samples -> rank(samples) == best && samples.answered()).toList();
        double[] medians = used.stream().flatMapToDouble(samples -> samples.median().stream()).toArray();
        if (medians.length == 2) {
            Samples later = Collections.max(used, Comparator.comparingInt(Samples::line));
            RttDoubts.disagreement(new RegionPair(a, b), medians[0], medians[1])
                    .ifPresent(text -> doubt(later.file(), later.line(), "directions", text + " Correct one of them,"
                            + " or give the pair's RTT under 'roundTrips' in the topology file."));
        }
        return Arrays.stream(medians).average();
    }
}
