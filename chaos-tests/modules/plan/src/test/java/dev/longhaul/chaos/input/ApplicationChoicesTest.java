package dev.longhaul.chaos.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.product.descriptor.Template;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplicationChoicesTest {

    @TempDir
    private Path folder;

    private static RunConfig config(String properties) {
        return new RunProperties(Stream.of(properties.split(" ")).map(one -> one.split("=", 2))
                .collect(Collectors.toMap(one -> one[0], one -> one[1]))).run(1);
    }

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("own.yaml"), text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"app.rate=0 | invalid rate", "app.rate=150% | at most 100%",
            "app.rate=90 app.max-rate=50 | above -Dapp.max-rate=50", "app.mix=read=0 | the mix is empty",
            "app.mix=read=-1 | invalid weight", "app.mix=read=90%,write=1 | both percentages and plain weights",
            "app.mix=read=1,wirte=0 | unknown operation",
            "systems=openbao app.mix=logn | unknown operation 'logn'", "app.backoff=cubic:1s | invalid backoff",
            "systems=etcd app.mix=watch | unknown operation", "systems=consul app.ttl=5s | has no leases",
            "app.operations=read | -Dsuites=Operations", "suites=Throughput app.retries=1 | only during faults",
            "suites=Throughput cluster=simulated | the simulation cannot", "app.step=5s | has no application",
            "app.rate=5 load=off | idle cluster", "systems=etcd app.ttl=1500ms | whole seconds"})
    void aMistakeNamesItsFix(String properties, String error) {
        assertThatThrownBy(() -> config(properties)).isInstanceOf(BadChoice.class).hasMessageContaining(error);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"rate: 1000000 | invalid rate", "mix: {logon: 1} | unknown operation 'logon'"})
    void aMistakeInAScenarioNamesItsLine(String line, String error) throws IOException {
        Path scenario = file("system: openbao\ntopology: us-eu-ap\napplication:\n  " + line
                + "\nschedule: [{at: 1s, fault: kill, target: leader, for: 5s}]");
        assertThatThrownBy(() -> new RunProperties(Map.of()).scenario(scenario, 1))
                .hasMessageContainingAll("own.yaml:4:", error);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"mix: {logon: 1} | unknown operation 'logon'",
            "operations: {a: {ask: \"GET /${id}\"}} | unknown variable", "client: {backoff: 2h} | invalid backoff",
            "operations: {a: {ask: SQL select 1}} | must use the protocol",
            "{operations: {a: {ask: GET /}}, renewal: a} | is: absent"})
    void aMistakeInADescriptorNamesItsLine(String line, String error) throws IOException {
        Path descriptor = file("like: etcd\ntitle: Own\napplication:\n  " + line);
        assertThatThrownBy(() -> config("systems=" + descriptor)).hasMessageContainingAll("own.yaml", ":4:", error);
    }

    @Test
    void anExistingClusterNeedsARateCap() throws IOException {
        String cluster = "existing-cluster=" + file("""
                {like: etcd, title: Own, version: "1", nodes: [{region: a, address: "127.0.0.1:1"}]}""");
        assertThat(ApplicationChoices.isUsed(config(cluster).values())).isFalse();
        assertThatThrownBy(() -> config(cluster + " suites=Operations")).hasMessageContaining("-Dapp.max-rate");
        assertThatThrownBy(() -> config(cluster + " app.rate=5")).hasMessageContaining("-Dapp.max-rate");
    }

    @Test
    void aDescriptorWithoutTheSecretsOfItsInheritedApplicationStillRunsOtherSuites() throws IOException {
        String system = "systems=" + file("""
                {like: openbao, title: Own,
                 change: [{from: secret.token, to: secret.root}, {from: "{token: /", to: "{root: /"}]}""");
        assertThat(Plan.of(config(system)).cells()).isNotEmpty();
        assertThatThrownBy(() -> config(system + " suites=Operations")).hasMessageContaining("${secret.token}");
    }

    @Tag("long")
    @Test
    void noShippedSystemMeasuresCapacityWithTraceLogging() {
        Function<String, String> files = properties -> config(properties).systems().get(0).described().orElseThrow()
                .descriptor().nodes().files().values().stream().map(Template::text).collect(Collectors.joining());
        assertThat(files.apply("systems=openbao app.rate=10")).contains("trace");
        assertThat(files.apply("systems=openbao app.rate=10%")).doesNotContain("trace");
        assertThat(SystemFiles.names()).allSatisfy(name -> assertThat(
                files.apply("regions=us-eu-ap suites=Throughput systems=" + name)).doesNotContain("trace"));
    }

    @Test
    void aMixTakesPercentagesAndZeroLeavesAnOperationOut() throws IOException {
        String mix = "application: {mix: {read: 90%, write: 10 %, login: 0}}\n";
        RunConfig scenario = new RunProperties(Map.of())
                .scenario(file("system: openbao\ntopology: us-eu-ap\n" + mix + "schedule: [{do: wait, for: 1s}]"), 1);
        RunConfig descriptor = config("app.rate=5 systems=" + file("like: openbao\ntitle: Own\n" + mix));
        for (RunConfig run : List.of(scenario, descriptor)) {
            assertThat(ApplicationChoices.of(run.values(), run.systems().get(0)).get(ApplicationChoices.APPLICATION)
                    .mix()).isEqualTo(Map.of("read", 90.0, "write", 10.0));
        }
    }
}
