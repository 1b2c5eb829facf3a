package dev.longhaul.chaos.runner.merge;

import dev.longhaul.chaos.input.Setting;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.TrialSettings;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.LinkKind;
import dev.longhaul.results.record.Origin;
import dev.longhaul.results.record.Routing;
import dev.longhaul.results.record.RunFormatException;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.Shard;
import dev.longhaul.results.record.SystemRecord;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the parts that measured one system must have in common. Unlike with {@code -Dadd}, their hosts may differ. */
public final class MergeRules {
    /** Each host builds some images itself, and gives them its own IDs and tags. */
    private static final Pattern LOCAL_BUILD = Pattern
            .compile(" \\(\\p{XDigit}{12}\\)|(?<=\\()\\p{XDigit}{12}, |(?<=longhaul/\\w{1,20}):[-\\p{XDigit}]{12,}");
    private static final Pattern FOLDER = Pattern.compile("[^,]*/(?=[^,/]*\\.ya?ml)");
    /** With the same configurations, these settings decide which trials each shard gets. */
    private static final List<Setting<?>> PLAN = List.of(Settings.FAULTS, Settings.SUITES, Settings.TRIALS,
            Settings.PARTITIONS);

    private final Map<String, Seen> seen = new HashMap<>();
    private final Map<String, Set<String>> digests = new HashMap<>();
    private final EarlierTrials first;
    private final String system;

    private record Seen(Object value, Path directory) {}

    private MergeRules(EarlierTrials first, String system) {
        this.first = first;
        this.system = system;
    }

    /** @throws RunFormatException if two parts can be neither pooled nor compared */
    public static void check(List<EarlierTrials> parts) throws RunFormatException {
        if (parts.size() == 1 && !parts.get(0).header().earlierRuns().isEmpty()) {
            throw new RunFormatException(parts.get(0).directory() + " already combines several runs. Also name a run"
                    + " of another system.");
        }
        Map<String, MergeRules> bySystem = new HashMap<>();
        Map<List<Object>, EarlierTrials> distinct = new LinkedHashMap<>();
        for (EarlierTrials part : parts) {
            RunHeader run = part.header();
            for (String system : Origin.systems(run)) {
                bySystem.computeIfAbsent(system, name -> new MergeRules(part, name)).checkPooling(part);
            }
            for (EarlierTrials other : distinct.values()) {
                Optional<String> what = difference(other.header(), run);
                if (what.isPresent()) {
                    throw refusal(what.get(), new Seen(other, other.directory()), new Seen(part, part.directory()));
                }
            }
            distinct.putIfAbsent(List.of(Origin.systems(run), run.inputs()), part);
        }
    }

    private static Optional<String> difference(RunHeader one, RunHeader other) {
        return Comparability.difference(one, other, true)
                .or(() -> TopologyMatch.of(one, other).flatMap(match -> match.difference().stream()
                        .map(what -> "the topology " + match.now().name() + ": " + what)).findFirst())
                .or(() -> Routing.difference(one, other)).or(() -> RunInputs.difference(one, other));
    }

    private void checkPooling(EarlierTrials part) throws RunFormatException {
        RunHeader run = part.header();
        for (EarlierTrials one : List.of(first, part)) {
            if (part != first && !one.header().earlierRuns().isEmpty()) {
                throw new RunFormatException(one.directory() + " already combines several runs, and another input also"
                        + " has " + system + ". Merge the original runs instead, so that no trial counts twice.");
            }
        }
        same(part, "Longhaul's version", run.versions().getOrDefault("longhaul", ""));
        same(part, "the backend", run.backend());
        same(part, "the network", LinkKind.of(run).map(LinkKind::label).orElse(""));
        List<Cell> cells = run.cells().stream().map(PlannedCell::cell).filter(cell -> cell.system().equals(system))
                .toList();
        same(part, "the list of configurations", cells.stream().map(Cell::label).collect(Collectors.joining(", ")));
        same(part, "the timeouts", cells);
        checkSystem(part);
        checkSettings(part);
    }

    private void checkSystem(EarlierTrials part) throws RunFormatException {
        for (SystemRecord own : part.header().systems().stream().filter(one -> one.name().equals(system)).toList()) {
            for (var trait : SameKind.SYSTEM) {
                same(part, system + "'s " + trait.getKey(),
                        LOCAL_BUILD.matcher(trait.getValue().apply(own).toString()).replaceAll(""));
            }
        }
        for (var version : part.header().versions().entrySet()) {
            if (version.getKey().startsWith(RunHeader.DIGEST_PREFIX)) {
                // An engine may know further digests of the same image, such as that of its own architecture.
                List<String> own = List.of(version.getValue().replaceAll("[^ ]*@", "").split(", "));
                if (Collections.disjoint(own, digests.computeIfAbsent(version.getKey(), key -> new HashSet<>()))) {
                    same(part, "the " + version.getKey(), version.getValue());
                }
                digests.get(version.getKey()).addAll(own);
            }
        }
    }

    private void checkSettings(EarlierTrials part) throws RunFormatException {
        RunHeader run = part.header();
        TrialSettings expected = TrialSettings.of(first.header());
        TrialSettings own = TrialSettings.of(run);
        Optional<String> name = Stream.concat(expected.differences(own).stream(), own.differences(expected).stream())
                .findFirst();
        if (name.isPresent()) {
            throw refusal("a setting", new Seen(expected.flag(name.get(), own), first.directory()),
                    new Seen(own.flag(name.get(), expected), part.directory()));
        }
        // Two plans with one seed would repeat each other's trials.
        String plan = " for seed " + run.seed();
        same(part, "the list of configurations" + plan,
                run.cells().stream().map(cell -> cell.cell().label()).collect(Collectors.joining(", ")));
        same(part, "the number of shards" + plan, Shard.of(run).map(shard -> "" + shard.count()).orElse("none"));
        for (Setting<?> setting : PLAN) {
            same(part, "-D" + setting.typedName() + plan,
                    FOLDER.matcher(run.settings().getOrDefault(setting.name(), "unset")).replaceAll(""));
        }
    }

    /** An empty value is unknown, such as the image of a product that could not start. */
    private void same(EarlierTrials part, String what, Object value) throws RunFormatException {
        Seen now = new Seen(value, part.directory());
        Seen before = "".equals(value) ? null : seen.putIfAbsent(what, now);
        if (before != null && !before.value.equals(value)) {
            throw refusal(what, before, now);
        }
    }

    private static RunFormatException refusal(String what, Seen before, Seen now) {
        return new RunFormatException("cannot merge " + before.directory + " and " + now.directory
                + ": they differ in " + what
                + (now.value instanceof String ? " ('" + before.value + "' and '" + now.value + "')" : "")
                + ". Repeat one of them to match the other, or leave it out.");
    }
}
