package dev.longhaul.results.figure;

import dev.longhaul.results.figure.downtime.Timelines;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.Access;
import dev.longhaul.results.record.Access.Answer;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.answer.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * How long something withdrawn was still honoured in a region: from the acknowledgement of its withdrawal until the last use that was honoured began; 0
 * where none was, also where no node answered any more. Told of the regions that had used it before, and of all that are left when the leader's is
 * lost: what stands ready there may bring it back. Censored where it still was at the end of the trial, or until the region was let in again.
 *
 * @param thing "token", "secret", or "local": a secret as a node knows it by itself
 * @param client region that used it
 */
public record Withdrawn(String thing, String client, Meanwhile meanwhile, Sample honoured) {
    /** What happened to the regions. */
    public enum Meanwhile {
        NOTHING,
        /** The region that used it was cut off. */
        CUT_OFF,
        /** The region in which it was withdrawn was lost right after that. */
        REGION_LOST
    }

    /** Whether clients only get it so if they ask for it: nobody who has to withdraw a secret needs to. */
    public boolean optional() {
        return thing.equals("local");
    }

    private record Place(String thing, String client, Meanwhile meanwhile) {}

    private static final Comparator<Withdrawn> ORDER = Comparator.comparing(Withdrawn::thing)
            .thenComparing(Withdrawn::meanwhile).thenComparing(Withdrawn::client);

    /**
     * By thing and region.
     *
     * @param accesses of one cell
     * @param trials of that cell, by name
     */
    public static List<Withdrawn> of(WorldRecord world, List<Access> accesses, Map<String, TrialResult> trials) {
        return of(world, accesses, trials, (trial, from, delay) -> Sample.EMPTY, Map.of());
    }

    /** Says what counts of a delay that a discarded or unfinished trial saw. */
    private interface Discarded {
        Sample counted(TrialRecord trial, long from, Sample delay);
    }

    /**
     * A discarded trial counts only if it may have missed the objective, and then with its lower bound. The stale reads
     * of other trials can miss it too, but cannot meet it.
     */
    static List<Withdrawn> of(WorldRecord world, List<Access> accesses, Map<String, TrialResult> trials, Run run,
            List<Violation> staleReads, long limit) {
        return of(world, accesses, trials, (trial, from, delay) -> {
            Wait wait = Timelines.of(run).bounded(trial, from, from + delay.longest());
            return wait.most() <= limit
                    ? Sample.EMPTY
                    : wait.censoredIf(delay.censoredCount() > 0 || wait.least() < wait.most()).lowerBound()
                            .from(trial);
        }, replacedValues(world, trials, run, staleReads, limit));
    }

    /** Returns the oldest replaced value that each trial served, if that missed the objective. */
    private static Map<Place, Sample> replacedValues(WorldRecord world, Map<String, TrialResult> trials, Run run,
            List<Violation> staleReads, long limit) {
        Map<String, Violation> oldest = new TreeMap<>();
        staleReads.stream().filter(read -> read.age() > limit && !read.evidence().get(1).value().isEmpty()
                && trials.containsKey(read.trial()))
                .forEach(read -> oldest.merge(read.trial(), read, (one, two) -> one.age() >= two.age() ? one : two));
        Map<Place, Sample> samples = new HashMap<>();
        oldest.forEach((name, read) -> {
            TrialResult trial = trials.get(name);
            String client = read.evidence().get(1).client();
            long age = Timelines.of(run).bounded(trial.trial(), read.t() - read.age(), read.t()).least();
            boolean isolated = trial.fault()
                    .filter(fault -> fault.activeAt(read.t()) && fault.cutsOff(client, world.nodes())).isPresent();
            if (age > limit) {
                samples.merge(new Place("secret", client, isolated ? Meanwhile.CUT_OFF : Meanwhile.NOTHING),
                        Sample.of(LongStream.of(age)).from(trial.trial()), Sample::plus);
            }
        });
        return samples;
    }

    private static List<Withdrawn> of(WorldRecord world, List<Access> accesses, Map<String, TrialResult> trials,
            Discarded discarded, Map<Place, Sample> further) {
        Map<List<String>, List<Access>> things = new LinkedHashMap<>();
        accesses.forEach(a -> things.computeIfAbsent(List.of(a.cluster(), a.thing()), t -> new ArrayList<>()).add(a));
        Map<Place, Sample> samples = new HashMap<>(further);
        things.forEach((thing, all) -> all.stream().filter(a -> a.answer() == Answer.WITHDRAWN).findFirst()
                .ifPresent(withdrawal -> of(world, withdrawal, all, trials.get(withdrawal.trial()))
                        .forEach((place, one) -> {
                            TrialRecord trial = trials.get(withdrawal.trial()).trial();
                            Sample counted = trial.valid() ? one : discarded.counted(trial, withdrawal.end(), one);
                            if (!counted.isEmpty()) {
                                samples.merge(place, counted, Sample::plus);
                            }
                        })));
        return samples.entrySet().stream()
                .map(e -> new Withdrawn(e.getKey().thing, e.getKey().client, e.getKey().meanwhile, e.getValue()))
                .sorted(ORDER).toList();
    }

    private static Map<Place, Sample> of(WorldRecord world, Access withdrawal, List<Access> all, TrialResult trial) {
        if (trial == null) {
            return Map.of();
        }
        Map<String, List<Access>> clients = new HashMap<>();
        Predicate<String> apart = client -> trial.fault().filter(f -> f.cutsOff(client, world.nodes())).isPresent();
        boolean lost = trial.fault().filter(f -> f.nature() == FaultNature.REGION_LOSS).isPresent();
        long healed = trial.fault().map(FaultRecord::healBegun).filter(t -> t > 0).orElse(Long.MAX_VALUE);
        Set<String> before = all.stream().filter(a -> a.t() < withdrawal.end() && a.answer() == Answer.HONOURED)
                .map(Access::client).collect(Collectors.toSet());
        all.stream().filter(a -> a.t() >= withdrawal.end() && a.end() <= healed)
                .filter(a -> lost ? !apart.test(a.client()) : before.contains(a.client()))
                .forEach(a -> clients.computeIfAbsent(a.client(), c -> new ArrayList<>()).add(a));
        Map<Place, Sample> result = new HashMap<>();
        clients.forEach((client, uses) -> {
            Meanwhile meanwhile = lost
                    ? Meanwhile.REGION_LOST
                    : apart.test(client) ? Meanwhile.CUT_OFF : Meanwhile.NOTHING;
            result.put(new Place(withdrawal.thing().replaceFirst("-.*", ""), client, meanwhile),
                    honoured(withdrawal.end(), uses).from(trial.trial()));
        });
        return result;
    }

    private static Sample honoured(long withdrawn, List<Access> uses) {
        List<Access> sorted = uses.stream().sorted(Comparator.comparingLong(Access::t)).toList();
        long last = sorted.stream().filter(a -> a.answer() == Answer.HONOURED).mapToLong(Access::t).max().orElse(0);
        if (last == 0) {
            return Sample.of(LongStream.of(0));
        }
        boolean still = sorted.get(sorted.size() - 1).answer() == Answer.HONOURED;
        return still
                ? Sample.of(LongStream.empty(), LongStream.of(last - withdrawn))
                : Sample.of(LongStream.of(last - withdrawn));
    }
}
