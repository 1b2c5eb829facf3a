package dev.longhaul.chaos.product.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemReader;
import dev.longhaul.chaos.product.descriptor.Template;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Setup steps and client programs can use the lists of a descriptor. */
@Timeout(60)
class MemberListTest {
    private static final String SYSTEM = """
            title: Store
            version: 1
            licence: none
            processes:
              node: {images: [none], ports: {db: [nodes, clients]}, command: [/node]}
            secrets: {password: 8}
            lists:
              members: {of: all, each: "${at.db}", between: ","}
              peers: {of: others, each: '"${node}"', between: "\\n"}
              logins: {of: all, each: "${secret.password}@${at.db}"}
            ready: {ask: PROGRAM status}
            setup: [{ask: PROGRAM initiate, body: "[${peers}]"}]
            roles: {polls: [{ask: PROGRAM status, every: 25 ms, leader: /leader}]}
            clients:
              connect: "jdbc:postgresql://${address}/db"
              program: {command: [sh, client.sh, "--members=${members}"], environment: {MEMBERS: "${members}"}}
              operations:
                status: {ask: PROGRAM status}
                put: {ask: PROGRAM put}
                get: {ask: PROGRAM get}
            """;
    private static final String CLIENT = """
            printf '%s\\n' "$1" "$MEMBERS" >seen
            n=0
            while read -r line; do
              n=$((n+1))
              case "$line" in *initiate*) printf '%s\\n' "$line" >>seen;; esac
              echo "{\\"id\\":$n,\\"is\\":\\"done\\"}"
            done
            """;
    private static final String MEMBERS = "n0:7000,n1:7001,n2:7002";

    private static SystemDescriptor read(String text) {
        return SystemReader.read("store.yaml", "store", Yaml.parse("store.yaml", text));
    }

    private static ClusterNames names(SystemDescriptor system) {
        return new ClusterNames(system, new Loopback(3), "run", Optional.empty());
    }

    @Test
    void aProgramGetsListsInItsCommandItsEnvironmentAndItsSetupSteps(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("client.sh"), CLIENT);
        SystemDescriptor system = read(SYSTEM).in(folder);
        DescribedDeployment cluster = new DescribedDeployment(names(system), List.of("none"), Optional.empty());
        try {
            cluster.setUp();
        } finally {
            cluster.end();
        }

        List<String> seen = Files.readAllLines(folder.resolve("seen"));
        assertEquals(List.of("--members=" + MEMBERS, MEMBERS), seen.subList(0, 2));
        assertEquals("[\"n1\"\n\"n2\"]", new ObjectMapper().readTree(seen.get(2)).path("body").asText());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"ask: POST /init, body: \"${members}\" | /init | " + MEMBERS,
            "ask: \"SQL call form('${members}')\" | call form('" + MEMBERS + "') | ''"})
    void stepsInHttpAndSqlGetListsToo(String step, String path, String body) {
        SystemDescriptor system = read(SYSTEM.replace("ask: PROGRAM initiate, body: \"[${peers}]\"", step));

        HttpAsked asked = system.setUp().get(0).ask().with(names(system).of(0));

        assertEquals(List.of(path, body), List.of(asked.path(), asked.body()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "--members=${members} | ${logins} | command: '${logins}' would put a secret on the command line",
            "--members=${members} | ${peers} | command: ${peers} differs from node to node",
            "MEMBERS: \"${members} | MEMBERS: \"${peers} | environment.MEMBERS: ${peers} differs from node to node",
            "--members=${members} | ${member} | did you mean 'members'?"})
    void aListThatAProgramCannotUseIsRefusedAtItsLine(String right, String wrong, String expected) {
        String message = assertThrows(ProfileException.class, () -> read(SYSTEM.replace(right, wrong))).getMessage();

        assertTrue(message.startsWith("store.yaml:16:") && message.contains(expected), message);
    }

    @Test
    void noMessageEndsInAnEmptyList() {
        String message = assertThrows(IllegalArgumentException.class, () -> Template.of("${members}", List.of()))
                .getMessage();

        assertFalse(message.contains("available variables"), message);
        assertTrue(message.contains("'lists'"), message);
    }
}
