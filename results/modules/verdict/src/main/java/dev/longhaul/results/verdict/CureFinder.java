package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.cause.Explanation;
import dev.longhaul.results.figure.cause.OutageCause;
import dev.longhaul.results.figure.cause.Phase;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.cure.SettingCure;
import dev.longhaul.results.verdict.Cure.Change;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Chooses the cure of an outage. It shortens the longest cause first, each with the mildest change that is enough, and
 * stops when the outage fits the RTO. If it never does, there is no cure.
 *
 * @param known the product's settings for each cause
 * @param failover how long the configuration takes to replace a leader, in nanoseconds
 */
public record CureFinder(List<SettingCure> known, LayoutCures layout, long rto, long failover) {
    /** Stands for a phase that only the heal ended. Sums of it do not overflow. */
    private static final long ENDLESS = Long.MAX_VALUE / 1024;
    /** A phase that outlasts a setting's limit by more than this factor has another reason. */
    private static final double EXPLAINED = 1.5;

    /** All phases with one cause in one layer that the same change would shorten. */
    private record Part(Phase phase, long seen, long length) {
        static Part of(Phase phase) {
            return new Part(phase, phase.nanos(), phase.untilHeal() ? ENDLESS : phase.nanos());
        }

        Part plus(Part other) {
            return new Part(other.seen > seen ? other.phase : phase, seen + other.seen, length + other.length);
        }
    }

    /** What is left of a part after some changes. */
    private record Shortened(List<Change> changes, long length) {}

    /** Returns the cure of all outages that a stored configuration missed. */
    public static Cure ofAll(Run run, Assessment candidate) {
        return of(run, candidate,
                new FaultResults(run, candidate).missedOutages().stream().map(candidate::explain).toList());
    }

    /** Returns the cure of some of its outages. */
    public static Cure of(Run run, Assessment candidate, List<Explanation> outages) {
        Cell cell = candidate.cell();
        List<SettingCure> known = run.header().cures(cell).settings().getOrDefault(cell.timeouts().label(), List.of());
        FaultResults faults = new FaultResults(run, candidate);
        Cure all = Cure.UNKNOWN;
        for (Explanation outage : outages) {
            LayoutCures layout = LayoutCures.of(run.header(), cell,
                    faults.ofTrial(outage.trial()).map(FaultResult::fault));
            all = all.and(
                    new CureFinder(known, layout, candidate.goals().service(), cell.timeouts().max()).find(outage));
        }
        return all;
    }

    public Cure find(Explanation outage) {
        if (outage.cause() == OutageCause.UNKNOWN) {
            return Cure.UNKNOWN;
        }
        List<List<Phase>> waits = new ArrayList<>(List.of(outage.phases()));
        // Another site's wait, or one that the main cause hid, must fit the RTO by itself.
        outage.others().stream().filter(other -> other.cause() != OutageCause.UNKNOWN)
                .forEach(other -> waits.add(List.of(other)));
        Cure all = Cure.UNKNOWN;
        for (List<Phase> wait : waits) {
            Cure cure = shorten(parts(wait));
            if (!cure.stubborn().isEmpty()) {
                return cure;
            }
            all = all.and(cure);
        }
        Comparator<Change> byTime = Comparator.comparingLong(change -> change.phase().nanos());
        return new Cure(all.changes().stream().sorted(byTime.reversed()).toList(), List.of());
    }

    private static List<Part> parts(List<Phase> phases) {
        Map<List<Object>, Part> parts = new LinkedHashMap<>();
        for (Phase phase : phases) {
            parts.merge(List.of(phase.cause(), phase.process(), isBeyondTimeouts(phase)), Part.of(phase), Part::plus);
            // An outage that ends before the heal has nothing to recover from after it.
            if (phase.untilHeal()) {
                break;
            }
        }
        return parts.values().stream().sorted(Comparator.comparingLong(Part::length).reversed()).toList();
    }

    /** Shorter timeouts neither speed up a promotion, nor end elections that keep failing. */
    private static boolean isBeyondTimeouts(Phase phase) {
        return phase.stage() == Phase.Stage.PROMOTION || phase.stage() == Phase.Stage.VOTE && phase.untilHeal();
    }

    private Cure shorten(List<Part> parts) {
        long total = parts.stream().mapToLong(Part::length).sum();
        List<Change> changes = new ArrayList<>();
        Map<Phase, Long> left = new LinkedHashMap<>();
        for (Part part : parts) {
            if (total <= rto) {
                break;
            }
            long rest = total - part.length();
            Shortened shortened = shorten(part, rto - rest);
            changes.addAll(shortened.changes());
            left.put(part.phase(), shortened.length());
            total = rest + shortened.length();
        }
        if (total <= rto) {
            return new Cure(changes, List.of());
        }
        return new Cure(List.of(), List.of(Collections.max(left.entrySet(), Map.Entry.comparingByValue()).getKey()));
    }

    /** @param room how long the part may last if the others stay as they are */
    private Shortened shorten(Part part, long room) {
        Phase phase = part.phase();
        return switch (phase.cause()) {
            case UNKNOWN -> new Shortened(List.of(), part.length());
            case ROUTING -> new Shortened(List.of(layout.path(phase)), 0);
            case LAYOUT -> withQuorum(phase, room);
            case OVERLOAD, OPERATOR -> new Shortened(List.of(new Cure.General(phase)), 0);
            case ELECTION, LEASE, REPLICA, STALE_ROUTE -> bySettings(part, room);
        };
    }

    /** A layout that survives the fault still needs a failover. */
    private Shortened withQuorum(Phase phase, long room) {
        List<Change> changes = new ArrayList<>(layout.quorum(phase));
        if (failover <= room) {
            return new Shortened(changes, failover);
        }
        // The timeouts that give the failover are those of the layer that takes longest.
        String slowest = cures(OutageCause.ELECTION).stream().max(Comparator.comparingLong(SettingCure::before))
                .map(SettingCure::process).orElse("");
        Phase detection = new Phase(OutageCause.ELECTION, Phase.Stage.WHOLE, failover, false, phase.site(), slowest);
        Shortened election = bySettings(Part.of(detection), room);
        changes.addAll(election.changes());
        return new Shortened(changes, election.length());
    }

    private Shortened bySettings(Part part, long room) {
        Phase phase = part.phase();
        // When a link is cut, a descriptor's clients find the detour by themselves, without a health check.
        boolean isDetour = phase.cause() == OutageCause.STALE_ROUTE && layout.cutsLink() && !layout.layers().isEmpty();
        if (isBeyondTimeouts(phase) || isDetour) {
            return new Shortened(List.of(), part.length());
        }
        // A descriptor that names cures has named all: any other wait is fixed in the product.
        if (known.isEmpty()) {
            return new Shortened(List.of(new Cure.General(phase)), 0);
        }
        boolean anyLayer = phase.cause() == OutageCause.STALE_ROUTE;
        return choose(cures(phase.cause()).stream().filter(cure -> anyLayer || cure.process().equals(phase.process()))
                .toList(), part, room);
    }

    private List<SettingCure> cures(OutageCause cause) {
        return known.stream().filter(cure -> cure.cause().equals(cause.word())).toList();
    }

    private static Shortened choose(List<SettingCure> cures, Part part, long room) {
        Shortened best = new Shortened(List.of(), part.length());
        for (SettingCure cure : cures) {
            boolean explainsPart = cure.before() == 0 || part.seen() <= EXPLAINED * cure.before();
            boolean helps = !cure.settings().isEmpty() && explainsPart && cure.after() < best.length();
            if (helps && best.length() > room) {
                best = new Shortened(List.of(new Cure.Settings(part.phase(), cure)), cure.after());
            }
        }
        return best;
    }
}
