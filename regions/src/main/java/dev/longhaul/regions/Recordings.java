package dev.longhaul.regions;

import dev.longhaul.regions.Exposure.Bin;
import dev.longhaul.regions.Exposure.Event;
import dev.longhaul.regions.Exposure.Kind;
import dev.longhaul.regions.Exposure.Series;
import dev.longhaul.regions.Silences.Gap;
import dev.longhaul.regions.Silences.Place;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.UserPaths;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.ProfileException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a topology's {@code recordings} key: the RTTs and the exposure that {@code longhaul record} has measured. */
final class Recordings {
    static final String KEY = "recordings";
    /** The key for the sites that have no recording on purpose. */
    static final String UNRECORDED = "unrecorded";

    private static final long MILLI = 1_000_000;
    private static final long LONGEST_SPAN = Duration.ofDays(36_500).toMillis();
    /** A topology is copied to every worker, so it keeps only the longest disturbances for a replay. */
    private static final int MOST_EVENTS = 5000;
    /** Links that were observed together for less than this share of the best link's time deserve a warning. */
    private static final double MOST_OF_THE_TIME = 0.9;
    /** The milliseconds that a recorder may need to open its long-lived connection. */
    private static final long CONNECTING = 5000;
    /** The milliseconds from which a recorder detects every disturbance. */
    private static final Map<Kind, Integer> RESOLUTIONS = Map.of(Kind.SILENCE, 110, Kind.LINK_SILENCE, 110, Kind.PAUSE,
            100, Kind.DISK_STALL, 175);

    private final Fields fields;
    private final List<String> nodeSites;
    private final Map<String, SiteRecording> bySite = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<RegionPair, Double> roundTrips = new LinkedHashMap<>();
    private final List<Series> series = new ArrayList<>();
    private final List<Found> found = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<ProfileException> doubts = new ArrayList<>();
    private final List<String> unrecorded;
    private boolean hasSilences;

    private record Found(Place place, Gap gap) {}

    /** Has no data if the topology lacks the key. */
    Recordings(ProfileFiles.Found profile, Fields fields, List<String> nodes, List<String> clients) {
        this.fields = fields;
        nodeSites = nodes.stream().distinct().toList();
        unrecorded = fields.has(UNRECORDED) ? unrecorded() : List.of();
        if (!fields.has(KEY)) {
            return;
        }
        List<String> sites = Stream.concat(nodes.stream(), clients.stream()).distinct().toList();
        fields.texts(KEY, 1, World.MOST_SITES).forEach(name -> read(profile, name, sites));
        if (sites.stream().noneMatch(bySite::containsKey)) {
            throw fields.error(KEY, "the recordings are of " + String.join(", ", bySite.keySet()) + ", but the"
                    + " topology's sites are " + String.join(", ", sites) + ". Use the recorded names under 'nodes'.");
        }
        World.pairs(nodes, clients).forEach(pair -> directions(pair.from(), pair.to()).stream()
                .mapToDouble(SiteRecording.Link::medianRtt).average().ifPresent(rtt -> roundTrips.put(pair, rtt)));
        addSilences();
        nodeSites.forEach(this::addHost);
    }

    private List<String> unrecorded() {
        if (!fields.has(KEY)) {
            throw fields.error(UNRECORDED, "this key belongs to '" + KEY + "'. Remove it.");
        }
        List<String> sites = fields.texts(UNRECORDED, 0, World.MOST_SITES);
        for (String site : sites) {
            if (!nodeSites.contains(site)) {
                throw fields.errorAt(UNRECORDED, site, "no node is in '" + site + "'" + Nearest.hint(site, nodeSites));
            }
        }
        return sites;
    }

    private void read(ProfileFiles.Found profile, String name, List<String> sites) {
        Path path = ProfileException.told(() -> UserPaths.find(name, profile.folder()));
        if (!Files.isRegularFile(path)) {
            throw fields.errorAt(KEY, name, "no file '" + name + "' exists next to the topology file or in the"
                    + " current directory. Copy it there from the host that ran 'longhaul record'.");
        }
        SiteRecording recording = new SiteRecording(path);
        SiteRecording other = bySite.put(recording.site, recording);
        if (other != null) {
            throw fields.errorAt(KEY, name, other.file + " and " + path + " are both recordings of " + recording.site
                    + ". List one file for each site.");
        }
        if (sites.stream().noneMatch(recording.site::equalsIgnoreCase)) {
            warn(name + " is not used, because the topology has no site '" + recording.site + "'"
                    + Nearest.hint(recording.site, sites) + ".");
        }
    }

    private List<SiteRecording.Link> directions(String one, String other) {
        return Stream.of(List.of(one, other), List.of(other, one)).filter(ends -> bySite.containsKey(ends.get(0)))
                .flatMap(ends -> bySite.get(ends.get(0)).link(ends.get(1)).stream()).toList();
    }

    /** Only while all links were observed can the silence of a site be told from that of a link. */
    private void addSilences() {
        Map<List<String>, ObservedTime> observed = observedLinks();
        Optional<ObservedTime> together = observed.values().stream().reduce(ObservedTime::intersection);
        if (together.isEmpty()) {
            return;
        }
        long length = together.get().length();
        long best = observed.values().stream().mapToLong(ObservedTime::length).max().orElseThrow();
        if (length == 0) {
            throw fields.error(KEY, "the links in " + files() + " were never all observed at the same time. Run the"
                    + " recorders of all sites together.");
        }
        if (length < MOST_OF_THE_TIME * best) {
            warn("silences count only for the " + Estimates.span(length / 1e3) + " in which all recorders ran, out of "
                    + Estimates.span(best / 1e3) + ".");
        }
        long blind = nodeSites.stream().filter(bySite::containsKey)
                .flatMapToLong(site -> nodeSites.stream().mapToLong(bySite.get(site)::withoutConnection)).max()
                .orElse(0);
        if (blind > Math.max(CONNECTING, (1 - MOST_OF_THE_TIME) * best)) {
            warn("an older recorder ran for " + Estimates.span(blind / 1e3) + ". It misses faults that hit only open"
                    + " connections, which favors short timeouts. Upgrade all recorders.");
        }
        Silences silences = new Silences(observed.keySet().stream()
                .mapToDouble(link -> roundTrips.get(new RegionPair(link.get(0), link.get(1)))).max().orElseThrow());
        observed.keySet().forEach(link -> silences.add(link, directions(link.get(0), link.get(1)).stream()
                .flatMap(direction -> direction.silences().stream()).toList()));
        silences.classify(nodeSites).forEach((place, gaps) -> add(place, gaps, together.get(), files()));
        hasSilences = true;
    }

    private Map<List<String>, ObservedTime> observedLinks() {
        Map<List<String>, ObservedTime> observed = new LinkedHashMap<>();
        for (String one : nodeSites) {
            for (String other : nodeSites.subList(nodeSites.indexOf(one) + 1, nodeSites.size())) {
                ObservedTime periods = new ObservedTime();
                directions(one, other).forEach(direction -> periods.addAll(direction.periods()));
                if (periods.length() > 0) {
                    observed.put(List.of(one, other), periods);
                } else {
                    addMissing(List.of(one, other), "no recording covers the link between " + one + " and " + other,
                            "silences", "Give each recorder all other sites as --peer");
                }
            }
        }
        return observed;
    }

    private void addHost(String site) {
        SiteRecording recording = bySite.get(site);
        if (recording == null) {
            addMissing(List.of(site), "no recording of " + site + " is listed", "pauses and disk stalls",
                    "Add its file");
            return;
        }
        String file = recording.file.getFileName().toString();
        add(new Place(Kind.PAUSE, List.of(site)), recording.pauses, recording.observed, file);
        add(new Place(Kind.DISK_STALL, List.of(site)), recording.stalls, recording.observed, file);
    }

    private void add(Place place, List<Gap> gaps, ObservedTime observed, String source) {
        if (observed.length() > LONGEST_SPAN) {
            throw fields.error(KEY, source + ": the recording is damaged, because it covers over 100 years.");
        }
        Map<Gap, List<Long>> byLength = new TreeMap<>(
                Comparator.comparingLong(Gap::longest).thenComparingLong(Gap::shortest));
        gaps.stream().filter(gap -> observed.contains(gap.middle())).forEach(gap -> {
            found.add(new Found(place, gap));
            long step = gap.longest() < 2000 ? 10 : gap.longest() < 20_000 ? 100 : 1000;
            byLength.computeIfAbsent(new Gap(0, gap.shortest() / step * step, (gap.longest() + step - 1) / step * step),
                    any -> new ArrayList<>()).add(TimeUnit.MILLISECONDS.toNanos(gap.start()));
        });
        Map<Bin, List<Long>> bins = new LinkedHashMap<>();
        byLength.forEach((length, starts) -> bins
                .put(new Bin(length.shortest() * MILLI, length.longest() * MILLI, starts.size()), starts));
        series.add(new Series(place.kind(), place.sites(), List.copyOf(bins.keySet()), observed.length() * MILLI, true,
                source, RESOLUTIONS.get(place.kind()) * MILLI, bins));
    }

    /** A forecast counts what nobody recorded as zero, so the user has to ask for that. */
    private void addMissing(List<String> sites, String missing, String disturbances, String fix) {
        if (sites.stream().anyMatch(unrecorded::contains)) {
            warn(missing + ", so its " + disturbances + " are not counted.");
            return;
        }
        String site = sites.stream().filter(one -> !bySite.containsKey(one)).findFirst().orElse(sites.get(0));
        doubts.add(fields.error(KEY, missing + ", so it can have no " + disturbances + ", or many. " + fix
                + ". Or, to count none, add '" + UNRECORDED + ": [" + site + "]'."));
    }

    private void warn(String text) {
        warnings.add(fields.error(KEY, text).getMessage());
    }

    /** The names of the files, for messages. */
    String files() {
        return bySite.values().stream().map(one -> one.file.getFileName().toString()).collect(Collectors.joining(", "));
    }

    /** The median RTT in milliseconds of each ordered pair that a recording covers. */
    Map<RegionPair, Double> roundTrips() {
        return roundTrips;
    }

    List<ProfileException> doubts() {
        return doubts;
    }

    List<String> warnings() {
        return warnings;
    }

    /** The recorded exposure. Its silences replace those of ping logs, which would otherwise count twice. */
    Exposure exposure(Exposure ofPingLogs) {
        List<Series> all = new ArrayList<>(series);
        if (!hasSilences) {
            all.addAll(ofPingLogs.disturbances());
        } else if (!ofPingLogs.disturbances().isEmpty()) {
            warn("the rates of silences come from the recordings, and not from the ping logs.");
        }
        long origin = found.stream().mapToLong(one -> one.gap().start()).min().orElse(0);
        return new Exposure(all, ofPingLogs.failures(), found.stream()
                .sorted(Comparator.comparingLong(one -> -one.gap().longest())).limit(MOST_EVENTS)
                .map(one -> new Event(one.place().kind(), one.place().sites(),
                        Math.min(LONGEST_SPAN, one.gap().start() - origin) * MILLI, one.gap().shortest() * MILLI,
                        one.gap().longest() * MILLI))
                .sorted(Comparator.comparingLong(Event::start)).toList(), Math.max(0, found.size() - MOST_EVENTS));
    }
}
