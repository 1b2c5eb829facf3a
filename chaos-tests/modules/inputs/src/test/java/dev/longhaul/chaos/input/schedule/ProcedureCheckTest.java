package dev.longhaul.chaos.input.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.text.yaml.ProfileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProcedureCheckTest {

    @TempDir
    Path folder;

    private RunConfig plan(String system, String rest) throws IOException {
        return new RunProperties(Map.of()).scenario(Files.writeString(folder.resolve("test.yaml"),
                "system: " + system + "\ntopology: three-az\n" + rest), 1);
    }

    private String withProcedures(String procedures) throws IOException {
        return Files.writeString(folder.resolve("mine.yaml"), "like: etcd\ntitle: Mine\nprocedures:\n  " + procedures)
                .toString();
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            etcd    | {do: stop}                                            | 'stop' needs a target
            etcd    | {do: run, target: leader, run: etcdctl version}       | run: must be a list
            etcd    | {do: run, target: all, run: [x], prints: '('}         | invalid regular expression
            etcd    | {do: request, target: leader, ask: 'GET /${nope}'}    | unknown variable ${nope}
            etcd    | {do: request, target: leader, ask: 'GET /a b'}        | this path cannot be sent
            etcd    | {do: request, target: leader, ask: SQL select 1}      | has no other SQL request
            etcd    | {do: wait, ask: GET /, status: ok}                    | invalid HTTP status
            etcd    | {do: wait, ask: GET /, keep: {id: id}}                | not a JSON Pointer
            etcd    | {do: wait, ask: 'GET /${secret.id}', keep: {id: /id}} | unknown variable ${secret.id}
            etcd    | {do: clean_restart, target: all, arguments: --x}      | must be a list
            etcd    | {do: clean_restart, target: all, environment: [a]}    | expected keys and values
            etcd    | {do: heal, step: [a]}                                 | step: expected a string
            etcd    | {do: procedure, name: restrat, target: all}           | did you mean 'restart'?
            etcd    | {do: start, target: node 1}                           | already running
            etcd    | {do: stop, target: all}, {do: wait, target: node 1}   | Add a 'start' step
            openbao | {do: start, change: [{from: raeds = true, to: ''}]}   | none of the descriptor's 'files'
            openbao | {do: start, change: [{from: trace}]}                  | to: required key is missing
            openbao | {do: start, change: [{from: trace, to: '${nope}'}]}   | unknown variable
            consul  | {do: step_down}                                       | no way to hand over leadership
            galera  | {do: stop, target: followers}                         | needs a leader
            etcd    | {do: restart, target: followers}                      | did you mean 'clean_restart'?
            etcd    | {do: rolling_restart}                                 | did you mean 'clean_restart'?
            etcd    | {do: kill, target: leader}                            | write 'fault: kill'
            etcd    | {do: stop, target: Folowers}                          | did you mean 'followers'?
            etcd    | {do: stop, target: x}  | leader, follower, followers, survivor, others, all, node N, region NAME)
            etcd    | {do: heal}, {fault: kill, target: followers}          | Only operator steps take it
            etcd    | {do: wait, for: 24h}, {do: wait, for: 1s}             | [2].do: this step ends more than 24 h
            etcd    | {at: 13h, do: stop, target: leader, for: 12h}         | more than 24 h
            etcd    | {do: wait, for: 13h}, {fault: kill, target: leader, for: 12h} | more than 24 h
            """)
    void aMistakeIsRefusedWithItsLineWhilePlanning(String system, String steps, String message) {
        assertThatThrownBy(() -> plan(system, "schedule: [" + steps + "]")).isInstanceOf(ProfileException.class)
                .hasMessageContainingAll("test.yaml:3:", message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{do: clean_restart, target: [Followers, SURVIVOR, The Others, Leader]}",
            "{do: wait, ask: GET /, keep: {id: /id}}, {do: wait, ask: 'GET /${secret.id}/${secret.token}/${at.api}'}",
            "{do: stop, target: all, for: 13h}, {do: wait, for: 13h}, {do: wait, target: all}",
            "{do: stop, target: node 1}, {do: start, target: node 1}, {do: wait, target: node 1}",
            "{do: start, change: [{from: 'node_id = \"n2\"', to: a}, {from: 'http://n1:8200', to: b}]}",
            "{do: start, change: [{from: trace, to: info}]}, {do: start, change: [{from: '\"info\"', to: x}]}"})
    void correctStepsPass(String steps) throws IOException {
        assertThat(plan("openbao", "schedule: [" + steps + "]").operatorSteps()).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {do: procedure, name: own}       | calls itself (
            {do: run, run: version}          | must be a list
            {do: stpo}                       | unknown value
            {do: procedure, name: other}     | has no procedure
            {do: wait, for: 24h}, {do: wait, for: 1h} | more than 24 h
            """)
    void aMistakeInAProcedureIsAnErrorOnlyIfTheRunUsesIt(String steps, String message) throws IOException {
        String system = withProcedures("own: {steps: [" + steps + "]}");
        assertThatThrownBy(() -> plan(system, "schedule: [{do: procedure, name: own, target: all}]"))
                .hasMessageContainingAll("mine.yaml:4:", message);
        assertThat(plan(system, "schedule: [{do: heal}]").warnings()).singleElement().asString()
                .contains("mine.yaml:4:", message);
    }

    @Test
    void faultsAloneOnlyGetAWarningAfter24Hours() throws IOException {
        assertThat(plan("etcd", "schedule: [{at: 24h, fault: kill, target: leader, for: 1h}]").warnings())
                .singleElement().asString().contains("test.yaml:3:", "more than 24 h");
    }

    @Test
    void aProcedureCountsOnceForEachTarget() throws IOException {
        String system = withProcedures("own: {steps: [{do: wait, for: 9h}]}");
        assertThat(plan(system, "schedule: [{do: procedure, name: own, target: followers}]").warnings()).isEmpty();
        assertThatThrownBy(() -> plan(system, "schedule: [{do: procedure, name: own, target: all}]"))
                .hasMessageContainingAll("test.yaml:3:", "more than 24 h");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {do: clean_restart, target: all, files: {/a: b}}        | a Compose service does not take this key
            {do: clean_restart, target: service b, arguments: [-v]} | the service 'b' has no 'command'
            {do: stop, target: leader}                              | add the key 'leader' to its file
            """)
    @Tag("long")
    void aComposeServiceTakesOnlyWhatComposeCanChange(String steps, String message) throws IOException {
        Containers.requireCompose();
        Files.writeString(folder.resolve("compose.yaml"), "services: {a: {image: db, command: [db]}, b: {image: db}}");
        Path project = Files.writeString(folder.resolve("mine.yaml"), """
                compose: compose.yaml
                topology: us-eu-ap
                regions: {us-east-1: [a], eu-west-1: [b]}
                clients: {connect: ['a:80', 'b:80']}
                write: {ask: 'PUT /${key}', body: '${value}'}
                read: {ask: 'GET /${key}'}
                """);
        assertThatThrownBy(() -> plan(project.toString(), "schedule: [" + steps + "]"))
                .hasMessageContainingAll("test.yaml:3:", message);
    }

    @Test
    void shippedProceduresHaveNoMistake() {
        SystemFiles.names()
                .forEach(name -> assertThat(ProcedureCheck.warnings(DescribedSystem.load(name))).as(name).isEmpty());
    }

    @Test
    void aRemedyMustNameASystemOfTheRun() throws IOException {
        assertThatThrownBy(() -> plan("etcd", "remedy: {system: ectd, text: x}\nschedule: [{do: heal}]"))
                .hasMessageContainingAll("test.yaml:3:1: remedy:", "did you mean 'etcd'?");
    }
}
