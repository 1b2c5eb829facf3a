package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.calibration.Program.Anchor;
import dev.longhaul.chaos.calibration.Program.Episode;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.run.Coverage;
import dev.longhaul.results.figure.run.FaultRow;
import dev.longhaul.results.figure.run.FaultStandard;
import dev.longhaul.results.figure.run.LinkCut;
import dev.longhaul.results.figure.run.RequiredFault;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.page.text.ClientText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.RoleRecord;
import dev.longhaul.results.record.Routing;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A store that depends on a link gets no pass, and the page says how clients were served during a cut. The trials run
 * in virtual time. {@code -Dcalibration.programs=N} sets the number of random stores, and {@code -Dcalibration.seed=N}
 * runs one.
 */
@Tag("long")
class CutLinksCalibrationTest {
    private static final List<RoleRecord> ROLES = List.of(new RoleRecord(List.of(ServiceInstance.NODE), true));
    private static final Episode FAILOVER = new Episode(Program.Effect.DOWN, Anchor.FAULT, 0, 0, 2 * Plant.SECOND);
    private static final String FOLLOWERS = "Link ap-northeast-1 to eu-west-1";
    private static final String LEADERS = "Link eu-west-1 to us-east-1";

    @TempDir
    private Path folder;
    private Analysis recorded;

    static LongStream seeds() {
        Long seed = Long.getLong("calibration.seed");
        return seed == null ? LongStream.range(0, Long.getLong("calibration.programs", 6)) : LongStream.of(seed);
    }

    /** Runs every required fault, and writes the pages. */
    private Assessment run(VirtualCase.Style style, String topology, Consumer<VirtualCluster> setUp)
            throws IOException {
        VirtualCase spec = ProgramRun.spec(style, topology, TrialKind.KILL, Plant.Symptom.REFUSAL);
        World world = spec.world();
        FaultStandard standard = FaultStandard.of(ServiceInstance.of(world.nodes(), List.of(), List.of()),
                world.clients(), ROLES, List.of(), List.of());
        int required = standard.faults().size() + standard.links().required().size();
        // The cuts come first, while the leader is still where the test has put it.
        Map<TrialKind, Integer> plan = new LinkedHashMap<>();
        plan.put(TrialKind.ROLE_FAULT, required);
        plan.put(TrialKind.KILL, 1);
        plan.put(TrialKind.CUT_OFF, 1);
        Analysis analysis = RequiredFaultsTest.withLinkFaults(RequiredFaultsTest.run(spec,
                RequiredFaultsTest.trials(spec, List.of(), ROLES), plan, ROLES, cluster -> {
                    cluster.run(Program.of(FAILOVER));
                    cluster.runAs(new VirtualProject(IntStream.range(0, world.nodes().size()).boxed().toList(),
                            List.of()));
                    setUp.accept(cluster);
                }));
        RunHeader header = analysis.run().header();
        SystemRecord system = header.systems().getFirst().withRouting(
                style == VirtualCase.Style.LEADER ? Routing.LEADER : Routing.STAY,
                new SystemRecord.Clients(true, false, 0));
        analysis = Analysis.of(analysis.run().withHeader(header.withSystems(List.of(system), header.inputs())));
        recorded = analysis;
        Report.write(analysis, folder);
        return analysis.evaluation().assessments().getFirst();
    }

    /** Returns the text of one row of the decision page's grid. */
    static String row(Path run, String label) throws IOException {
        List<String> rows = Stream.of(Files.readString(run.resolve("decision.html")).split("<tr"))
                .map(row -> text("<" + row.split("</tr>")[0])).filter(row -> row.startsWith(label)).toList();
        assertThat(rows).as(label).hasSize(1);
        return rows.getFirst();
    }

    private static String text(String html) {
        return html.replaceAll("<[^>]*>", " ").replaceAll("[\\s\\u00a0]+", " ").strip();
    }

    private String page() throws IOException {
        return text(Files.readString(folder.resolve("decision.html")));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aDependencyOnAnyLinkIsFoundOrThatLinkIsListedAsNotTested(long seed) throws IOException {
        RandomGenerator random = new Streams(seed).named("link").generator();
        String topology = seed % 3 == 0 ? "global-5" : "us-eu-ap";
        List<String> sites = new ArrayList<>(World.load(topology).sites());
        Collections.shuffle(sites, random);
        Set<String> vital = Set.of(sites.get(0), sites.get(1));
        int leader = random.nextInt(sites.size());
        String leaderSite = World.load(topology).nodes().get(leader);
        VirtualCase.Style style = random.nextBoolean() ? VirtualCase.Style.LEADER : VirtualCase.Style.NEAREST;

        Assessment found = run(style, topology, cluster -> {
            cluster.moveLeader(leader);
            cluster.relays = random.nextBoolean();
            cluster.store().dependOn(vital);
        });

        Coverage coverage = found.figures().result().targets().covered();
        boolean mustBeCut = sites.size() == 3 || vital.contains(leaderSite);
        boolean listed = coverage.untestedLinks().stream().anyMatch(vital::containsAll);
        String label = "Link " + vital.stream().sorted().collect(Collectors.joining(" to "));
        assertThat(coverage.untested()).noneMatch(fault -> fault.scope() == RequiredFault.Scope.LINK);
        assertThat(mustBeCut && listed).as("seed " + seed + ": " + label).isFalse();
        assertThat(found.status()).isEqualTo(listed ? Status.PROVISIONAL : Status.MISSES_OBJECTIVE);
        assertThat(row(folder, label)).contains(listed ? "Not tested" : "over").doesNotContain("clients in");
    }

    @Test
    void aStoreThatNeedsTheLinkBetweenItsFollowersMissesTheRto() throws IOException {
        Assessment found = run(VirtualCase.Style.NEAREST, "us-eu-ap", cluster -> {
            cluster.relays = true;
            cluster.store().dependOn(Set.of("eu-west-1", "ap-northeast-1"));
        });

        assertThat(found.status()).isEqualTo(Status.MISSES_OBJECTIVE);
        assertThat(row(folder, FOLLOWERS)).contains("over").doesNotContain("clients in");
    }

    @Test
    void aStoreThatRelaysRequestsPassesAndNeedsNoOtherSite() throws IOException {
        Assessment found = run(VirtualCase.Style.NEAREST, "us-eu-ap", cluster -> cluster.relays = true);

        assertThat(found.status()).isEqualTo(Status.PROVISIONAL);
        assertThat(row(folder, LEADERS)).isEqualTo(LEADERS + " no outage");
        assertThat(page()).doesNotContain("another site", "Let your clients", "only the probes", "a cut of");
    }

    @Test
    void theWorkloadAndTheProbesTakeTheSameDetour() throws IOException {
        Assessment found = run(VirtualCase.Style.LEADER, "us-eu-ap", cluster -> cluster.forwards = true);

        assertThat(found.status()).isEqualTo(Status.PROVISIONAL);
        assertThat(found.figures().result().targets().covered().linkCuts()).hasSize(3)
                .allMatch(cut -> cut.writes().longest() < 7 * Plant.SECOND);
        assertThat(row(folder, LEADERS)).contains("clients in eu-west-1; via ap-northeast-1");
        assertThat(row(folder, FOLLOWERS)).isEqualTo(FOLLOWERS + " no outage");
        assertThat(found.figures().result().targets().covered().cuts()).flatMap(LinkCut::detours).hasSize(2)
                .noneMatch(LinkCut.Detour::probesOnly);
        assertThat(page()).doesNotContainIgnoringCase("probes only").doesNotContain("only the probes");
        assertThat(ClientText.sentence(new Facts(recorded)))
                .isEqualTo("Clients use the leader, or else any node that forwards their requests.");
        // Node 0 leads, and node 2 is in the third site.
        FaultRecord cut = recorded.run().faults().stream().filter(fault -> fault.target().startsWith("between"))
                .findFirst().orElseThrow();
        assertThat(recorded.run().operations())
                .filteredOn(request -> request.client().equals("eu-west-1") && request.end() < cut.healBegun()
                        && request.t() > cut.inEffect() && !request.failed())
                .isNotEmpty().allMatch(request -> request.node() == 2);
    }

    @Test
    void refusalsOfRequestsThatWereStillInFlightDoNotEndADetour() throws IOException {
        Assessment found = run(VirtualCase.Style.NEAREST, "us-eu-ap", cluster -> cluster.moveLeader(1));

        assertThat(found.figures().result().targets().covered().untested())
                .noneMatch(fault -> fault.scope() == RequiredFault.Scope.LINK);
        assertThat(found.status()).isEqualTo(Status.PROVISIONAL);
    }

    @Test
    void clientsDoNotReturnToANearestNodeThatOnlyLooksHealthy() throws IOException {
        Assessment found = run(VirtualCase.Style.NEAREST, "global-5", cluster -> cluster.moveLeader(4));

        assertThat(found.status()).isEqualTo(Status.PROVISIONAL);
        assertThat(found.figures().result().targets().covered().cuts()).flatMap(LinkCut::detours).isNotEmpty()
                .noneMatch(LinkCut.Detour::probesOnly);
    }

    @Test
    void withoutForwardingTheFarSiteMissesTheRto() throws IOException {
        Assessment found = run(VirtualCase.Style.LEADER, "us-eu-ap", cluster -> cluster.forwards = false);

        assertThat(found.status()).isEqualTo(Status.MISSES_OBJECTIVE);
        assertThat(found.figures().result().targets().covered().linkCuts()).map(FaultRow::stopped)
                .containsExactly(List.of("eu-west-1"), List.of("ap-northeast-1"), List.of());
        assertThat(folder.resolve("report.html")).content().contains("had all 13 faults",
                "could not write until the heal");
        assertThat(page()).contains("Cut of the link", "No path to the leader").doesNotContain("probes only");
    }

    @Test
    void withFiveSitesTheUncutLinksAreListed() throws IOException {
        Assessment found = run(VirtualCase.Style.NEAREST, "global-5", cluster -> {
            cluster.moveLeader(1);
            cluster.relays = true;
        });

        assertThat(found.status()).isEqualTo(Status.PROVISIONAL);
        assertThat(page()).containsIgnoringCase("cuts of 5 links between sites").doesNotContain("older than");
    }
}
