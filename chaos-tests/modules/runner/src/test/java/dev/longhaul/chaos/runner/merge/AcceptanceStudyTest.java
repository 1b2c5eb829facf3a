package dev.longhaul.chaos.runner.merge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.container.Images.Image;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.StudyRecords;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.runner.RunSystems;
import dev.longhaul.regions.World;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.run.AcceptanceFile;
import dev.longhaul.results.page.section.StoredStudy;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.BackendDescription;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.LinkKind;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemRecord;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code acceptance.yaml} plans what the study planned for its candidate, from any folder. */
class AcceptanceStudyTest {
    private static final String SITES = """
            topology:
              nodes: [dc1, dc2, site3]
              clients: [dc1, dc2]
              roundTrips: {dc1: {dc2: 1.2340ms, site3: 38}, dc2: {site3: 41.5}}
            load: {reads: 40/s, writes: 100/min, burst: 50}
            objectives: {rto: 1.5min, rpo: 0}
            budget: 40m
            """;
    /** Has every image. */
    private static final Backend BACKEND = (Backend) Proxy.newProxyInstance(Backend.class.getClassLoader(),
            new Class<?>[]{Backend.class}, (_, method, arguments) -> switch (method.getName()) {
                case "facts" -> Map.of();
                case "nodeImage" -> Optional.empty();
                case "description" -> new BackendDescription(BackendDescription.Kind.EMULATED, "", "", "", List.of())
                        .withLinks(LinkKind.PACKETS);
                case "image" -> new Image((String) ((List<?>) arguments[0]).getFirst(), "sha256:0123456789abcdef",
                        List.of(), false, false, List.of());
                default -> "none";
            });

    @TempDir
    private Path folder;
    @TempDir
    private Path elsewhere;

    private static RunConfig read(Path study) {
        return RunProperties.ofCommandLine(Map.of()).scenario(study, 1);
    }

    private static RunHeader header(RunConfig config) {
        return PlannedHeader.of(config, new RunSystems(config, BACKEND).records());
    }

    /** Returns the file for the study's last candidate, after checking that both plan the same. */
    private String accepted(String study) throws IOException {
        RunConfig before = read(Files.writeString(folder.resolve("study.yaml"), study));
        RunHeader run = header(before);
        Cell cell = run.cells().getLast().cell();
        StudyRecords.of(before).orElseThrow().write(elsewhere);
        Facts facts = new Facts(Analysis.of(Run.of(elsewhere, run)));
        String text = AcceptanceFile.of(facts, StoredStudy.read(elsewhere).orElseThrow(), cell).orElseThrow();

        RunConfig after = read(Files.writeString(elsewhere.resolve("acceptance.yaml"), text));

        Map<String, Long> enforced = new HashMap<>(before.objectives());
        enforced.put("enforce", 1L);
        assertThat(after.objectives()).as(text).isEqualTo(enforced);
        assertThat(after.workload()).isEqualTo(before.workload());
        assertThat(after.budget()).isEqualTo(before.budget());
        assertThat(after.systems()).hasSize(1);
        assertThat(configuration(after)).as(text).isEqualTo(configuration(before));
        return text;
    }

    /** Returns all that decides the trials of the last candidate. */
    private static List<Object> configuration(RunConfig config) {
        RunHeader run = header(config);
        Cell cell = run.cells().getLast().cell();
        SystemRecord system = run.system(cell).orElseThrow();
        World world = config.systems().getLast().place(config.worlds().getFirst());
        List<String> settings = run.settings(cell).stream().map(one -> one.key() + "=" + one.value()).sorted().toList();
        List<String> processes = system.companions().stream().map(one -> one.name() + " " + one.region()).toList();
        List<Long> delays = Stream.concat(world.nodeLinks().stream(), world.clientLinks().stream()).map(world::delay)
                .toList();
        return List.of(system.title(), system.version(), system.images(), system.sysctls(), system.roles(), processes,
                settings, cell.timeouts().range(), Plan.of(config).cells().getLast().trials(), world.nodes(),
                world.roles(), world.clients(), delays, world.jitterShare(), world.drift(), world.episodes(),
                world.packets(),
                world.nodeLinks().stream().map(link -> Math.round(1e6 * world.loss(link))).toList());
    }

    @Test
    void theConditionsBecomeSettingsAndTheOtherCandidatesGo() throws IOException {
        String text = accepted(SITES + "candidates: {Loser: vault, Winner: stretched-tuned}");

        assertThat(text).contains("disable_standby_reads: true", "performance_multiplier: 1", "version: 2.7",
                "sites: {nodes: [dc1, dc2, site3]}", "enforce: on").doesNotContain("Loser", folder.toString());
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"stretched", "witness", "far-replica", "two-region-database", "strict-database",
            "one-database", "replica", "vault", "consul", "galera", "openbao-tls",
            "{system: etcd, timeouts: 3000-6000/300, sysctls: {tcp_retries2: 5}}",
            "{system: openbao, version: 2.6.2, sites: [dc1, dc1, dc2, site3 (non-voter)]}",
            "{system: two-region-database, settings: {wal_sender_timeout: 60s, ttl: 30}}",
            "{system: patroni, sites: {patroni: [dc1, dc1, dc2], etcd: [dc1, dc2, site3]}}"})
    void everyKindOfCandidateIsRepeated(String candidate) throws IOException {
        assertThat(accepted(SITES + "candidates:\n  Offer: " + candidate)).doesNotContain("of your own");
    }

    @Test
    void theUsersFilesAreNeitherNeededNorQuoted() throws IOException {
        Files.writeString(folder.resolve("bao.hcl"), """
                storage "raft" {
                  path = "/srv/bao"
                  performance_multiplier = 3
                }
                seal "transit" { token = "hvs.CAESIJlWh7wDq1secret" }
                """);
        Files.writeString(folder.resolve("pings.csv"), """
                # from 192.0.2.7
                from,to,rtt_ms,loss_pct
                a,b,20,1
                a,c,31.2,0
                b,c,40.5,0
                """);
        Files.writeString(folder.resolve("sites.yaml"), """
                title: Ours
                nodes: [a, b, c]
                matrix: pings.csv
                oneWay: {a: {c: 10}, c: {a: 21.2}}
                source: assumed
                local: {roundTrip: 0.5, source: assumed}
                jitter: {share: 0.011, source: assumed}
                drift: {spread: 0.031, step: 30 s, memory: 12 h, source: assumed}
                episodes: {perHour: 1, duration: 1 s, added: 2ms-500ms, source: assumed}
                packets: [{between: [a, b], lossBurst: 4, duplication: 0.1%, mtu: 1400, icmp: true}]
                """);

        String text = accepted("topology: sites.yaml\ncandidates: {Ours: {system: openbao, config: bao.hcl}}");

        assertThat(text).contains("performance_multiplier: 3").doesNotContain("hvs.", "/srv", "192.0.2.7", ".csv",
                ".hcl");
    }

    @Test
    void aBuiltInTopologyKeepsItsName() throws IOException {
        assertThat(accepted("title: Ours\ntopology: us-eu-ap\ncandidates: {A: etcd}")).contains("topology: us-eu-ap\n");
    }

    @Test
    void theUsersOwnDescriptorIsNamedByItsPath() throws IOException {
        Path own = Files.writeString(folder.resolve("etcd.yaml"), "{like: etcd, title: Our etcd}");

        assertThat(accepted(SITES + "candidates: {Ours: ./etcd.yaml}")).contains(own.toString(), "of your own");
    }

    @ParameterizedTest
    @ValueSource(strings = {"'A: {b}, [c] # d'", "\"Zürich's \\\"best\\\" \\\\ offer\"", "'null'", "'*a &b !c'",
            "'- 東京 🔑'"})
    void aNameStaysText(String name) throws IOException {
        assertThat(accepted(SITES + "candidates:\n  " + name + ": etcd")).contains("system: etcd");
    }
}
