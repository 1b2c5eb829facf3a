package dev.longhaul.chaos.product.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.RunNotes;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.ClientProgram;
import dev.longhaul.chaos.product.descriptor.DescriptorFailure;
import dev.longhaul.chaos.product.protocol.ProgramRequest.Outcome;
import dev.longhaul.chaos.product.protocol.StandingProgram.Start;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What becomes of requests when the program of a user does what it should not. */
@Timeout(60)
class StandingProgramTest {
    private static final long SECOND = 1_000_000_000L;
    /** Answers each line, whose ids go on from 1; what else it does is put in. */
    private static final String ANSWERS = """
            n=0
            while read -r line; do
              n=$((n+1))
              case "$line" in
                %s
                *) echo "{\\"id\\":$n,\\"is\\":\\"done\\",\\"value\\":\\"$PASSWORD\\"}";;
              esac
            done
            """;

    @TempDir
    private Path folder;
    private final RunNotes notes = new RunNotes();

    /** @param script for {@code sh} */
    private StandingProgram start(String script) throws IOException {
        Files.writeString(folder.resolve("client.sh"), script);
        notes.keepIn(folder);
        ClientProgram program = new ClientProgram(List.of("sh", "client.sh"), Map.of(), Optional.of(folder),
                "made-up.yaml:7:3");
        return new StandingProgram(
                new Start(program, new ProgramHost.OnHost(program, "").starter("", Map.of("PASSWORD", "s3cret")),
                        "{\"nodes\":[\"n\"]}", "made-up",
                        text -> text.replace("s3cret", "(secret)")),
                notes);
    }

    private static ProgramRequest ask(StandingProgram program, String word) {
        return program.ask(new HttpAsked("PROGRAM", word, Map.of(), "{\"key\":\"k\"}"), 1, 20 * SECOND);
    }

    private static Outcome outcome(StandingProgram program, String word) throws InterruptedException {
        return StandingProgram.await(ask(program, word), 20 * SECOND);
    }

    private String log() throws IOException {
        return Files.readString(folder.resolve("clients").resolve("made-up.log"));
    }

    @Test
    void itGetsSecretsByItsEnvironmentAndWhatItPrintsIsKeptWithoutThem() throws Exception {
        try (StandingProgram program = start(ANSWERS.formatted("*get*) echo \"my $PASSWORD\" >&2;"
                + " echo \"{\\\"id\\\":$n,\\\"is\\\":\\\"done\\\",\\\"value\\\":\\\"$PASSWORD\\\"}\";;"))) {
            program.awaitReady();
            assertEquals("s3cret", outcome(program, "get").answer().orElseThrow().json().at("/value").asText());
            Awaitility.await().until(() -> log().equals("my (secret)\n"));
            assertTrue(program.measure().median() > 0);
        }
    }

    @Test
    void whenItDiesWhatWasUnderWayIsUnknownAndTheNextOneAnswers() throws Exception {
        try (StandingProgram program = start(ANSWERS.formatted("*wait*) ;; *die*) exit 3;;"))) {
            program.awaitReady();
            ProgramRequest underWay = ask(program, "wait");
            assertEquals(new Outcome(Optional.empty(), true), outcome(program, "die"));
            assertEquals(new Outcome(Optional.empty(), true), underWay.outcome().get());

            assertEquals(200, outcome(program, "get").answer().orElseThrow().status());
            assertEquals("made-up: 1 time, most recently because the program exited with status 3",
                    notes.facts().get("client_programs_started_again"));
            assertTrue(log().contains("restarting the client program, which exited with status 3"), log());
        }
        try (StandingProgram ofTheNextCluster = start(ANSWERS.formatted("*die*) exit 4;;"))) {
            outcome(ofTheNextCluster, "die");
            outcome(ofTheNextCluster, "get");
            assertEquals("made-up: 2 times, most recently because the program exited with status 4",
                    notes.facts().get("client_programs_started_again"));
        }
    }

    static Stream<Arguments> wrongAnswers() {
        return Stream.of(Arguments.of("echo hello", "printed 'hello', which is not JSON"),
                Arguments.of("echo '{\"id\":99,\"is\":\"done\"}'", "which does not answer any pending request"),
                Arguments.of("echo '{\"id\":2,\"is\":\"ok\"}'", "'is' must be one of done, absent, conflict"),
                Arguments.of("head -c 2000000 /dev/zero | tr '\\0' x", "printed a line of more than 1048576 bytes"),
                Arguments.of("while echo '{\"id\":1,\"is\":\"done\"}'; do :; done", "which does not answer any pending"
                        + " request"));
    }

    @ParameterizedTest
    @MethodSource("wrongAnswers")
    void whatIsNoAnswerEndsItAndIsTold(String prints, String why) throws Exception {
        try (StandingProgram program = start(ANSWERS.formatted("*get*) " + prints + ";;"))) {
            program.awaitReady();
            assertEquals(new Outcome(Optional.empty(), true), outcome(program, "get"));
            assertEquals(200, outcome(program, "put").answer().orElseThrow().status());
            String again = notes.facts().get("client_programs_started_again");
            assertTrue(again.contains(why), again);
        }
    }

    static Stream<Arguments> wrongStarts() {
        return Stream.of(
                Arguments.of("echo no module s3cret >&2; exit 1",
                        "exited with status 1. Last output: no module (secret)"),
                Arguments.of("echo Welcome; cat", "printed 'Welcome', which is not JSON. Print only responses"),
                Arguments.of("read -r l; echo '{\"id\":1,\"is\":\"refused\",\"text\":\"no region\"}'; cat",
                        "failed to start: it answered '{\"id\":1,\"is\":\"refused\",\"text\":\"no region\"}'"));
    }

    @ParameterizedTest
    @MethodSource("wrongStarts")
    void oneThatCannotBeginIsToldWithThePlaceOfItsCommand(String script, String why) throws Exception {
        try (StandingProgram program = start(script)) {
            String told = assertThrows(DescriptorFailure.class, program::awaitReady).getMessage();
            assertTrue(told.startsWith("made-up.yaml:7:3: 'sh client.sh' " + why), told);
        }
    }

    @Test
    void oneThatEndsAtItsFirstRequestIsToldWithItsLastWords() throws Exception {
        try (StandingProgram program = start(ANSWERS.formatted("*echo*) echo KeyError >&2; exit 1;;"))) {
            program.awaitReady();
            String told = assertThrows(DescriptorFailure.class, program::measure).getMessage();
            assertTrue(told.endsWith(", but it exited with status 1. Last output: KeyError"), told);
        }
    }

    @Tag("long")
    @Test
    void oneThatTakesNoInputHoldsUpNobodyAndCanBeEnded() throws Exception {
        String large = "{\"key\":\"" + "k".repeat(1 << 20) + "\"}";
        StandingProgram program = start("read -r l; echo '{\"id\":1,\"is\":\"done\"}'; exec sleep 1000");
        program.awaitReady();
        ProgramRequest sent = program.ask(new HttpAsked("PROGRAM", "put", Map.of(), large), 0, SECOND);
        Awaitility.await().until(sent::isSent);
        ProgramRequest behind = ask(program, "put");

        assertEquals(new Outcome(Optional.empty(), false), StandingProgram.await(behind, SECOND / 10));
        assertEquals(new Outcome(Optional.empty(), true), StandingProgram.await(sent, SECOND / 10));
        program.close();
        assertFalse(Awaitility.await().atMost(Duration.ofSeconds(10))
                .until(() -> ProcessHandle.current().descendants().anyMatch(StandingProgramTest::sleeps), is -> !is));
    }

    private static boolean sleeps(ProcessHandle process) {
        return process.info().commandLine().filter(line -> line.contains("sleep 1000")).isPresent();
    }
}
