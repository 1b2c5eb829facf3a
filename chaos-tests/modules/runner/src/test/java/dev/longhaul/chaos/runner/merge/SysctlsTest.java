package dev.longhaul.chaos.runner.merge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.container.Images.Image;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.runner.Header;
import dev.longhaul.chaos.runner.RunSystems;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.page.text.LinkNotes;
import dev.longhaul.results.record.BackendDescription;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.text.yaml.ProfileException;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows sysctls from the command line, deployments and descriptors to {@code run.json}. */
class SysctlsTest {
    private static final Backend BACKEND = (Backend) Proxy.newProxyInstance(Backend.class.getClassLoader(),
            new Class<?>[]{Backend.class}, (backend, method, arguments) -> switch (method.getName()) {
                case "facts" -> Map.of();
                case "nodeImage" -> Optional.empty();
                case "kernel" -> Map.of("version", "6.1");
                case "image" -> new Image("any", "sha256:0123456789abcdef", List.of());
                case "description" -> BackendDescription.implied(Backend.CONTAINERS, Map.of());
                default -> Backend.CONTAINERS;
            });

    @TempDir
    private Path folder;

    private static RunHeader header(String... properties) {
        Map<String, String> all = new TreeMap<>(Map.of("regions", "us-eu-ap"));
        for (int i = 0; i < properties.length; i += 2) {
            all.put(properties[i], properties[i + 1]);
        }
        RunConfig config = new RunProperties(all).decision(1);
        return new Header(config, Plan.of(config), BACKEND, new RunSystems(config, BACKEND).records(), "",
                Instant.EPOCH).running();
    }

    private RunHeader added(RunHeader before, RunHeader later) {
        return new Addition(EarlierTrials.of(Run.of(folder, before)), later, false).header();
    }

    private static List<Cell> cells(RunHeader run) {
        return run.cells().stream().map(PlannedCell::cell).toList();
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name + ".yaml"), "title: Mine\n" + text).toString();
    }

    @Test
    void eachSettingIsAConfigurationOfEachProduct() {
        RunHeader run = header("sysctls", "default,tcp_wmem=4096 8192:16384+net.ipv4.tcp_retries2=5");
        List<Cell> cells = cells(run);

        assertThat(cells).extracting(Cell::system).containsExactly("longhaul", "etcd",
                "etcd+tcp_retries2=5+tcp_wmem=4096:8192:16384", "openbao",
                "openbao+tcp_retries2=5+tcp_wmem=4096:8192:16384");
        assertThat(new ChoiceNames(run).of(cells.get(4)))
                .isEqualTo("OpenBao with tcp_retries2=5, tcp_wmem=4096:8192:16384");
        assertThat(run.systems().get(2).sysctls())
                .isEqualTo(Map.of("tcp_retries2", "5", "tcp_wmem", "4096 8192 16384"));
        assertThat(cells).filteredOn(cell -> run.differOnlyInSysctls(cells.get(1), cell)).containsExactly(cells.get(2));
    }

    @Test
    void theCommandLineOverridesADeploymentWhichOverridesItsDescriptor() throws IOException {
        String system = file("store", """
                like: openbao-postgres
                processes: {postgres: {sysctls: {tcp_retries2: 9, net.core.somaxconn: 99}}}""");
        String deployment = file("mine", "system: store.yaml\nsysctls: {tcp_retries2: 7}");

        RunHeader run = header("systems", system, "options", deployment, "sysctls", "default,tcp_retries2=5");

        assertThat(run.systems()).extracting(SystemRecord::sysctls).containsExactly(
                Map.of("postgres:tcp_retries2", "9", "postgres:somaxconn", "99"),
                Map.of("tcp_retries2", "5", "postgres:somaxconn", "99"),
                Map.of("tcp_retries2", "7", "postgres:somaxconn", "99"),
                Map.of("tcp_retries2", "5", "postgres:somaxconn", "99"));
    }

    @Test
    void deploymentsDifferOnlyInSysctlsIfTheyPlaceTheSameNodes() throws IOException {
        RunHeader run = header("options", String.join(",", file("plain", "system: etcd\nnodes: [1, 1, 2]"),
                file("tuned", "system: etcd\nnodes: [1, 1, 2]\nsysctls: {tcp_retries2: 5}"),
                file("moved", "system: etcd\nnodes: [1, 2, 2]\nsysctls: {tcp_retries2: 5}")));

        assertThat(cells(run)).filteredOn(cell -> run.differOnlyInSysctls(cells(run).get(0), cell))
                .extracting(Cell::system).containsExactly("tuned");
    }

    @Test
    void trialsAreAddedOnlyToThoseWithTheSameSysctls() throws IOException {
        RunHeader first = header("systems", "etcd", "sysctls", "default,tcp_retries2=5", "seed", "2");
        assertThat(SameKind.difference(first, header("systems", "etcd", "sysctls", "tcp_retries2=5"))).isEmpty();
        RunHeader further = header("systems", "etcd", "sysctls", "tcp_retries2=6");
        assertThat(SameKind.difference(first, further)).isEmpty();
        assertThat(cells(added(first, further)))
                .extracting(Cell::system).containsExactly("etcd", "etcd+tcp_retries2=5", "etcd+tcp_retries2=6");

        RunHeader plain = header("options", file("mine", "system: etcd"), "seed", "2");
        RunHeader edited = header("options", file("mine", "system: etcd\nsysctls: {tcp_retries2: 5}"));
        assertThat(SameKind.difference(plain, edited).orElseThrow())
                .contains("sysctl setting was default and is {tcp_retries2=5} now");
    }

    @Test
    void addedTrialsKeepEachKernelOnRecord() {
        RunHeader later = header("systems", "etcd");
        RunHeader first = withKernel(later, Map.of("version", "5.15", "tcp_retries2", "15"));

        RunHeader both = added(first, later);
        RunHeader three = added(both, later);

        assertThat(three.systems().get(0).kernel()).isEqualTo(Map.of("version", "5.15, 6.1", "tcp_retries2", "15"));
    }

    private static RunHeader withKernel(RunHeader run, Map<String, String> kernel) {
        return new RunHeader(run.format(), run.id(), run.startedAt(), run.command(), run.seed(), run.backend(),
                run.backendReason(), run.backendFacts(), run.worlds(), List.of(run.systems().get(0).withKernel(kernel)),
                run.cells(), run.objectives(), run.machine(), run.versions(), run.status(), run.exitCode(), run.wall(),
                run.insideTrials(), run.earlierRuns(), run.harnessFailures(), run.backendDescription(), run.settings());
    }

    @Test
    void sysctlsBehindAProxyGetAWarning() {
        assertThat(LinkNotes.warning(header("sysctls", "tcp_retries2=5")).orElseThrow())
                .startsWith("This run sets sysctls, but uses ").endsWith("Use -Dlinks=packets.");
        assertThat(LinkNotes.warning(header("sysctls", "default"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "net.ipv4.ip_forward=1 | is not a sysctl that Longhaul can set",
            "net.ipv6.conf.all.disable_ipv6=0 | Only TCP settings are allowed",
            "net.core.tcp_retries2=5 | did you mean 'net.ipv4.tcp_retries2'?",
            "tcp_congestion_control=bbr | packet links use cubic",
            "tcp_retries2=256 | Use a whole number from 1 to 255.", "tcp_retries2=010 | is not a valid value",
            "tcp_rmem=4096 | Use MIN:DEFAULT:MAX", "tcp_retries2 | Use 'default' or NAME=VALUE",
            "tcp_sack=0+net.ipv4.tcp_sack=1 | tcp_sack is set twice",
            "tcp_sack=0,net.ipv4.tcp_sack=0 | 'tcp_sack=0' is listed twice",
            "tcp_sack=0+somaxconn=1+tcp_retries1=1+tcp_retries2=1+tcp_reordering=1+tcp_fin_timeout=1 | at most 5"})
    void anInvalidSettingIsRefused(String sysctls, String expected) {
        assertThatThrownBy(() -> header("sysctls", sysctls)).isInstanceOf(BadChoice.class)
                .hasMessageStartingWith("-Dsysctls=").hasMessageContaining(expected);
    }

    @Test
    void sysctlsAreRefusedWhereTheyCannotApply() throws IOException {
        assertThatThrownBy(() -> header("sysctls", "tcp_sack=0", "systems", "longhaul,longhaul-paxos"))
                .hasMessageContaining("only to products");
        assertThatThrownBy(() -> header("sysctls", "tcp_sack=0", "cluster", "simulated"))
                .hasMessageContaining("the simulation has no kernel");
        String paxos = file("paxos", "system: longhaul-paxos\nsysctls: {tcp_sack: 0}");
        assertThatThrownBy(() -> header("options", paxos)).hasMessageContaining("does not apply to the built-in node");
        String tuned = file("tuned", "like: etcd\nprocesses: {etcd: {sysctls: {tcp_sack: 0}}}");
        assertThatThrownBy(() -> header("systems", tuned, "cluster", "simulated"))
                .hasMessageContaining("tuned sets sysctls, but the simulation has no kernel");
        String running = file("running", "like: tuned.yaml");
        assertThatThrownBy(() -> new RunProperties(Map.of("installation", running)).decision(1))
                .hasMessageContaining("cannot apply to an existing cluster");
    }

    @Test
    void anErrorInAFileNamesItsLine() throws IOException {
        String deployment = file("mine", "system: etcd\nsysctls:\n  kernel.panic: 1");

        assertThatThrownBy(() -> header("options", deployment)).isInstanceOf(ProfileException.class)
                .hasMessageStartingWith(deployment + ":4:3: sysctls.kernel.panic: 'kernel.panic' is not a sysctl");
    }
}
