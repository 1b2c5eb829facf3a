package dev.longhaul.chaos.product.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.longhaul.chaos.Scripts;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.text.yaml.ProfileException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The script is run by a real Bash, with a made-up ssh. */
class RecoveryScriptTest {
    /** Says what it was told, and answers as PostgreSQL does: the machine b has most. */
    private static final String SSH = """
            #!/usr/bin/env bash
            echo "$1: $2" >>"$LOG"
            case $2 in
              *promote*) echo t ;;
              *receive_lsn*) [ "$1" = b ] && echo 20 || echo 3 ;;
              *tee*) cat >>"$LOG" ;;
            esac
            """;

    @TempDir
    private Path folder;

    private String run(String script, String word) throws IOException, InterruptedException {
        assumeTrue(new ProcessBuilder("bash", "-c", "declare -n name=other").start().waitFor() == 0,
                "the recovery script needs Bash 4.3 or later, and macOS ships 3.2");
        Scripts.write(folder.resolve("ssh"), SSH);
        Path file = Files.writeString(folder.resolve("steps.sh"), script);
        Path log = folder.resolve("log");
        Files.deleteIfExists(log);
        ProcessBuilder bash = new ProcessBuilder("bash", file.toString(), word).redirectErrorStream(true);
        bash.environment().put("PATH", folder + ":" + System.getenv("PATH"));
        bash.environment().put("LOG", log.toString());
        Process running = bash.start();
        String printed = new String(running.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(running.waitFor(60, TimeUnit.SECONDS));
        return printed + (Files.exists(log) ? Files.readString(log) : "") + "status " + running.exitValue();
    }

    private static String filled(String name) {
        return RecoveryScript.of(SystemFiles.load(name)).replace("left_postgres=()", "left_postgres=(a b)")
                .replace("lost_postgres=()", "lost_postgres=(c)").replace("\ndata=\n", "\ndata=/my/data\n");
    }

    @Test
    void theSameCommandsRunWithTheSameChecks() throws Exception {
        String recovered = run(filled("postgres-standby"), "recovery");

        assertTrue(recovered.contains("promote the most up-to-date standby"), recovered);
        assertEquals(1, recovered.lines().filter(line -> line.startsWith("b: ") && line.contains("pg_promote")).count(),
                recovered);
        assertEquals(0, recovered.lines().filter(line -> line.startsWith("a: ") && line.contains("pg_promote")).count(),
                recovered);
        assertTrue(recovered.endsWith("status 0"), recovered);

        String returned = run(filled("postgres-standby"), "return");
        assertTrue(returned.contains("pg_rewind -D /my/data --source-server=\"$primary\""), returned);
        assertTrue(returned.lines().anyMatch(line -> line.startsWith("c: ") && line.endsWith("/bin/sh /follow.sh ")),
                returned);
    }

    /** What is not filled in must not become the root of a machine. */
    @Test
    void oldNodesAreEmptiedByTheNamesOfTheirFiles() throws Exception {
        String script = RecoveryScript.of(SystemFiles.load("openbao-far-copy")).replace("left_openbao=()",
                "left_openbao=(a)").replace("lost_openbao=()", "lost_openbao=(b c)");

        List<String> returned = run(script, "return").lines().filter(line -> line.matches("[abc]: .*")).toList();

        assertEquals(List.of("b", "c", "b", "c", "a", "a"),
                returned.stream().map(line -> line.substring(0, 1)).toList(),
                returned::toString);
        assertTrue(returned.get(0).contains("rm\\ -rf\\ /raft\\ /vault.db"), returned::toString);
    }

    @Test
    void aCheckThatFailsEndsIt() throws Exception {
        String told = run(filled("postgres-standby").replace("'^t$'", "'^never$'"), "recovery");

        assertTrue(told.contains("failed: b: t"), told);
        assertTrue(told.endsWith("status 1"), told);
        assertTrue(run(filled("postgres-standby"), "").contains("recovery | return"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgres-standby", "openbao-replica", "openbao-far-copy", "openbao-snapshots"})
    void noNameOfADescriptorIsLeft(String name) {
        String script = RecoveryScript.of(SystemFiles.load(name));

        assertEquals(-1, script.indexOf("${secret."), script);
        assertTrue(script.contains("\ndata=\n"), script);
    }

    @Test
    void aSystemThatNeedsNobodyHasNone() {
        String refusal = assertThrows(ProfileException.class, () -> RecoveryScript.of(SystemFiles.load("etcd")))
                .getMessage();

        assertTrue(refusal.contains("has no manual recovery steps"), refusal);
    }
}
