package dev.longhaul.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.longhaul.chaos.cluster.JavaProgram;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.testkit.engine.EngineTestKit;

/**
 * What was compiled against a release does on the present classes what it did there. The sources lie beside the jars; these hold what {@code javac
 * --release 17} made of them with the jars of the release's modules on the class path.
 */
@Timeout(60)
class ReleasedProgramsTest {
    @TempDir
    private Path directory;

    @Tag("long")
    @Test
    void linksAreCutLeadersLostAndRunsReadAsInTheFirstRelease() throws Exception {
        assertEquals("""
                world: [us-east-1, eu-west-1, ap-northeast-1], 69 ms
                links: [] released, [n0-n1] still cut, 0 bytes came
                links: [n0-n1, n1-n0] released, x came, cuts told apart: true
                simulated: OK, valid: true, effects: 1
                measured: w KILL 248 ms
                measured: w CUT_OFF 200 ms
                """, output("fdb90e3", "Rehearsal", "../results/src/test/resources/golden-run"));
    }

    @Test
    void aNodeKeepsWhatItsClientWritesAsInTheSecondRelease() throws Exception {
        assertEquals("""
                order: three bolts
                orders: 3
                """,
                output("d61066d1", "Orders", directory.resolve("data").toString()).replaceFirst(".* ready: .*\n", ""));
    }

    @Test
    void aChaosTestPassesAsInTheSecondRelease() throws Exception {
        EngineTestKit.engine("junit-jupiter").selectors(selectClass(type("d61066d1", "LeaderLossTest")))
                .configurationParameter("longhaul.runs", directory.toString()).execute().testEvents()
                .assertStatistics(tests -> tests.succeeded(1));
    }

    private String output(String release, String main, String argument) throws Exception {
        Path errors = directory.resolve("errors.txt");
        Process program = JavaProgram.of(
                Path.of(jar(release).toURI()) + File.pathSeparator + System.getProperty("java.class.path"),
                type(release, main), argument).redirectError(errors.toFile()).start();
        String output = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, program.waitFor(), Files.readString(errors));
        return output;
    }

    private static Class<?> type(String release, String name) throws IOException, ClassNotFoundException {
        return Class.forName(name, false,
                new URLClassLoader(new URL[]{jar(release)}, ReleasedProgramsTest.class.getClassLoader()));
    }

    private static URL jar(String release) {
        return ReleasedProgramsTest.class.getResource("/released/" + release + ".jar");
    }
}
