package dev.longhaul.chaos.runner.merge;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.TrialSettings;
import dev.longhaul.results.page.text.OriginNotes;
import dev.longhaul.results.record.Origin;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.Routing;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.EarlierRun;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.Shard;
import dev.longhaul.results.record.SkipCause;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.store.RunWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A run with {@code -Dadd}, together with the earlier trials.
 *
 * @param later its own header, with the whole plan of each configuration
 * @param continues whether it runs only the planned trials that the earlier run lacks, instead of further ones
 */
public record Addition(EarlierTrials earlier, RunHeader later, boolean continues) {
    /** A run that continues takes up the trials that were skipped for these causes. */
    private static final Set<SkipCause> TAKEN_UP = EnumSet.of(SkipCause.NO_TIME, SkipCause.ABORTED,
            SkipCause.HOST_BUSY, SkipCause.RULED_OUT);

    private Variants variants() {
        return new Variants(earlier.header(), later);
    }

    /** Copies the earlier trials under their new names. */
    public void copyTo(RunWriter writer) throws IOException {
        earlier.copyTo(writer, variants()::cell, "");
    }

    /** Returns the header of the run that has both. */
    public RunHeader header() {
        RunHeader before = variants().header();
        CombinedRuns both = new CombinedRuns(
                List.of(before.withCells(before.cells().stream().map(this::besideLaterPlan).toList()), later));
        Map<String, String> machine = new TreeMap<>(later.machine());
        machine.computeIfAbsent(RunHeader.BUSY_AT_START, before.machine()::get);
        List<EarlierRun> runs = new ArrayList<>(before.earlierRuns());
        runs.add(new EarlierRun(before.id(), before.startedAt(), before.command(), before.seed(), "", "",
                before.machine().equals(later.machine()) ? Map.of() : before.machine()));
        List<Origin> origins = both.runs().stream().flatMap(run -> Origin.all(run).stream()).toList();
        double inside = before.insideTrials() * before.wall() + later.insideTrials() * (later.wall() - earlier.end());
        return both.header(
                new CombinedRuns.Identity(later.id(), later.startedAt(), later.command(), later.seed(),
                        later.settings(), machine, runs, origins),
                new CombinedRuns.Ending(later.status(), later.exitCode(), later.wall(),
                        later.wall() == 0 ? 0 : inside / later.wall()));
    }

    /** Returns the part of an earlier plan that counts in addition to the later one. */
    private PlannedCell besideLaterPlan(PlannedCell before) {
        Optional<PlannedCell> now = later.cells().stream().filter(one -> one.cell().equals(before.cell())).findFirst();
        if (now.isEmpty()) {
            return before;
        }
        // A product that ran no trial at all, as for want of an image, is judged by the later attempt alone.
        boolean neverRan = before.trials().entrySet().stream().allMatch(planned -> planned.getValue() <= before
                .leftOut().stream().filter(left -> left.kind() == planned.getKey()).mapToInt(LeftOut::trials).sum());
        PlannedCell kept = neverRan ? before.with(Reason.NONE, before.current()) : before;
        return continues ? beyond(kept, now.get()) : kept;
    }

    /** Returns the trials that only the earlier plan has, and the skips that the later run does not decide anew. */
    private static PlannedCell beyond(PlannedCell before, PlannedCell now) {
        Map<TrialKind, Integer> trials = new EnumMap<>(TrialKind.class);
        before.trials().forEach(
                (kind, count) -> trials.put(kind, Math.max(0, count - now.trials().getOrDefault(kind, 0))));
        Map<TrialKind, Integer> unplanned = new EnumMap<>(trials);
        List<LeftOut> skipped = new ArrayList<>();
        for (LeftOut left : before.leftOut()) {
            if (TAKEN_UP.contains(left.cause())) {
                int still = Math.min(left.trials(), unplanned.getOrDefault(left.kind(), left.trials()));
                unplanned.computeIfPresent(left.kind(), (kind, count) -> count - still);
                if (still > 0) {
                    skipped.add(new LeftOut(left.kind(), still, left.reason(), left.cause()));
                }
            } else if (now.leftOut().stream()
                    .noneMatch(one -> one.kind() == left.kind() && one.why().equals(left.why()))) {
                skipped.add(left);
            }
        }
        return new PlannedCell(before.cell(), trials, skipped, before.whyGivenUp(), before.current());
    }

    /** Returns the warnings that the run stores for its pages. */
    public List<String> notes(RunConfig config) throws IOException {
        RunHeader before = variants().header();
        List<String> notes = new ArrayList<>(earlier.notes(continues));
        String run = "run " + before.id();
        notes.addAll(new CombinedRuns(List.of(before, later)).notes());
        Shard.of(before).ifPresent(shard -> notes.add(run + " is only shard " + shard + " of its plan."));
        Comparability.objectivesDifference(before, later).ifPresent(what -> notes.add(run + " and run " + later.id()
                + " differ in " + what + ". The later objectives apply to all trials."));
        if (before.settings().isEmpty()) {
            TrialSettings assumed = TrialSettings.of(before);
            notes.add(run + " recorded no settings. From its command line and the defaults"
                    + " of older releases, Longhaul assumes " + flags(assumed, assumed, assumed.names()) + ".");
        }
        List<String> dropped = new Attachments(List.of(earlier)).droppedBy(config);
        if (!dropped.isEmpty()) {
            notes.add("run " + later.id() + " lacks these inputs of " + run + ": " + String.join(", ", dropped) + ".");
        }
        return notes;
    }

    /** Returns the warnings that pages derive from the combined header, such as those about differing settings. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        Variants variants = variants();
        TrialSettings now = TrialSettings.of(later);
        for (SystemRecord system : variants.header().systems()) {
            TrialSettings before = new TrialSettings(system.trialSettings());
            List<String> names = before.differences(now);
            if (!names.isEmpty() && variants.isContinued(system)) {
                warnings.add("Warning: earlier trials used " + flags(before, before, names) + ", but this run uses "
                        + flags(now, before, names)
                        + ". This changes the figures, so those trials are reported separately."
                        + " To pool trials, use the same settings.");
            }
        }
        later.systems().stream().filter(system -> variants.changes(system.name()))
                .forEach(system -> warnings.add("Warning: the candidate '" + system.title() + "' or its load has"
                        + " changed. It runs in full, and its earlier trials are reported separately."));
        Routing.difference(earlier.header(), later).ifPresent(what -> warnings.add("Warning: the earlier run and this"
                + " run differ in " + what
                + ". This changes the figures, so the earlier trials are reported separately."));
        OriginNotes.warning(header()).ifPresent(text -> warnings.add("Warning: " + text));
        return warnings.stream().distinct().toList();
    }

    private static String flags(TrialSettings settings, TrialSettings earlier, Collection<String> names) {
        return names.stream().map(name -> settings.flag(name, earlier)).collect(Collectors.joining(" "));
    }
}
