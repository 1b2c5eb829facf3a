package dev.longhaul.chaos.scheduler;

import dev.longhaul.chaos.container.EngineSize;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.Study;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Step;
import dev.longhaul.chaos.plan.Steps;
import dev.longhaul.chaos.scheduler.OpenCluster.State;
import dev.longhaul.chaos.scheduler.Result.Fact;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs a plan in virtual time, with the durations of the published study, and with planted misses and overloads. */
final class Bench implements VirtualRun.Model {
    static final long MINUTE = 60 * Trials.SECOND;
    static final String RAFT = "openbao-on-raft";
    static final String POSTGRES = "openbao-on-postgresql";

    /** The seconds before and of each trial, by candidate and kind. */
    private static final Map<String, List<long[]>> PUBLISHED = published();

    final Scheduler scheduler;
    final List<Ran> ran = new ArrayList<>();
    /** The most cores that several working clusters needed together, and the most clusters that were open. */
    double busiest;
    int mostOpen;
    long verdicts;
    double lowestQuota = Double.POSITIVE_INFINITY;

    private final Map<String, Integer> used = new HashMap<>();
    private final Map<OpenCluster, Boolean> shared = new HashMap<>();
    private BiPredicate<String, Step> misses = (_, _) -> false;
    private Predicate<Ran> overloaded = _ -> false;
    private Optional<Double> cores = Optional.empty();

    /** One step that has run. */
    record Ran(String system, int cluster, Step step, long from, long to, boolean shared, boolean valid) {}

    Bench(Plan plan, int hostCores, long deadline) {
        scheduler = new Scheduler(plan, Capacity.of(plan, new EngineSize(hostCores, 64L << 30)), deadline);
    }

    Bench(Plan plan, int hostCores) {
        this(plan, hostCores, Long.MAX_VALUE);
    }

    static Plan decision(String... assignments) {
        return Plan.of(new RunProperties(Stream.of(assignments).map(one -> one.split("=", 2))
                .collect(Collectors.toMap(one -> one[0], one -> one[1]))).decision(1));
    }

    /** Returns the plan of the file that {@code init --study} writes. */
    static Plan exampleStudy(Path folder, String... assignments) throws IOException {
        String study = "study=" + Files.writeString(folder.resolve("study.yaml"), Study.example());
        return decision(Stream.concat(Stream.of(study), Stream.of(assignments)).toArray(String[]::new));
    }

    private static Map<String, List<long[]>> published() {
        try {
            return Files.readAllLines(Path.of("src/test/resources/scheduler/published-study.txt")).stream()
                    .filter(line -> !line.startsWith("#")).map(line -> List.of(line.split(" ")))
                    .collect(Collectors.toMap(words -> words.get(0) + " " + words.get(1),
                            words -> words.stream().skip(2)
                                    .map(pair -> Stream.of(pair.split("\\+")).mapToLong(Long::parseLong).toArray())
                                    .toList()));
        } catch (IOException missing) {
            throw new UncheckedIOException(missing);
        }
    }

    /** These steps of these systems rule their candidate out. */
    Bench missing(BiPredicate<String, Step> which) {
        misses = which;
        return this;
    }

    /** These trials are discarded if another cluster worked beside them. */
    Bench overloading(Predicate<Ran> which) {
        overloaded = which;
        return this;
    }

    /** Each cluster turns out to need this many cores. */
    Bench costing(double each) {
        cores = Optional.of(each);
        return this;
    }

    /** Returns when the run ends. */
    long run() {
        VirtualRun run = new VirtualRun(scheduler, this, 0);
        Race race = scheduler.race();
        for (boolean goesOn = true; goesOn;) {
            boolean awaited = race.awaitsVerdictsOfProducts();
            goesOn = run.advance();
            lowestQuota = Math.min(lowestQuota, scheduler.quota().cores());
            verdicts = awaited ? run.now() : verdicts;
        }
        return run.now();
    }

    @Override
    public long duration(OpenCluster cluster, int openClusters) {
        List<OpenCluster> working = scheduler.race().clusters().stream().filter(OpenCluster::works).toList();
        mostOpen = Math.max(mostOpen, openClusters);
        if (cluster.is(State.RUNNING)) {
            shared.put(cluster, false);
        }
        if (working.size() > 1) {
            working.forEach(one -> shared.put(one, true));
            if (cluster.is(State.RUNNING)) {
                busiest = Math.max(busiest, working.stream().mapToDouble(OpenCluster::load).sum());
            }
        }
        Optional<long[]> trial = cluster.step.filter(Step::isCounted).flatMap(_ -> next(cluster));
        if (trial.isEmpty()) {
            return VirtualRun.Model.super.duration(cluster, openClusters);
        }
        long move = cluster.step().move() > 0 ? trial.get()[0] : 0;
        return Trials.SECOND * (cluster.is(State.RUNNING) ? trial.get()[1] : move);
    }

    private Optional<long[]> next(OpenCluster cluster) {
        String key = cluster.configuration.plan().cell().system() + " "
                + cluster.step().kind().name().toLowerCase(Locale.ROOT);
        int position = used.merge(key, cluster.is(State.RUNNING) ? 1 : 0, Integer::sum)
                - (cluster.is(State.RUNNING) ? 1 : 0);
        return Optional.ofNullable(PUBLISHED.get(key)).map(trials -> trials.get(position % trials.size()));
    }

    @Override
    public void finish(Scheduler running, OpenCluster cluster, long now) {
        Step step = cluster.step();
        String system = cluster.configuration.plan().cell().system();
        Ran trial = new Ran(system, cluster.number, step, cluster.since, now, shared.get(cluster), true);
        cores.ifPresent(
                each -> cluster.configuration.used(step, (long) (each * (now - cluster.since)), now - cluster.since));
        if (step.isFault() && trial.shared() && overloaded.test(trial)) {
            ran.add(new Ran(system, cluster.number, step, cluster.since, now, true, false));
            running.finish(cluster, new Result.Trial(step, TrialCause.CROWDED, Outcome.OK,
                    Set.of(Fact.INJECTED, Fact.SHARED_HOST)), now);
            return;
        }
        ran.add(trial);
        running.finish(cluster, Result.Trial.valid(step), now);
        if (misses.test(system, step)) {
            cluster.configuration.accept(new Result.RuledOut());
        }
    }

    /** Returns the valid, counted trials of one system. */
    List<Ran> of(String system) {
        return ran.stream().filter(one -> one.system().equals(system) && one.valid() && one.step().isCounted())
                .toList();
    }

    /** Returns whether every configuration has had each planned step exactly once, in a valid trial. */
    boolean ranWholePlan() {
        return scheduler.race().configurations().stream().allMatch(one -> identities(
                new Steps(one.plan(), one.topology()).all().stream()).equals(
                        identities(ran.stream()
                                .filter(trial -> trial.valid() && trial.system().equals(one.plan().cell().system()))
                                .map(Ran::step))));
    }

    private static List<String> identities(Stream<Step> steps) {
        return steps.map(step -> step.stage() + " " + step.kind() + " " + step.index()).sorted().toList();
    }
}
