package dev.longhaul.chaos.runner.merge;

import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.TrialSettings;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.CompanionRecord;
import dev.longhaul.results.record.EarlierVariant;
import dev.longhaul.results.record.HarnessFailure;
import dev.longhaul.results.record.Origin;
import dev.longhaul.results.record.Routing;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.SystemRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which earlier trials a run with {@code -Dadd} must keep apart from its own, and gives their systems the names
 * of {@link EarlierVariant}s. Trials are pooled if their configurations are equal after this renaming.
 */
final class Variants {
    private static final String ROUTING = "routing=";

    private final RunHeader before;
    private final RunHeader later;
    /** The earlier systems under their new names, by their old names. */
    private final Map<String, SystemRecord> systems = new LinkedHashMap<>();
    /** For each candidate that the later run changes, the number of that change. */
    private final Map<String, Integer> changes = new HashMap<>();
    /** The new names of the placements that those changes replace, by their old names. */
    private final Map<String, String> placements = new HashMap<>();

    Variants(RunHeader before, RunHeader later) {
        this.before = before;
        this.later = later;
        Origin.systems(later).stream().filter(this::isCandidate).filter(this::hasChanged).forEach(this::noteChange);
        // Format 5 lists no systems, and has only the built-in node.
        List<SystemRecord> earlier = before.systems().isEmpty()
                ? later.systems().stream().filter(one -> one.name().equals(Cell.OWN)).toList()
                : before.systems();
        for (SystemRecord system : earlier) {
            TrialSettings settings = TrialSettings.of(before, system);
            systems.put(system.name(), system.withTrialSettings(name(system, settings), settings.values())
                    .withCompanions(system.companions().stream()
                            .map(one -> new CompanionRecord(world(one.world()), one.name(), one.region(),
                                    one.version()))
                            .toList()));
        }
    }

    /** Returns whether an earlier system was measured for the study that the later run carries out. */
    boolean isCandidate(String system) {
        Optional<String> study = study(later.settings());
        return study.isPresent() && Origin.measuring(before, List.of(system)).stream()
                .anyMatch(run -> study(run.settings()).equals(study));
    }

    /** Returns the name of the study file, unless {@code -Ddeployments} has replaced its candidates. */
    private static Optional<String> study(Map<String, String> settings) {
        return Optional.ofNullable(settings.get(Settings.STUDY.name())).map(TrialSettings::fileName)
                .filter(TrialSettings.fileName(settings.getOrDefault(Settings.OPTIONS.name(), ""))::equals);
    }

    private boolean hasChanged(String candidate) {
        return !configurations(before, candidate, later).equals(configurations(later, candidate, before))
                || RunInputs.differFor(Cell.withoutFill(candidate), before, later)
                || !movedNodes(candidate).isEmpty()
                || before.systems().stream().filter(one -> EarlierVariant.isLatest(one.name(), candidate))
                        .anyMatch(this::differsInLaterRecord);
    }

    /** Returns a candidate's configurations in the topologies that another run has too. */
    private static Set<Cell> configurations(RunHeader run, String candidate, RunHeader other) {
        return run.cells().stream().map(PlannedCell::cell)
                .filter(cell -> EarlierVariant.isLatest(cell.system(), candidate))
                .filter(cell -> other.topologies().contains(cell.world().split("/")[0]))
                .map(cell -> cell.withSystem(candidate)).collect(Collectors.toSet());
    }

    /** Returns the names of the candidate's own placements whose processes differ now. */
    private List<String> movedNodes(String candidate) {
        List<String> used = configurations(later, candidate, before).stream().map(Cell::world).toList();
        Set<String> moved = new LinkedHashSet<>();
        TopologyMatch.of(before, later).filter(TopologyMatch::movesOwnNodes)
                .forEach(match -> moved.add(match.now().name()));
        for (SystemRecord earlier : before.systems()) {
            if (EarlierVariant.isLatest(earlier.name(), candidate)) {
                laterRecord(earlier).ifPresent(now -> moved.addAll(SystemChanges.movedProcesses(earlier, now)));
            }
        }
        moved.retainAll(used);
        // Other candidates share the topology itself.
        moved.removeAll(later.topologies());
        return List.copyOf(moved);
    }

    private boolean differsInLaterRecord(SystemRecord earlier) {
        return laterRecord(earlier).filter(now -> SystemChanges.differ(earlier, now)).isPresent();
    }

    private Optional<SystemRecord> laterRecord(SystemRecord earlier) {
        return later.systems().stream().filter(one -> one.name().equals(EarlierVariant.base(earlier.name())))
                .findFirst();
    }

    private void noteChange(String candidate) {
        int change = 1 + before.systems().stream().map(SystemRecord::name)
                .filter(name -> EarlierVariant.base(name).equals(candidate)).mapToInt(EarlierVariant::change).max()
                .orElse(0);
        changes.put(candidate, change);
        movedNodes(candidate).forEach(world -> placements.put(world, world + "-before-change-" + change));
    }

    private String name(SystemRecord system, TrialSettings settings) {
        String base = EarlierVariant.base(system.name());
        boolean removed = isCandidate(base) && !Cell.isYardstick(base) && !Origin.systems(later).contains(base);
        if (EarlierVariant.change(system.name()) > 0 || !isContinued(system) && !removed) {
            return system.name();
        }
        List<String> differences = new ArrayList<>();
        settings.differences(TrialSettings.of(later)).stream().map(settings::assignment).forEach(differences::add);
        routing(system).ifPresent(differences::add);
        if (changes.containsKey(base)) {
            differences.add(EarlierVariant.CHANGE + changes.get(base));
        }
        if (removed) {
            differences.add(EarlierVariant.REMOVED);
        }
        return EarlierVariant.name(base, differences);
    }

    /** A run that leaves this system out must not undo an earlier separation. */
    private Optional<String> routing(SystemRecord system) {
        return laterRecord(system).flatMap(now -> Routing.differing(system, now)).map(own -> ROUTING + own)
                .or(() -> Stream.of(EarlierVariant.settings(system.name()).split(", "))
                        .filter(setting -> setting.startsWith(ROUTING)).findFirst());
    }

    /** Returns whether the later run continues a run that measured this system. */
    boolean isContinued(SystemRecord system) {
        return Origin.measuring(before, Origin.systems(later)).stream().anyMatch(run -> run.has(system.name()));
    }

    /** Returns whether the later run changes this candidate. */
    boolean changes(String candidate) {
        return changes.containsKey(candidate);
    }

    /** Returns an earlier configuration as the combined run has it. */
    Cell cell(Cell earlier) {
        SystemRecord system = systems.get(earlier.system());
        return system == null
                ? earlier
                : new Cell(world(earlier.world()), system.name(), earlier.timeouts(), earlier.protection(),
                        earlier.timersOf());
    }

    private String world(String earlier) {
        return placements.getOrDefault(earlier, earlier);
    }

    /** Returns the earlier header with the new names. Its failures only explain trials, and fail no later run. */
    RunHeader header() {
        List<WorldRecord> worlds = before.worlds().stream().map(one -> one.named(world(one.name()))).toList();
        List<PlannedCell> cells = before.cells().stream().map(one -> new PlannedCell(cell(one.cell()), one.trials(),
                one.leftOut(), one.whyGivenUp(), one.current())).toList();
        Map<String, Map<String, String>> inputs = new TreeMap<>(before.inputs());
        changes.forEach((candidate, change) -> RunInputs.rename(inputs, Cell.withoutFill(candidate),
                EarlierVariant.name(candidate, List.of(EarlierVariant.CHANGE + change))));
        RunHeader renamed = before.withWorlds(worlds).withCells(cells)
                .withSystems(List.copyOf(systems.values()), inputs);
        Map<String, String> labels = new HashMap<>();
        before.cells().forEach(one -> labels.putIfAbsent(before.label(one.cell()), renamed.label(cell(one.cell()))));
        return renamed.withHarnessFailures(before.harnessFailures().stream()
                .map(one -> new HarnessFailure(labels.getOrDefault(one.where(), one.where()), one.reason(), true))
                .distinct().toList());
    }
}
