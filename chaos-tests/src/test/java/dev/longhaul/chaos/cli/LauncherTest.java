package dev.longhaul.chaos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.Scripts;
import dev.longhaul.chaos.input.Study;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command {@code longhaul} of an unpacked release, with a Java that only says what it is called with. */
class LauncherTest {
    private static final String NATIVE = "<--enable-native-access=ALL-UNNAMED>";

    @TempDir
    private Path temporary;
    private Path release;
    private Path command;
    private Path java;

    @BeforeEach
    void unpack() throws IOException {
        release = Files.createDirectories(temporary.toRealPath().resolve("a release"));
        command = Scripts.write(Files.createDirectory(release.resolve("bin")).resolve("longhaul"),
                Files.readString(Path.of("bin/longhaul")));
        java = Files.createDirectories(temporary.resolve("java/bin")).getParent();
        // what it archives are its arguments
        Scripts.write(java.resolve("bin/java"), """
                #!/bin/sh
                if [ "$1" = -Xshare:dump ]; then
                  for option; do
                    case $option in -XX:SharedArchiveFile=*) echo "$@" >"${option#*=}" ;; esac
                  done
                else
                  printf '<%s>' "$@"
                fi
                """);
    }

    private String told(int exit, Path called) throws IOException, InterruptedException {
        return told(exit, called, "a history");
    }

    private String told(int exit, Path called, String history) throws IOException, InterruptedException {
        return output(exit, called.toString(), "check", history);
    }

    private String output(int exit, String... line) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(line).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", java.toString());
        builder.environment().put("PATH", temporary.resolve("tools") + ":" + System.getenv("PATH"));
        Process process = builder.start();
        String told = new String(process.getInputStream().readAllBytes()).strip();
        assertEquals(exit, process.waitFor(), told);
        return told;
    }

    @Test
    void itFindsItsJarAlsoByASymbolicLinkAndUnderANameWithSpaces() throws Exception {
        Path jar = Files.createFile(release.resolve("longhaul.jar"));
        String expected = call(release);
        assertEquals(expected, told(0, command));
        Path link = Files.createSymbolicLink(temporary.resolve("link"), command);
        assertEquals(expected, told(0, Files.createSymbolicLink(temporary.resolve("link of it"), link.getFileName())));
        Files.delete(jar);
        assertEquals("longhaul: longhaul.jar not found. Build it by running 'mvn"
                + " package -DskipTests' in the root of the checkout.", told(2, command));
    }

    @Test
    void onlyLongHistoriesAreWorthOptimisedCode() throws Exception {
        Files.createFile(release.resolve("longhaul.jar"));
        Path history = Files.write(temporary.resolve("a history"), new byte[32 << 10]);
        assertTrue(told(0, command, history.toString()).startsWith("<-XX:TieredStopAtLevel=1>" + NATIVE));
        Files.write(history, new byte[(32 << 10) + 1]);
        assertTrue(told(0, command, history.toString()).startsWith(NATIVE));
    }

    @Test
    void aStudyGetsTheOptimizingCompilerOnlyIfItSimulates() throws Exception {
        Files.createFile(release.resolve("longhaul.jar"));
        String study = Files.writeString(temporary.resolve("a study.yaml"), Study.example()).toString();
        String launcher = command.toString();
        assertTrue(output(0, launcher, "run", study).startsWith("<-XX:TieredStopAtLevel=1>" + NATIVE));
        assertTrue(output(0, launcher, "run", study, "--simulation", "on").startsWith(NATIVE));
        assertTrue(output(0, launcher, "run").startsWith(NATIVE));
    }

    private static String call(Path folder) {
        return NATIVE + "<-cp><" + folder.resolve("bin/../longhaul.jar")
                + "><dev.longhaul.chaos.cli.Main><check><a history>";
    }

    private static List<Path> archives(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().contains(".jsa")).toList();
        }
    }

    private static String archived(Path folder) throws IOException {
        assertEquals(1, archives(folder).size());
        return "<-XX:SharedArchiveFile=" + folder.resolve("bin/..").resolve(archives(folder).get(0).getFileName())
                + "><-Xlog:disable>" + call(folder);
    }

    @Test
    void itsFirstStartArchivesClassesForTheLaterOnes() throws Exception {
        Files.createFile(release.resolve("longhaul.jar"));
        Files.writeString(release.resolve("longhaul.classes"), "a/Class id: 1\n@lambda-proxy a/Class\n");
        String first = told(0, command);
        assertEquals(archived(release), first);
        FileTime made = Files.getLastModifiedTime(archives(release).get(0));
        assertEquals(first, told(0, command));
        assertEquals(made, Files.getLastModifiedTime(archives(release).get(0)));
    }

    @Test
    void helpAndInitDoNotWaitForTheArchive() throws Exception {
        Files.createFile(release.resolve("longhaul.jar"));
        Files.createFile(release.resolve("longhaul.classes"));

        output(0, command.toString());
        output(0, command.toString(), "--version");
        output(0, command.toString(), "run", "--help");
        output(0, command.toString(), "init", "--study");

        assertEquals(List.of(), archives(release));
    }

    @Test
    void theJvmAcceptsEachCommandsOptionsWithoutAWarning() throws Exception {
        Files.createFile(release.resolve("longhaul.jar"));
        for (String name : List.of("advise", "record", "report")) {
            String options = output(0, command.toString(), name).replaceFirst("<-cp>.*", "<-version>");
            List<String> line = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
            line.addAll(List.of(options.substring(1, options.length() - 1).split("><")));

            String printed = output(0, line.toArray(String[]::new));

            assertFalse(printed.contains("warning"), printed);
        }
    }

    @Test
    void itNeedsNoOptionOfTheGnuTools() throws Exception {
        Path tools = Files.createDirectory(temporary.resolve("tools"));
        Scripts.write(tools.resolve("readlink"), """
                #!/bin/sh
                case $1 in -*) echo "readlink: illegal option" >&2; exit 1 ;; esac
                PATH=${PATH#*:} exec readlink "$1"
                """);
        Scripts.write(tools.resolve("stat"), """
                #!/bin/sh
                [ "$1" = -Lf ] || { echo "stat: illegal option" >&2; exit 1; }
                echo "$@"
                """);
        Files.createFile(release.resolve("longhaul.jar"));
        Files.createFile(release.resolve("longhaul.classes"));
        String first = told(0, Files.createSymbolicLink(temporary.resolve("link"), command));
        assertEquals(archived(release), first);
    }

    @Test
    void aReleaseThatWasMovedArchivesThemAnew() throws Exception {
        Files.createFile(release.resolve("longhaul.jar"));
        Files.createFile(release.resolve("longhaul.classes"));
        told(0, command);
        Path old = archives(release).get(0);
        Path moved = Files.move(release, release.resolveSibling("moved"));
        Files.setLastModifiedTime(moved.resolve("longhaul.jar"), FileTime.from(Instant.now().plusSeconds(60)));
        String first = told(0, moved.resolve("bin/longhaul"));
        assertEquals(archived(moved), first);
        assertNotEquals(old.getFileName(), archives(moved).get(0).getFileName());
    }

    @Test
    void aJavaThatArchivesNothingIsAskedOnce() throws Exception {
        Files.createFile(release.resolve("longhaul.jar"));
        Files.createFile(release.resolve("longhaul.classes"));
        Scripts.write(java.resolve("bin/java"), """
                #!/bin/sh
                [ "$1" != -Xshare:dump ] || { echo asked >>"$0.log"; echo half >"${3#*=}"; echo broken >&2; exit 1; }
                printf '<%s>' "$@"
                """);
        assertEquals(call(release), told(0, command));
        assertEquals(call(release), told(0, command));
        assertEquals("asked\n", Files.readString(java.resolve("bin/java.log")));
        assertEquals(0, Files.size(archives(release).get(0)));
    }

    @Test
    void aJavaThatIsTooOldIsToldWithTheCure() throws Exception {
        Files.createFile(release.resolve("longhaul.jar"));
        for (String old : new String[]{"1.8.0_402", "11.0.22", "21.0.4"}) {
            Files.writeString(java.resolve("release"), "IMPLEMENTOR=\"x\"\nJAVA_VERSION=\"" + old + "\"\n");
            assertEquals("longhaul: " + java.resolve("bin/java")
                    + " is too old. Install Java 25 or later, or point JAVA_HOME at such a version.", told(2, command));
        }
        Files.writeString(java.resolve("release"), "JAVA_VERSION=\"25\"\n");
        told(0, command);
    }
}
