package dev.longhaul.chaos.product.descriptor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.product.cluster.Blame;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.cluster.Loopback;
import dev.longhaul.chaos.product.descriptor.Operation.Kind;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.chaos.product.request.Dialect;
import dev.longhaul.chaos.product.request.Heard;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A descriptor whose clients ask through a program. */
class ClientProgramTest {
    private static final String SYSTEM = """
            title: Made up
            version: 1
            licence: none
            processes:
              node:
                images: [none]
                ports: {own: clients}
                command: [/node]
            secrets: {password: 8}
            timeouts: {usual: 1 s}
            ready: {ask: PROGRAM status}
            roles: {polls: [{ask: PROGRAM status, every: 25 ms, leader: /leader}]}
            clients:
              program: {command: [no-such-program, a b], environment: {PASSWORD: "${secret.password}"}}
              operations:
                status: {ask: PROGRAM status}
                put: {ask: PROGRAM put}
                put_if: {ask: PROGRAM put_if}
                get: {ask: PROGRAM get}
            """;

    private static SystemDescriptor read(String text) {
        return SystemReader.read("made-up.yaml", "made-up", Yaml.parse("made-up.yaml", text));
    }

    @Test
    void itIsToldWhatAnOperationHasAndTextStaysText() {
        Dialect dialect = new Dialect(read(SYSTEM).operations(), Map.of(), ClusterNames::nodeIn);

        assertEquals("{\"key\":\"k\",\"value\":\"a\\\"b\\n\",\"version\":7}",
                dialect.request(new Call.PutIf("k", 7, "a\"b\n", 1)).body());
        assertEquals("{}", dialect.request(new Call.Status()).body());
    }

    @ParameterizedTest
    @CsvSource({"done, DONE, 200", "absent, ABSENT, 500", "conflict, CONFLICT, 500", "refused, REFUSED, 500",
            "not_leader, NOT_LEADER, 500"})
    void itSaysItselfWhatBecameOfAnOperation(String is, Answer.Kind kind, int status) {
        Dialect dialect = new Dialect(read(SYSTEM).operations(), Map.of(), ClusterNames::nodeIn);

        assertEquals(new Answer(kind, 3, 1, 9, "v"), dialect.answer(new Call.Get("k", false, 1), 0, status,
                "{\"id\":4,\"is\":\"" + is + "\",\"value\":\"v\",\"version\":9,\"term\":3,\"leader\":\"n1\"}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "a b | \"${secret.password}\" | clients.program.command: '${secret.password}' would put a secret on the"
                    + " command line",
            "PROGRAM put} | PROGRAM put, body: x} | clients.operations.put.body: PROGRAM requests have a fixed format",
            "PROGRAM put} | PROGRAM start} | clients.operations.put.ask: must be a method",
            "a b], | a b], images: [i], | clients.program.images: a program can run inside its region only if",
            "a b], | a b], copy: [f], | clients.program.copy: this key applies only to a program in a container",
            "  program: { | # { | clients: the key 'program' is missing"})
    void whatCannotWorkIsRefusedAtItsPlace(String right, String wrong, String told) {
        String message = assertThrows(ProfileException.class, () -> read(SYSTEM.replace(right, wrong))).getMessage();

        assertTrue(message.matches("made-up.yaml:\\d+:\\d+: .*") && message.contains(": " + told), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/file", "vendor/../../file"})
    void onlyFilesInTheDescriptorsDirectoryAreCopied(String name) {
        String text = "links: packets\n" + SYSTEM.replace("a b],", "a b], images: [i], copy: [" + name + "],");

        String message = assertThrows(ProfileException.class, () -> read(text)).getMessage();

        assertTrue(message.contains("'" + name + "' is not in the descriptor's directory"), message);
    }

    /** It could name a leader, and need not. */
    @Test
    void itCanAskNodesThatAreAllAlike() {
        String equals = SYSTEM.replaceFirst("roles: .*", "roles: none").replace("  operations:",
                "  stay: 5 s\n  operations:");

        assertTrue(read(equals).roles().leaderless());
    }

    @Test
    void aCommandThatIsNotThereIsToldBeforeAnythingStarts() {
        DescribedSystem system = new DescribedSystem(read(SYSTEM), List.of("none"));

        String told = assertThrows(SystemFailure.class, () -> system.deploy(new Loopback(1),
                new NodeOptions(system.usual().orElseThrow(), "all"), new Streams(1))).getMessage();

        assertEquals("made-up cannot be tested: made-up.yaml:14:13: clients.program.command: the client program"
                + " 'no-such-program' was not found in PATH. Install it, or specify its full path.", told);
    }

    /** Where the program says itself what answers mean there is no such place in the file. */
    @Test
    void aStatusThatNamesNoLeaderIsToldAtItsOperation() {
        Dialect dialect = new Dialect(read(SYSTEM).operations(), Map.of(), ClusterNames::nodeIn);
        HttpAnswer said = HttpAnswer.of(200, "{\"id\":3,\"is\":\"done\"}");
        Call status = new Call.Status();
        Heard heard = new Heard(0, status, "PROGRAM status", said,
                dialect.answer(status, 0, said.status(), said.body()), dialect.start(status).meaning(said), "", "");

        String told = new Blame(read(SYSTEM), HttpAnswer::body, ClusterNames::nodeIn).nobodyLeads(List.of(heard), 0)
                .getMessage();

        assertTrue(told.startsWith("made-up.yaml:16:5: clients.operations.status: n"), told);
        assertTrue(told.contains("identifies no node as the leader"), told);
    }

    /** Whoever has such a system running is asked for them. */
    @Test
    void secretsOfItsEnvironmentAreThoseOfConnections() {
        assertEquals(Set.of("password"), read(SYSTEM).toldSecrets());
        assertTrue(read(SYSTEM).operations().get(Kind.GET).answers().stream().noneMatch(Meaning::leads));
    }
}
