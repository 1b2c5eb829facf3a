package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.scenario.Setting;
import dev.longhaul.chaos.scenario.Settings;
import dev.longhaul.chaos.scenario.TrialSettings;
import dev.longhaul.results.record.LinkKind;
import dev.longhaul.results.record.Routing;
import dev.longhaul.results.record.RunFormatException;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.Shard;
import dev.longhaul.results.record.SystemRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the parts of a merged run must have in common. Unlike with {@code -Dadd}, their hosts may differ. */
final class MergeRules {
    /** Each host builds some images itself, and gives them its own IDs and tags. */
    private static final Pattern LOCAL_BUILD = Pattern
            .compile(" \\(\\p{XDigit}{12}\\)|(?<=\\()\\p{XDigit}{12}, |(?<=longhaul/\\w{1,20}):[-\\p{XDigit}]{12,}");
    private static final Pattern FOLDER = Pattern.compile("[^,]*/(?=[^,/]*\\.ya?ml)");
    /** With the same configurations, these settings decide which trials each shard gets. */
    private static final List<Setting<?>> PLAN = List.of(Settings.FAULTS, Settings.SUITES, Settings.TRIALS,
            Settings.PARTITIONS);

    private final Map<String, Seen> seen = new HashMap<>();
    private final Map<String, Set<String>> digests = new HashMap<>();
    /** One part for each set of inputs so far. */
    private final List<EarlierTrials> checked = new ArrayList<>();
    private final EarlierTrials first;

    private record Seen(Object value, Path directory) {}

    MergeRules(EarlierTrials first) {
        this.first = first;
    }

    /** @throws RunFormatException if the part differs from one that was checked before */
    void check(EarlierTrials part) throws RunFormatException {
        RunHeader run = part.header();
        if (!run.earlierRuns().isEmpty()) {
            throw new RunFormatException(part.directory() + " already combines several runs. Merge the original"
                    + " runs instead, so that no trial counts twice.");
        }
        same(part, "Longhaul's version", run.versions().getOrDefault("longhaul", ""));
        same(part, "the backend", run.backend());
        same(part, "the network", LinkKind.of(run).map(LinkKind::label).orElse(""));
        same(part, "the set of objectives", new TreeMap<>(run.objectives()).toString());
        same(part, "the list of configurations",
                run.cells().stream().map(cell -> cell.cell().label()).collect(Collectors.joining(", ")));
        same(part, "the timeouts", run.cells().stream().map(PlannedCell::cell).toList());
        for (WorldRecord world : run.worlds()) {
            same(part, "the topology " + world.name(), List.of(world.nodesWithRoles(), world.clients(), world.links(),
                    world.clientLinks(), world.packets()));
        }
        checkSystems(part);
        checkSettings(part);
        for (EarlierTrials other : checked) {
            Optional<String> input = Routing.difference(other.header(), run)
                    .or(() -> RunInputs.difference(other.header(), run));
            if (input.isPresent()) {
                throw refusal(input.get(), new Seen(other, other.directory()), new Seen(part, part.directory()));
            }
        }
        if (checked.stream().noneMatch(other -> other.header().inputs().equals(run.inputs()))) {
            checked.add(part);
        }
    }

    private void checkSystems(EarlierTrials part) throws RunFormatException {
        for (SystemRecord system : part.header().systems()) {
            for (var trait : SameKind.SYSTEM) {
                same(part, system.name() + "'s " + trait.getKey(),
                        LOCAL_BUILD.matcher(trait.getValue().apply(system).toString()).replaceAll(""));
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
        same(part, "the number of shards" + plan, Shard.of(run).map(shard -> "" + shard.count()).orElse("none"));
        for (Setting<?> setting : PLAN) {
            same(part, "-D" + setting.name() + plan,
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
