package dev.longhaul.chaos.product.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.cluster.Installation;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.Runbook;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.results.record.ManualStep.Purpose;
import dev.longhaul.text.yaml.ProfileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstallationFileTest {
    private static final String WHOLE = """
            like: openbao
            title: A trial
            version: 2.7.2
            nodes:
              - {name: bao-1, region: Frankfurt, address: "http://127.0.0.1:8200"}
              - {region: Dublin, address: "127.0.0.1:8201"}
            secrets: {token: TRIAL_TOKEN}
            faults:
              kill: {begin: sh kill.sh, end: by hand}
              region:
                begin: by hand
                end: by hand
                recovery: [{step: promote Dublin, run: sh promote.sh}]
            """;
    private static final String COMMANDS = """
            title: A store
            version: "1.0"
            licence: MIT
            processes:
              store: {images: [none], ports: {peer: nodes, api: clients}, command: [none]}
            timeouts: {usual: 300 ms}
            ready: {ask: GET /leader}
            roles: {polls: [{ask: GET /leader, every: 50 ms, leader: /name}]}
            links: packets
            clients:
              program: {command: [/bin/sh], images: [none]}
              operations:
                status: {ask: GET /leader, answers: [{status: 200, is: done, leader: itself}]}
                put: {ask: PUT /key, body: "${key}${value}", answers: [{status: 200, is: done}]}
                get: {ask: GET /key, answers: [{status: 200, is: done, value: /value}, {status: 404, is: absent}]}
            """;

    @TempDir
    private Path folder;

    private InstalledSystem read(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("trial.yaml"), text);
        return InstallationFile.read(file,
                name -> Optional.of("s.secret").filter(secret -> name.equals("TRIAL_TOKEN")));
    }

    @Test
    void itSaysWhereTheNodesStandAndHowFaultsAreBroughtAbout() throws IOException {
        InstalledSystem system = read(WHOLE);
        Installation installation = system.installation();
        assertEquals("trial", system.name());
        assertEquals("MPL-2.0", system.described().descriptor().licence());
        assertEquals(List.of("bao-1", "n1"), installation.nodes().stream().map(Installation.Place::name).toList());
        assertEquals(List.of("Frankfurt", "Dublin"), installation.world().clients());
        assertEquals(Set.of(FaultKind.KILL, FaultKind.REGION_LOSS), system.supports());
        Runbook.Action kill = installation.runbooks().get(FaultKind.KILL).of(Purpose.FAULT).get(0);
        assertEquals(Optional.of("sh kill.sh"), kill.command());
        assertEquals(folder, kill.folder());
        assertTrue(installation.byHand().isPresent());
        assertEquals("promote Dublin",
                installation.runbooks().get(FaultKind.REGION_LOSS).of(Purpose.RECOVERY).get(0).text());
        assertFalse(system.toString().contains("s.secret"), "it keeps its secrets");
    }

    /** OpenBao's standbys answer reads from their own state as it is shipped; the descriptor's own clusters have another setting. */
    @Test
    void readsOfAnInstallationAreHeldToWhatTheProductIsShippedWith() throws IOException {
        String plain = WHOLE.replace("127.0.0.1:8201", "http://127.0.0.1:8201");
        InstalledSystem openbao = read(plain);
        InstalledSystem etcd = read(plain.replace("like: openbao", "like: etcd"));

        assertTrue(deployed(openbao).readsLocally());
        assertFalse(deployed(etcd).readsLocally());
        assertFalse(SystemFiles.load("openbao").readsLocally());
    }

    @ParameterizedTest
    @CsvSource({"RUN", "EXEC"})
    void aCommandLineClientIsRefused(String method) throws IOException {
        Files.writeString(folder.resolve("cli.yaml"), COMMANDS.replace("get: {ask: GET", "get: {ask: " + method));

        String message = assertThrows(ProfileException.class, () -> read(WHOLE.replace("openbao", "./cli.yaml")))
                .getMessage();

        assertTrue(message.contains("trial.yaml:1:"), message);
        assertTrue(message.contains(method + " does not work with an existing cluster"), message);
        assertTrue(message.contains("client program"), message);
    }

    @Test
    void aCommandInTheSetupIsRefusedWithItsOwnFix() throws IOException {
        Files.writeString(folder.resolve("cli.yaml"), COMMANDS + "setup: [{ask: EXEC init}]\n");

        String message = assertThrows(ProfileException.class, () -> read(WHOLE.replace("openbao", "./cli.yaml")))
                .getMessage();

        assertTrue(message.contains("Remove the steps and polls that use them from './cli.yaml'"), message);
    }

    private static Deployment deployed(InstalledSystem system) {
        return system.deploy(new Loopback(2), new NodeOptions(system.described().usual().orElseThrow(), "all"),
                new Streams(1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "TRIAL_TOKEN | OTHER | the environment variable OTHER is not set",
            "secrets: {token: TRIAL_TOKEN} | '' | requests to openbao need the secret 'token'",
            "like: openbao | like: patroni | requests to patroni need the secret 'database'. Specify the environment"
                    + " variable",
            "127.0.0.1:8201 | https://127.0.0.1:8201 | this node uses HTTPS but others do not",
            "secrets: | 'loginProbes: yes\nsecrets:' | no setup step is a login",
            "secrets: | 'certificate: ca.pem\nsecrets:' | an address starts with http://",
            "127.0.0.1:8201 | 127.0.0.1 | invalid address '127.0.0.1'. Use HOST:PORT",
            "bao-1 | a; rm | may contain only letters, digits",
            "bao-1 | n1 | duplicate node name 'n1'",
            "kill: { | disk_stall: { | unknown key",
            "kill: { | kil: { | unknown key; did you mean 'kill'?"})
    void whatIsWrongIsToldAtItsPlace(String from, String to, String told) throws IOException {
        assertTrue(WHOLE.contains(from), from);
        String message = assertThrows(ProfileException.class, () -> read(WHOLE.replace(from, to))).getMessage();
        assertTrue(message.contains("trial.yaml:") && message.contains(told), message);
    }
}
