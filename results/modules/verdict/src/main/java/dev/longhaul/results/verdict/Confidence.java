package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.ClientResults;
import dev.longhaul.results.figure.Disruptions;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.Lost;
import dev.longhaul.results.figure.downtime.Cause;
import dev.longhaul.results.figure.downtime.Downtime;
import dev.longhaul.results.figure.downtime.SearchOutage;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.run.Failovers;
import dev.longhaul.results.figure.statistics.MissRate;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.CriterionResult.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Whether at least 95% of a system's failures meet each objective, at 95% confidence. The answers stay valid if a run
 * looks at them after every trial and stops when it likes them.
 *
 * @param claims the RTO for each main fault that the topology allows and for each other fault that was measured, then
 *            the RPO, then revocation
 * @param outages the trials behind the claims about the RTO
 */
public record Confidence(List<Claim> claims, List<JudgedOutage> outages) {
    /** Three faults, the RPO and three kinds of revocation trial share the 5% risk of a wrong {@code MISSED}. */
    private static final int MOST_TESTS = 7;

    /** What the trials prove, from best to worst. */
    public enum Status {
        /** At least 95% of such failures meet the objective. */
        MET,
        /** Neither is proven yet. */
        OPEN,
        /** More than 5% of such failures miss the objective. */
        MISSED
    }

    /**
     * One objective, over the trials of some kinds. For revocation, the counts are those of the least favorable
     * situation: no fault, a partition or a region loss. Each situation needs {@link #moreTrials()}.
     *
     * @param trials includes the misses and the undecided trials
     * @param undecided trials that ended too early to tell; they support neither {@code MET} nor {@code MISSED}
     * @param observed the times that the objective limits
     * @param discarded how many of the misses and of the undecided trials were discarded
     * @param failing for the RTO, the requests behind the longest wait
     */
    public record Claim(Criterion objective, List<TrialKind> kinds, int trials, int misses, int undecided,
            Sample observed, int discarded, Optional<Downtime.Failing> failing) {
        public Claim {
            kinds = List.copyOf(kinds);
        }

        public Claim(Criterion objective, List<TrialKind> kinds, int trials, int misses, int undecided,
                Sample observed) {
            this(objective, kinds, trials, misses, undecided, observed, 0, Optional.empty());
        }

        /** Returns what the trials showed. A single miss is a miss, whatever it proves about the rate. */
        public Outcome outcome() {
            if (misses > 0 || trials == 0) {
                return misses > 0 ? Outcome.MISSED : Outcome.NOT_MEASURED;
            }
            return status() == Status.MET ? Outcome.CONFIRMED : undecided > 0 ? Outcome.UNDECIDED : Outcome.MET;
        }

        /** Returns the requests that waited longest, unless they were writes, which most figures are about. */
        public Optional<Downtime.Failing> otherRequests() {
            return failing.filter(requests -> requests.kind() != Probe.Kind.WRITE);
        }

        /** Returns whether a pass needs this claim confirmed. The RTO needs that only for the main faults. */
        public boolean needsConfidence() {
            return objective != Criterion.RTO || Failovers.FAULTS.containsAll(kinds);
        }

        public Status status() {
            if (MissRate.tolerable(misses + undecided, trials)) {
                return Status.MET;
            }
            return MissRate.excessive(misses, trials, MOST_TESTS) ? Status.MISSED : Status.OPEN;
        }

        /** Returns the 95% upper bound of the miss rate, from 0 to 1. */
        public double upperBound() {
            return MissRate.upperBound(misses + undecided, trials);
        }

        /** Returns how many further trials without a miss would settle the claim; 0 if it is settled. */
        public int moreTrials() {
            return status() == Status.OPEN ? MissRate.trialsNeeded(misses + undecided, trials) : 0;
        }
    }

    public Confidence {
        claims = List.copyOf(claims);
        outages = List.copyOf(outages);
    }

    /**

     * @param revocations the revocation trials, including discarded ones
     * @param skipped the number of planned revocation trials that did not run
     */
    static Confidence of(FigureSet figures, Goals goals, RunHeader.WorldRecord topology,
            List<TrialResult> revocations, int skipped) {
        Disruptions seen = figures.disruptions();
        List<TrialKind> faults = Failovers.FAULTS.stream()
                .filter(fault -> fault != TrialKind.REGION_LOSS || Set.copyOf(topology.nodes()).size() > 1).toList();
        long rto = goals.service();
        Map<TrialKind, List<Evidence>> trials = new TreeMap<>();
        List<JudgedOutage> outages = new ArrayList<>();
        BiConsumer<TrialKind, Evidence> add = (kind, found) -> {
            trials.computeIfAbsent(kind, any -> new ArrayList<>()).add(found);
            outages.add(found.judged(kind, rto));
        };
        seen.trials()
                .forEach(one -> Evidence.of(one, rto, seen).ifPresent(found -> add.accept(one.trial().kind(), found)));
        // Any other outage can miss the RTO too, but says nothing about meeting it.
        seen.incidental().stream().filter(one -> one.length().upper() > rto)
                .forEach(one -> add.accept(one.trial().kind(), new Evidence(one.trial(), one.length())));
        seen.searches().stream().filter(one -> one.excess().upper() > rto)
                .collect(
                        Collectors.toMap(SearchOutage::trial, SearchOutage::excess, Wait::orLonger, LinkedHashMap::new))
                .forEach((trial, wait) -> add.accept(TrialKind.TOLERANCE, new Evidence(trial, wait)));
        // Longhaul may have caused one that was under way when the probes started, by moving the leader.
        seen.outages(Cause.Type.UNKNOWN, Cause.Type.HOST, Cause.Type.START).stream()
                .map(one -> one.is(Cause.Type.START)
                        ? one.length().doubtful()
                        : one.length())
                .reduce(Wait::orLonger)
                .filter(wait -> wait.upper() > rto)
                .ifPresent(wait -> add.accept(TrialKind.QUIET, new Evidence("", wait, false, Optional.empty())));
        List<Claim> claims = new ArrayList<>();
        Stream.concat(faults.stream(), trials.keySet().stream()).distinct()
                .forEach(fault -> claims.add(rto(fault, trials.getOrDefault(fault, List.of()), rto)));
        claims.add(rpo(figures.clients().lost(), faults, goals));
        claims.add(revocation(figures.clients(), goals.revocation(), lacksFault(revocations, skipped)));
        return new Confidence(claims, outages);
    }

    /** Returns the claim about an objective to which a kind of trial contributes. */
    public Optional<Claim> claim(Criterion objective, TrialKind kind) {
        return claims.stream().filter(claim -> claim.objective == objective && claim.kinds.contains(kind)).findFirst();
    }

    /** The longest wait of one trial. */
    private record Evidence(String trial, Wait longest, boolean discarded, Optional<Downtime.Failing> failing) {
        Evidence(TrialRecord trial, Wait longest) {
            this(trial.trial(), longest, !trial.valid(), Optional.empty());
        }

        JudgedOutage judged(TrialKind kind, long limit) {
            boolean missed = longest.lower() > limit;
            boolean open = !missed && (longest.upper() > limit || !longest.over());
            Outcome otherwise = open ? Outcome.UNDECIDED : Outcome.MET;
            Sample shown = open && longest.most() > limit ? longest.upperBound() : longest.lowerBound();
            return new JudgedOutage(kind, trial, missed ? Outcome.MISSED : otherwise, shown, longest.upper(), discarded,
                    failing);
        }
        /** Only a failure with a sure upper bound can meet the RTO. Any trial counts if it may have missed it. */
        static Optional<Evidence> of(Downtime trial, long rto, Disruptions all) {
            if (trial.meetsDespiteHost(rto)) {
                return trial.longest().map(wait -> new Evidence(trial.trial().trial(), wait.atItsLongest(), true,
                        Optional.of(trial.longestFailing())));
            }
            boolean failure = Downtime.measures(trial.trial().kind());
            boolean exact = failure && trial.trial().valid()
                    && trial.worst(true).or(() -> trial.worst(false)).isPresent();
            return trial.longest()
                    .map(wait -> wait.censoredIf(exact && trial.blind()))
                    .filter(wait -> exact || wait.upper() > rto || failure && !wait.over() && !trial.trial().valid()
                            && (trial.trial().cause().finished() || wait.most() > usual(trial, all)))
                    .map(wait -> new Evidence(trial.trial().trial(), wait, !trial.trial().valid(),
                            Optional.of(trial.longestFailing())));
        }

        /** A run can stop in the middle of an ordinary failover, which says nothing against the RTO. */
        private static long usual(Downtime unfinished, Disruptions all) {
            return Wait.IN_FLIGHT + all.trials().stream()
                    .filter(one -> one.trial().valid() && one.trial().kind() == unfinished.trial().kind())
                    .flatMap(one -> one.longest().stream()).mapToLong(Wait::most).max().orElse(0);
        }
    }

    private static Claim rto(TrialKind fault, List<Evidence> trials, long limit) {
        int misses = 0;
        int undecided = 0;
        Sample longest = Sample.EMPTY;
        for (Evidence trial : trials) {
            JudgedOutage outage = trial.judged(fault, limit);
            misses += outage.outcome() == Outcome.MISSED ? 1 : 0;
            undecided += outage.outcome() == Outcome.UNDECIDED ? 1 : 0;
            longest = longest.plus(outage.time());
        }
        return new Claim(Criterion.RTO, List.of(fault), trials.size(), misses, undecided, longest,
                (int) trials.stream().filter(Evidence::discarded).count(), trials.stream()
                        .max(Comparator.comparingLong(trial -> trial.longest.most())).flatMap(Evidence::failing));
    }

    private static Claim rpo(Lost lost, List<TrialKind> faults, Goals goals) {
        boolean missed = lost.writes() > 0 && (goals.loss() == 0 || lost.reach() > goals.loss());
        int misses = !missed
                ? 0
                : (int) Math.max(1,
                        lost.reaches().stream().filter(reach -> goals.loss() == 0 || reach > goals.loss()).count());
        int open = lost.coverage().openTrials();
        int failures = lost.failures() - (int) lost.coverage().discarded().stream()
                .filter(reach -> goals.loss() > 0 && reach <= goals.loss()).count();
        boolean tested = lost.writes() > 0 || lost.examined() > 0 && lost.failures() > 0;
        int trials = tested || open > 0 ? Math.max(misses, failures) : 0;
        return new Claim(Criterion.RPO, faults, trials, misses, Math.min(open, trials - misses),
                Sample.of(lost.reaches().stream().mapToLong(Long::longValue)));
    }

    /**
     * Whether some planned fault may have no valid trial. A trial that ended before its fault does not record it. But
     * each run begins without a fault, then has a partition, and only its third trial can add a region loss. The repeat
     * of a discarded trial does not count as that third trial.
     */
    private static boolean lacksFault(List<TrialResult> trials, int skipped) {
        Set<FaultNature> tested = trials.stream().filter(one -> one.trial().valid())
                .flatMap(one -> one.fault().stream()).map(FaultRecord::nature).collect(Collectors.toSet());
        List<FaultNature> injected = trials.stream().flatMap(one -> one.fault().stream()).map(FaultRecord::nature)
                .toList();
        long runs = trials.stream().filter(one -> one.trial().valid() && one.fault().isEmpty()).count();
        int planned = trials.size() + skipped;
        long partitions = Math.max(1, runs);
        long discarded = trials.stream().filter(one -> !one.trial().valid() && one.fault().isPresent()).count();
        long repeats = Math.max(0, injected.size() - partitions);
        boolean lacksThird = tested.size() == 1 && repeats <= discarded && planned - repeats > 2 * partitions;
        return !tested.containsAll(injected) || lacksThird || tested.isEmpty() && planned > runs;
    }

    private static Claim revocation(ClientResults clients, long limit, boolean lacksFault) {
        Sample all = clients.revocations().stream().reduce(Sample.EMPTY, Sample::plus);
        Stream<Sample> untested = lacksFault ? Stream.of(Sample.EMPTY) : Stream.empty();
        return Stream.concat(clients.revocations().stream(), untested).map(delays -> revocation(delays, limit, all))
                .max(Comparator.comparing(Claim::outcome).thenComparing(Claim::status)
                        .thenComparingDouble(Claim::upperBound))
                .orElseGet(() -> revocation(Sample.EMPTY, limit, all));
    }

    private static Claim revocation(Sample delays, long limit, Sample all) {
        return new Claim(Criterion.REVOCATION, List.of(TrialKind.WITHDRAWAL), delays.n(),
                (int) LongStream.concat(delays.observed(), delays.censored()).filter(delay -> delay > limit).count(),
                (int) delays.censored().filter(delay -> delay <= limit).count(), all);
    }
}
