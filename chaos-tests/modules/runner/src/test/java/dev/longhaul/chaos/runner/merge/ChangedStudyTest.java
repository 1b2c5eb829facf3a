package dev.longhaul.chaos.runner.merge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.container.Images.Image;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.runner.Header;
import dev.longhaul.chaos.runner.RunSystems;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.record.BackendDescription;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.EarlierVariant;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.store.RunWriter;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A study whose file changes between a run and the one that continues it. No cluster starts. */
class ChangedStudyTest {
    private static final String STUDY = """
            topology: us-eu-ap
            load: {reads: 40/s, writes: 2/s}
            candidates:
              Kept: etcd
              Mine: %s
            """;
    private static final String CHANGED = "mine+earlier+change=1";

    @TempDir
    private Path folder;
    private String imageId = "sha256:0123456789abcdef";
    private final Backend backend = (Backend) Proxy.newProxyInstance(Backend.class.getClassLoader(),
            new Class<?>[]{Backend.class}, (proxy, method, arguments) -> switch (method.getName()) {
                case "facts", "kernel" -> Map.of();
                case "image" -> new Image("any", imageId, List.of());
                case "description" -> BackendDescription.implied(Backend.CONTAINERS, Map.of());
                default -> Backend.CONTAINERS;
            });
    private RunHeader combined;
    private int runs;
    /** The systems that the latest run pools with earlier trials, as it can tell without a backend. */
    private List<String> pooled;

    /** Records a run of the study, which adds to the previous one. */
    private void run(String study, String... properties) throws IOException {
        Map<String, String> given = new TreeMap<>();
        for (int i = 0; i < properties.length; i += 2) {
            given.put(properties[i], properties[i + 1]);
        }
        given.putIfAbsent("study", folder.resolve("study.yaml").toString());
        Files.writeString(Path.of(given.get("study")), study);
        if (combined != null) {
            given.put("add", folder.resolve("run" + runs).toString());
        }
        RunConfig config = RunProperties.ofCommandLine(given).run(++runs);
        Plan plan = Plan.of(config);
        List<SystemRecord> systems = new RunSystems(config, backend).records();
        RunHeader header = new Header(config, plan, backend, systems, "run" + runs, Instant.EPOCH).running();
        if (combined != null) {
            EarlierTrials earlier = EarlierTrials.read(config.get(Settings.ADD));
            earlier.refuseOthers(header);
            pooled = plan.cells().stream().flatMap(cell -> earlier.pooledWith(cell, config, List.of()).stream())
                    .map(Cell::system).toList();
            header = new Addition(earlier, header, true).header();
        }
        new RunWriter(folder.resolve("run" + runs), header).close();
        combined = header;
    }

    private List<String> systems() {
        return combined.cells().stream().map(one -> one.cell().system()).toList();
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text);
    }

    @Test
    void anUnchangedStudyIsPooledAndPlannedOnceFromAnyFolder() throws IOException {
        run(STUDY.formatted("two-region-database"));
        List<PlannedCell> planned = combined.cells();

        run(STUDY.formatted("two-region-database"), "study", folder + "/./study.yaml");

        assertThat(pooled).containsExactly("kept", "mine");
        assertThat(combined.cells()).isEqualTo(planned);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"stretched | stretched-tuned", "stretched | two-region-database",
            "etcd | {system: etcd, timeouts: 3000-6000/300}", "etcd | {system: etcd, sysctls: {tcp_retries2: 5}}",
            "etcd | {system: etcd, nodes: [1, 1, 2]}", "openbao | {system: openbao, version: 2.6.2}",
            "etcd | {system: etcd, settings: {pre-vote: false}}",
            "{system: patroni, settings: {wal_sender_timeout: 5s}}"
                    + " | {system: patroni, settings: {wal_sender_timeout: 6s}}",
            "patroni | {system: patroni, version: {etcd: 3.5.21}}",
            "patroni | {system: patroni, sites: {etcd: [1, 1, 2]}}",
            "{system: patroni, sites: {etcd: [1, 2, 2]}} | {system: patroni, sites: {etcd: [1, 1, 2]}}",
            "{system: etcd, sites: [1, 2, 3]} | {system: etcd, sites: [1, 2, 3 (non-voter)]}"})
    void aChangedCandidateIsKeptApartFromItsEarlierTrials(String before, String now) throws IOException {
        run(STUDY.formatted(before));
        PlannedCell earlier = combined.cells().getLast();

        run(STUDY.formatted(now));

        assertThat(pooled).containsExactly("kept");
        assertThat(systems()).containsExactly("kept", "mine", CHANGED);
        assertThat(combined.cells().getLast().trials()).isEqualTo(earlier.trials());
        assertThat(new ChoiceNames(combined).of(combined.cells().getLast().cell())).isEqualTo("Mine (before change 1)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"strict-database | system: openbao-patroni-strict",
            "two-region-database | system: openbao-patroni-tuned, timeouts: ttl=20+loop_wait=4+retry_timeout=8,"
                    + " nodes: [1, 2]"})
    void aShippedDeploymentIsKeptApartFromItsReleasedForm(String name, String released) throws IOException {
        write("released.yaml", "{title: Released, " + released + "}");
        run(STUDY.formatted("released.yaml"));

        run(STUDY.formatted(name));

        assertThat(pooled).containsExactly("kept");
        assertThat(systems()).containsExactly("kept", "mine", CHANGED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "mine.yaml | {like: etcd, title: Mine, version: '1'} | {like: etcd, title: Mine, version: '2'}",
            "mine.hcl | storage \"raft\" { performance_multiplier = 1 }"
                    + " | storage \"raft\" { performance_multiplier = 2 }"})
    void aChangeInACandidatesFileCounts(String file, String before, String now) throws IOException {
        write(file, before);
        run(STUDY.formatted(file));
        write(file, now);

        run(STUDY.formatted(file));

        assertThat(pooled).containsExactly("kept");
        assertThat(systems()).containsExactly("kept", "mine", CHANGED);
    }

    @Test
    void eachVersionKeepsItsOwnPlacement() throws IOException {
        run(STUDY.formatted("{system: etcd, nodes: [1, 1, 2]}"));
        run(STUDY.formatted("{system: etcd, nodes: [1, 2, 2]}"));
        run(STUDY.formatted("{system: etcd, nodes: [2, 2, 3]}"));
        run(STUDY.formatted("{system: etcd, nodes: [2, 2, 3]}"));

        assertThat(pooled).containsExactly("kept", "mine");
        assertThat(systems()).containsExactly("kept", "mine", "mine+earlier+change=2", CHANGED);
        assertThat(combined.worlds()).extracting(WorldRecord::name)
                .hasSameElementsAs(combined.cells().stream().map(one -> one.cell().world()).toList()).hasSize(4);
        assertThat(combined.worlds()).extracting(WorldRecord::nodes).doesNotHaveDuplicates();
    }

    @Test
    void candidatesWithDifferentThirdSitesAreContinuedAndAMovedMemberKeepsItsLinks() throws IOException {
        String study = """
                topology:
                  nodes: [a, b]
                  roundTrips: {a: {b: 4, c: 20, d: 60}, b: {c: 20, d: 60}}
                candidates:
                  Kept: {system: etcd, sites: [a, b, c]}
                  Far: {system: etcd, sites: [a, b, d]}
                  Mine: {system: patroni, sites: {etcd: [a, b, %s]}}
                """;
        run(study.formatted("a"));

        run(study.formatted("c"));

        assertThat(pooled).containsExactly("kept", "far");
        assertThat(combined.worlds()).filteredOn(world -> world.name().equals("sites/mine")).singleElement()
                .matches(world -> world.supportLink("a", "c").isPresent());
    }

    @Test
    void aNewImageUnderTheSameNameIsAChange() throws IOException {
        run(STUDY.formatted("etcd"));
        imageId = "sha256:fedcba9876543210";

        run(STUDY.formatted("etcd"));

        assertThat(systems()).containsExactly("kept", "mine", "kept+earlier+change=1", CHANGED);
    }

    @ParameterizedTest
    @CsvSource({"'reads: 80/s, writes: 4/s'", "'reads: 30/s, writes: 12/s'"})
    void anotherLoadSeparatesAllCandidates(String load) throws IOException {
        run(STUDY.formatted("etcd"));

        run(STUDY.formatted("etcd").replace("reads: 40/s, writes: 2/s", load));

        assertThat(pooled).isEmpty();
        assertThat(systems()).hasSize(4).startsWith("kept", "mine");
    }

    @Test
    void aRenamedCandidateIsANewOneAndARemovedOneCanReturn() throws IOException {
        run(STUDY.formatted("etcd"));

        run(STUDY.formatted("etcd").replace("Mine", "Ours") + "objectives: {rto: 5s}\n");
        assertThat(pooled).containsExactly("kept");
        assertThat(systems()).containsExactly("kept", "ours", "mine+earlier+candidate=removed");

        run(STUDY.formatted("etcd"));
        assertThat(pooled).containsExactly("kept", "mine+earlier+candidate=removed");
        assertThat(systems()).containsExactly("kept", "mine", "ours+earlier+candidate=removed");
    }

    @Test
    void aChangeInAComposeProjectCounts() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("compose/openbao"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, folder.resolve(file.getFileName()));
            }
        }
        run(STUDY.formatted("longhaul.yaml"));
        Files.writeString(folder.resolve("haproxy.cfg"), "    timeout check 9s\n", StandardOpenOption.APPEND);

        run(STUDY.formatted("longhaul.yaml"));

        assertThat(pooled).containsExactly("kept");
        assertThat(systems()).containsExactly("kept", "mine", CHANGED);
    }

    @Test
    void theMissOfACandidateThatHasChangedSinceDoesNotFailTheRun() throws IOException {
        Path stored = Path.of("../results/src/test/resources/stored-runs/outage-after-heal");
        EarlierTrials missed = EarlierTrials.read(stored);
        RunHeader header = missed.header().withObjectives(Map.of("rto", 1_000_000_000L));
        SystemRecord system = header.systems().getFirst();
        String former = EarlierVariant.name(system.name(), List.of(EarlierVariant.CHANGE + 1));
        RunHeader renamed = header.withSystems(List.of(system.withTrialSettings(former, Map.of())), Map.of())
                .withCells(header.cells().stream()
                        .map(one -> new PlannedCell(one.cell().withSystem(former), one.trials(), List.of())).toList());
        try (RunWriter writer = new RunWriter(folder.resolve("changed"), renamed)) {
            missed.copyTo(writer, cell -> cell.withSystem(former), "");
        }

        assertThat(Analysis.of(missed.run().withHeader(header)).exitCode()).isEqualTo(3);
        assertThat(Analysis.of(RunReader.read(folder.resolve("changed"))).exitCode()).isZero();
    }

    @Test
    void anotherTopologyIsRefusedEvenIfEveryCandidateHasChanged() throws IOException {
        run(STUDY.formatted("etcd"));

        assertThatThrownBy(() -> run(STUDY.formatted("openbao").replace("Kept: etcd", "Kept: openbao")
                .replace("us-eu-ap", "three-az"))).isInstanceOf(BadChoice.class).hasMessageContaining("topology");
    }
}
