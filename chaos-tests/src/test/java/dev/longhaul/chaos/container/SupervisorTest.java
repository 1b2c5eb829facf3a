package dev.longhaul.chaos.container;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.NeedsLinux;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The script outside any container, with programs that are not nodes. */
@Timeout(60)
@NeedsLinux
class SupervisorTest {
    @TempDir
    private Path folder;
    private Process script;

    private Supervisor start(String... program) throws IOException {
        List<String> line = new ArrayList<>(Supervisor.entryPoint(folder.toString(), List.of()));
        line.addAll(List.of(program));
        script = new ProcessBuilder(line).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        return new Supervisor(script.toHandle(), folder, 1);
    }

    @AfterEach
    void end() {
        script.descendants().forEach(ProcessHandle::destroyForcibly);
        script.destroyForcibly();
    }

    private static ProcessHandle kill(Supervisor supervisor) {
        ProcessHandle node = ProcessHandle.of(supervisor.node().orElseThrow()).orElseThrow();
        node.destroyForcibly();
        return node;
    }

    @Test
    void aKilledProgramIsStartedAgainWhenThatIsAskedForAndNotBefore() throws Exception {
        Supervisor first = start("sleep", "1000");
        ProcessHandle node = kill(first);
        assertEquals(Optional.of(137L), first.status());
        assertFalse(node.isAlive());
        awaitRest();
        assertEquals(0, script.descendants().count());

        Supervisor second = first.again(List.of()).orElseThrow();
        assertNotEquals(OptionalLong.of(node.pid()), second.node());
        kill(second);
        assertEquals(Optional.of(137L), second.status());
        assertEquals(Optional.of(137L), first.status());
    }

    @Test
    void aSpareProcessIsTheNextLifeWhenItIsToldAndNotBefore() throws Exception {
        Supervisor first = start("sh", "-c",
                "if [ $# = 2 ]; then touch $2/waiting; read -r word; echo $word >${2%/*}/told; fi;"
                        + " exec sleep 1000",
                "sh");
        ProcessHandle node = kill(first);
        first.status();
        first = first.again(List.of()).orElseThrow();
        SpareNode spare = first.prepare().orElseThrow();
        await().until(spare::isReady);
        assertEquals(Optional.empty(), first.prepare(), "one is enough");

        kill(first);
        assertEquals(Optional.of(137L), first.status());
        assertFalse(Files.exists(folder.resolve("told")));
        Supervisor second = first.takeOver(List.of("7", "--seed")).orElseThrow();
        assertEquals(OptionalLong.of(spare.process().pid()), second.node());
        await().until(() -> Files.exists(folder.resolve("told")));
        assertEquals(Optional.empty(), second.takeOver(List.of()), "it is used up");
        await().until(second.prepare().orElseThrow()::isReady);
        kill(second);
        assertEquals(Optional.of(137L), second.status());
        assertNotEquals(node.pid(), second.again(List.of()).orElseThrow().node().orElseThrow());
    }

    @Test
    void aProcessThatBeganAsASpareOneRestsAndIsTheNextNodeBesideAnotherSpareOne() throws Exception {
        Supervisor first = start("sh", "-c", """
                [ $# = 2 ] || exec sleep 1000
                touch "$2/waiting"
                while read -r word; do case $word in
                    /*) mkdir -p "$word"; touch "$word/waiting" ;;
                    next) echo $$ >"${2%/*}/told" ;;
                esac; done""", "sh");
        first.node();
        assertFalse(first.retire(), "the first one does not listen");
        await().until(first.prepare().orElseThrow()::isReady);
        kill(first);
        first.status();
        Supervisor second = first.takeOver(List.of("7")).orElseThrow();
        long process = second.node().orElseThrow();
        await().until(second.prepare().orElseThrow()::isReady);

        assertTrue(second.retire());
        await().until(second::rests);
        assertTrue(second.vacate(folder.resolve("none").toString()));
        assertEquals(Optional.of(second), second.takeOver(List.of("next")));
        await().ignoreExceptions().until(() -> Files.readString(folder.resolve("told")), (process + "\n")::equals);
        assertTrue(second.hasSpare() && !second.rests());

        assertTrue(second.retire());
        await().until(second::rests);
        assertNotEquals(process, second.again(List.of()).orElseThrow().node().orElseThrow(), "a plain start ends it");
    }

    @Test
    void aVacatedPlaceHasNoDataAndTakesAnotherNode() throws Exception {
        Path data = Files.createDirectories(folder.resolve("its data/below")).getParent();
        Files.writeString(data.resolve(".hidden"), "of the first");
        Supervisor first = start("sh", "-c",
                "[ $# = 0 ] || echo \"$1|$2|$(ls -A \"$2\")\" >\"$2/../told\"; exec sleep 1000",
                "sh");
        ProcessHandle node = ProcessHandle.of(first.node().orElseThrow()).orElseThrow();
        assertTrue(first.vacate(data.toString()));
        assertFalse(node.isAlive());

        first.again(List.of("the next", data.toString())).orElseThrow().node().orElseThrow();
        await().ignoreExceptions().until(() -> Files.readString(folder.resolve("told")),
                ("the next|" + data + "|\n")::equals);
    }

    @Test
    void aProgramThatEndsAtOnceIsNotThereAndItsStatusIsItsOwn() throws Exception {
        Supervisor first = start("sh", "-c", "exit 3");
        assertEquals(Optional.of(3L), first.status());
        assertEquals(OptionalLong.empty(), first.node());
        Supervisor second = first.again(List.of()).orElseThrow();
        assertEquals(Optional.of(3L), second.status());
    }

    @Test
    void whileItWaitsItDoesNotRun() throws Exception {
        Supervisor supervisor = start("sleep", "1000");
        supervisor.node();
        assertEquals(awaitRest(), laterSwitches(), "while the program runs");
        kill(supervisor);
        supervisor.status();
        assertEquals(awaitRest(), laterSwitches(), "while there is none");
    }

    /** How often the script has given a processor back, when it sleeps for good. */
    private long awaitRest() {
        long[] last = {-1};
        return await().until(() -> {
            long before = last[0];
            last[0] = switches();
            return before == last[0] ? before : -1;
        }, same -> same >= 0);
    }

    private long laterSwitches() throws Exception {
        Thread.sleep(500);
        return switches();
    }

    private long switches() throws IOException {
        return Files.readAllLines(Path.of("/proc/" + script.pid() + "/status")).stream()
                .filter(line -> line.contains("ctxt_switches"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", ""))).sum();
    }

    @Test
    void termEndsTheProgramAndThenTheScriptWithTheSameStatus() throws Exception {
        start("sh", "-c", "trap 'exit 7' TERM; while :; do sleep 0.05; done").node();
        ProcessHandle node = awaitTrap();
        script.destroy();
        assertTrue(script.waitFor(30, TimeUnit.SECONDS));
        assertEquals(7, script.exitValue());
        assertFalse(node.isAlive());
    }

    /** The program, once it has come to its loop. */
    private ProcessHandle awaitTrap() {
        return await().until(() -> script.children().findFirst(),
                node -> node.isPresent() && node.get().children().findFirst().isPresent()).orElseThrow();
    }

    @Test
    void termEndsTheScriptAlsoAfterTheProgram() throws Exception {
        Supervisor supervisor = start("sh", "-c", "exit 3");
        supervisor.status();
        awaitRest();
        script.destroy();
        assertTrue(script.waitFor(30, TimeUnit.SECONDS));
        assertEquals(3, script.exitValue());
        assertEquals(Optional.empty(), new Supervisor(script.toHandle(), folder, 2).status());
    }
}
