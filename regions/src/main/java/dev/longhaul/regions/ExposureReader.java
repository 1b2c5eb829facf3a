package dev.longhaul.regions;

import dev.longhaul.regions.Exposure.Bin;
import dev.longhaul.regions.Exposure.Failure;
import dev.longhaul.regions.Exposure.FailureRate;
import dev.longhaul.regions.Exposure.Kind;
import dev.longhaul.regions.Exposure.Series;
import dev.longhaul.text.Doubts;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a topology's {@code disturbances}, {@code failures} and {@code observed} keys. */
final class ExposureReader {
    static final String DISTURBANCES = "disturbances";
    static final String FAILURES = "failures";
    static final String OBSERVED = "observed";

    private static final long DAY = Duration.ofDays(1).toNanos();
    private static final long YEAR = 1461 * DAY / 4;
    private static final long MILLI = 1_000_000;
    private static final int MOST_ENTRIES = 1000;
    private static final long MOST_COUNT = 1_000_000_000;
    private static final int MOST_FAILURES = 100_000;
    private static final String ASSUMED = "assumed";
    private static final Pattern RANGE = Pattern.compile("([1-9]\\d{0,6})-(\\d{1,7})(/\\d+)?\\s*(ms)?");
    private static final Map<String, Long> RATES = Map.of("perHour", DAY / 24, "perDay", DAY, "perMonth", YEAR / 12,
            "perYear", YEAR);
    private static final List<String> AMOUNTS = List.of("perHour", "perDay", "perMonth", "perYear", "count",
            "histogram");
    private static final List<String> HISTOGRAM_KEYS = List.of("period", "metric", "labels", "unit");
    private static final List<String> KEYS = Stream.of(List.of("kind", "sites", "together", "between", "length"),
            AMOUNTS, List.of("in"), HISTOGRAM_KEYS, List.of("resolution", "source")).flatMap(List::stream).toList();
    /** In the order of {@link Failure}. */
    private static final List<String> FAILURE_KEYS = List.of("leaderKill", "partition", "regionLoss");

    private final ProfileFiles.Found profile;
    private final World world;

    /** How many disturbances of which lengths each place of an entry has. */
    private record Counts(List<Bin> bins, long period, boolean measured, String source) {}

    private ExposureReader(ProfileFiles.Found profile, World world) {
        this.profile = profile;
        this.world = world;
    }

    /** Returns the topology with its file's exposure added to that of its measurements. */
    static World apply(ProfileFiles.Found profile, Fields file, World world) {
        List<Series> all = new ArrayList<>(world.exposure().disturbances());
        if (file.has(DISTURBANCES)) {
            ExposureReader reader = new ExposureReader(profile, world);
            file.list(DISTURBANCES, 0, MOST_ENTRIES, KEYS).forEach(entry -> all.addAll(reader.series(entry)));
        }
        return world.withExposure(new Exposure(all, file.has(FAILURES) ? failures(file) : List.of(),
                world.exposure().recorded(), world.exposure().unlisted(),
                file.has(OBSERVED) ? List.of(observed(file)) : List.of()));
    }

    private static Exposure.Observed observed(Fields file) {
        Fields count = file.fields(OBSERVED, "elections", "in", "timeouts", "system", "source");
        String timeouts = count.text("timeouts").replaceAll("\\s", "");
        Matcher range = RANGE.matcher(timeouts);
        long minimum = range.matches() ? Long.parseLong(range.group(1)) : 0;
        if (minimum > 0
                ? minimum > Long.parseLong(range.group(2))
                : !timeouts.matches("default|[\\w.-]+=\\d+(\\+[\\w.-]+=\\d+){0,9}")) {
            throw count.error("timeouts", "invalid timeouts. Write 'default', a range in milliseconds such as"
                    + " 1000-2000, or the product's setting, such as performance_multiplier=1.");
        }
        return new Exposure.Observed(count.whole("elections", 0, MOST_COUNT), period(count, "in"), timeouts,
                minimum * MILLI, count.has("system") ? count.text("system") : "", count.text("source"));
    }

    private static List<FailureRate> failures(Fields file) {
        Fields rates = file.fields(FAILURES,
                Stream.concat(FAILURE_KEYS.stream(), Stream.of("source")).toArray(String[]::new));
        if (FAILURE_KEYS.stream().noneMatch(rates::has)) {
            throw file.error(FAILURES, "no rate is given. Write the failures per year, as in"
                    + " {leaderKill: 4, partition: 2, regionLoss: 0.5, source: assumed}.");
        }
        String source = rates.text("source");
        return FAILURE_KEYS.stream().filter(rates::has).map(key -> new FailureRate(
                Failure.values()[FAILURE_KEYS.indexOf(key)], rates.number(key, 0, MOST_FAILURES), !isAssumed(source),
                source)).toList();
    }

    private static boolean isAssumed(String source) {
        return source.toLowerCase(Locale.ROOT).startsWith(ASSUMED);
    }

    private List<Series> series(Fields entry) {
        Kind named = Kind.valueOf(
                entry.word("kind", List.of("silence", "pause", "disk_stall")).toUpperCase(Locale.ROOT));
        if (named != Kind.SILENCE) {
            refuse(entry, List.of("between"), "only a silence can hit a link. Use 'sites'.");
        }
        if (named != Kind.DISK_STALL) {
            refuse(entry, List.of("histogram"), "a histogram of fsync times needs 'kind: disk_stall'.");
        }
        Kind kind = entry.has("between") ? Kind.LINK_SILENCE : named;
        List<List<String>> places = places(entry);
        Counts counts = counts(entry);
        long resolution = Math.max(entry.has("resolution") ? entry.duration("resolution", MILLI, DAY) : 0,
                entry.has("histogram") ? FsyncHistogram.STALL : 0);
        return places.stream().map(sites -> new Series(kind, sites, counts.bins, counts.period, counts.measured,
                counts.source, resolution, Map.of())).toList();
    }

    private List<List<String>> places(Fields entry) {
        if (entry.has("between")) {
            refuse(entry, List.of("sites", "together"), "'between' already names the link. Remove one of the keys.");
            if (!(entry.value("between") instanceof Yaml.Sequence ends) || ends.items().size() != 2) {
                throw entry.error("between", "expected the two ends of a link, as in [a, b].");
            }
            return List.of(sites(entry, "between"));
        }
        List<String> sites = entry.has("sites") ? sites(entry, "sites") : world.nodes().stream().distinct().toList();
        return entry.has("together") && entry.flag("together")
                ? List.of(sites)
                : sites.stream().map(List::of).toList();
    }

    private List<String> sites(Fields entry, String key) {
        List<String> sites = entry.value(key) instanceof Yaml.Scalar
                ? List.of(entry.text(key))
                : entry.texts(key, 1, World.MOST_SITES);
        List<String> known = world.sites();
        for (String site : sites) {
            if (!known.contains(site)) {
                throw entry.errorAt(key, site, "this topology has no site '" + site + "'" + Nearest.hint(site, known)
                        + " (valid sites: " + String.join(", ", known) + ")");
            }
            if (sites.indexOf(site) != sites.lastIndexOf(site)) {
                throw entry.errorAt(key, site, "'" + site + "' is listed twice. List each site once.");
            }
        }
        return sites;
    }

    private Counts counts(Fields entry) {
        List<String> given = AMOUNTS.stream().filter(entry::has).toList();
        if (given.isEmpty()) {
            throw entry.error("kind", "the entry does not say how often this occurs. Add an assumed rate (perHour,"
                    + " perDay, perMonth or perYear), a measured count such as 'count: 14, in: 30d', or a histogram.");
        }
        String amount = given.get(0);
        refuse(entry, given.subList(1, given.size()), "'" + amount + "' already gives the rate. Remove one of them.");
        if (amount.equals("histogram")) {
            refuse(entry, List.of("length", "in"), "a histogram gives the lengths, and needs only 'period'.");
            return histogram(entry);
        }
        refuse(entry, HISTOGRAM_KEYS, "this key belongs to 'histogram'. For a count, write 'count: 14, in: 30d'.");
        if (amount.equals("count")) {
            long period = period(entry, "in");
            String source = entry.text("source");
            return new Counts(bins(entry, amount, entry.whole(amount, 0, MOST_COUNT), period), period,
                    !isAssumed(source), source);
        }
        refuse(entry, List.of("in"), "this key belongs to 'count'. Remove it, or write 'count: 14, in: 30d'.");
        long period = RATES.get(amount);
        return new Counts(bins(entry, amount, entry.number(amount, 0, MOST_COUNT), period), period, false,
                entry.has("source") ? entry.text("source") : ASSUMED);
    }

    private static List<Bin> bins(Fields entry, String amount, double count, long period) {
        if (count == 0 && !entry.has("length")) {
            return List.of();
        }
        List<Long> length = entry.span("length", MILLI, DAY);
        if (count * length.get(0) > period) {
            throw entry.error(amount, "so many disturbances of " + entry.text("length")
                    + " last longer than their period. Check the rate and the length.");
        }
        return count == 0 ? List.of() : List.of(new Bin(length.get(0), length.get(1), count));
    }

    private Counts histogram(Fields entry) {
        long period = period(entry, "period");
        String name = entry.text("histogram");
        FsyncHistogram histogram = new FsyncHistogram(entry, ProfileFiles.matrix(profile, name).orElseThrow(
                () -> entry.error("histogram", "no file '" + name + "' exists next to the topology file or in the"
                        + " current directory. Save the output of the product's /metrics endpoint there.")));
        return new Counts(histogram.stalls(), period, true,
                (entry.has("source") ? entry.text("source") + "; " : "") + histogram.source());
    }

    private static long period(Fields entry, String key) {
        if (entry.text(key).matches("[\\d.]+\\s*[mM]")) {
            Doubts.raise(entry.error(key, "'" + entry.text(key) + "' is ambiguous: it can mean minutes or months."
                    + " Write 'min' or 'months' as the unit."));
        }
        return entry.duration(key, 1000 * MILLI, 100 * YEAR);
    }

    private static void refuse(Fields entry, List<String> keys, String why) {
        keys.stream().filter(entry::has).findFirst().ifPresent(key -> {
            throw entry.error(key, why);
        });
    }
}
