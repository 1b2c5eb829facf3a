package dev.longhaul.chaos.tool.advice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.RunSink;
import dev.longhaul.chaos.cluster.SharedBackend;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.layout.Failure;
import dev.longhaul.chaos.input.layout.Layout;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.tool.advice.Survival.Latency;
import dev.longhaul.chaos.tool.advice.Survival.Outcome;
import dev.longhaul.chaos.tool.advice.TunedProduct.Choice;
import dev.longhaul.chaos.trial.SiteFailureTrial;
import dev.longhaul.chaos.trial.SiteFailureTrial.Result;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.TerminalText;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Operation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the advice on site losses with real nodes, and prints both. Run it on an idle host: {@code .ci/full advice}.
 *
 * <p>{@code -Dadvice.systems} takes {@code built-in} (etcd's default timers, on processes), {@code etcd} (containers)
 * and {@code built-in-hashicorp} (OpenBao's default timers, which take three times as long). {@code -Dadvice.layouts}
 * selects layouts, and {@code -Dadvice.trials} sets the failovers for each site.
 */
class SurvivalAcceptance {
    private static final long SECOND = 1_000_000_000L;
    private static final double TOLERANCE = 0.25;
    /** The advice assumes 4 ms for disk and processing. On a fast disk, the built-in node needs little of that. */
    private static final long BUILT_IN_SLACK = 4_000_000;
    private static final int TRIALS = Integer.getInteger("advice.trials", 6);
    private static final int MOST_ATTEMPTS = 20;
    private static final Map<String, String> LAYOUTS = Map.of("2+2+1", Topologies.TWO_TWO_ONE, "3+2",
            Topologies.THREE_AND_TWO, "non-voters", Topologies.DISTANT_NON_VOTERS);

    private final Collection<Operation> history = new ConcurrentLinkedQueue<>();
    private final List<List<String>> rows = new ArrayList<>();
    private final RandomGenerator phases = new Streams(1).named("phases").generator();
    private Choice timers;
    private Cluster cluster;
    private long slack;

    static Stream<Arguments> cases() {
        return Stream.of(System.getProperty("advice.systems", "built-in,etcd").split(","))
                .flatMap(system -> Stream.of(System.getProperty("advice.layouts", "2+2+1,3+2,non-voters").split(","))
                        .map(layout -> Arguments.of(system, layout)));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void theAdviceAgreesWithRealNodes(String system, String layout, @TempDir Path directory) {
        World world = Topologies.load(directory, LAYOUTS.get(layout));
        int family = "built-in-hashicorp".equals(system) ? 1 : 0;
        timers = ProductFamily.all().get(family).defaultChoice();
        slack = "etcd".equals(system) ? 0 : BUILT_IN_SLACK;
        Survival advice = Survival.of(world, 1);
        rows.add(List.of("Lost site", "Figure", "Advised (95% CI)", "Measured (95% CI)", "n", "Agrees"));
        try (Cluster opened = open(system, world)) {
            cluster = opened;
            advice.siteOutcomes().forEach(outcome -> compare(outcome, family, measure(outcome)));
        } finally {
            System.out.printf("%n%s, %s%n%s", system, layout, TerminalText.table(rows, TerminalText.WIDTH));
        }
        assertThat(rows).noneMatch(row -> row.contains("NO"));
    }

    private Cluster open(String system, World world) {
        RunSink sink = line -> {
            if (line instanceof Operation operation) {
                history.add(operation);
            }
        };
        return "etcd".equals(system)
                ? SharedBackend.ofContainers().cluster(world, Containers.system(system),
                        new NodeOptions(SystemFiles.load(system).timing().orElseThrow().usual(), "all"), new Streams(1),
                        sink)
                : SharedBackend.ofProcesses().cluster(world,
                        new NodeOptions(timers.timeouts(), "all").timedBy(timers.timer()), new Streams(1), sink);
    }

    /** The leader is in the lost site if it can be. Without a failure, it is in each site that the advice names. */
    private List<Result> measure(Outcome advised) {
        Layout layout = Layout.of(cluster.world());
        Failure failure = advised.failure();
        Optional<String> hit = failure.sites().stream().filter(layout.sitesWithVoters()::contains).findFirst();
        List<Result> results = new ArrayList<>();
        if (hit.isEmpty()) {
            advised.latencies().forEach(latency -> results.add(trial(failure, latency.leader(), 4 * SECOND)));
            return results;
        }
        do {
            results.add(trial(failure, hit.get(), SECOND));
        } while (results.size() < TRIALS && results.get(0).leader().isPresent());
        return results;
    }

    private Result trial(Failure failure, String leader, long watch) {
        World world = cluster.world();
        for (int attempt = 0; attempt < MOST_ATTEMPTS; attempt++) {
            history.clear();
            SiteFailureTrial trial = new SiteFailureTrial(new Trials(timers.timeouts(), world, true), leader,
                    failure.fault(world),
                    _ -> world.clients().stream().filter(client -> !failure.sites().contains(client)).toList(), watch);
            trial.run(cluster, new Streams(phases.nextLong())).effects().forEach(cluster::heal);
            Optional<Result> result = trial.result(history);
            if (result.isPresent()) {
                return result.get();
            }
            electAnother();
        }
        throw new AssertionError("no node in " + leader + " became leader in " + MOST_ATTEMPTS + " elections");
    }

    /** Longhaul cannot ask etcd to transfer leadership, so it pauses the leader until another node leads. */
    private void electAnother() {
        cluster.await(cluster.now() + 30 * SECOND, ClusterView::allFollow);
        long term = cluster.view().recognisedTerm();
        Effect pause = cluster.apply(new Fault.Pause(Target.LEADER));
        cluster.await(cluster.now() + 30 * SECOND, view -> view.recognisedTerm() > term);
        cluster.heal(pause);
    }

    private void compare(Outcome advised, int family, List<Result> measured) {
        String lost = advised.failure().sites().stream().findFirst().orElse("none");
        long resumed = measured.stream().filter(result -> result.leader().isPresent()).count();
        row(lost, "writes go on", advised.survives() ? "yes" : "no", resumed + " times", measured.size(),
                resumed == (advised.survives() ? measured.size() : 0));
        if (!advised.survives()) {
            return;
        }
        long failovers = measured.stream().filter(Result::interrupted).count();
        advised.downtimes().get(family).ifPresentOrElse(
                downtime -> medians(lost, "write downtime", downtime,
                        measured.stream().map(Result::downtime).reduce(Sample.EMPTY, Sample::plus)),
                () -> row(lost, "write downtime", "none", failovers + " failovers", measured.size(), failovers == 0));
        for (Latency latency : advised.latencies()) {
            Sample real = FailureSimulation.latency(latency.leader(), measured).sample();
            // A site may have won none of the few elections.
            if (!real.isEmpty()) {
                medians(lost, "write latency, leader in " + latency.leader(), latency.sample(), real);
            }
        }
    }

    private void medians(String lost, String figure, Sample advised, Sample measured) {
        long expected = advised.median().orElseThrow().value();
        Quantile real = measured.median().orElseThrow();
        row(lost, figure, Words.median(advised), Words.median(measured), measured.n(),
                Math.abs(expected - real.value()) <= Math.max(slack, TOLERANCE * real.value())
                        || real.interval().bounded() && expected >= real.interval().low()
                                && expected <= real.interval().high());
    }

    private void row(String lost, String figure, String advised, String measured, int n, boolean agrees) {
        rows.add(List.of(lost, figure, advised, measured, Integer.toString(n), agrees ? "yes" : "NO"));
    }
}
