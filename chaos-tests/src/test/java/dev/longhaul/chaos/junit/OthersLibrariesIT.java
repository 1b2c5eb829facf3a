package dev.longhaul.chaos.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import com.fasterxml.jackson.databind.cfg.PackageVersion;
import dev.longhaul.chaos.NeedsLinux;
import dev.longhaul.chaos.cluster.JavaProgram;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.workload.Workload;
import io.netty.util.Version;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Tests in a project whose Netty and Jackson are older than Longhaul's, as Spring Boot 3 has them: harness and nodes run on those. */
@Tag("long")
@Timeout(180)
@NeedsLinux
@Tag("parallel")
class OthersLibrariesIT {
    /** Where the build puts them. */
    private static final Path THEIRS = Path.of("target/others-libraries");

    @TempDir
    private Path runs;

    static class Theirs {
        @Test
        @LonghaulCluster(topology = "single-zone", timeouts = "150-300", cluster = "processes")
        void onRealNodes(Loads loads, Faults faults, TestCluster cluster, TestRun run) {
            aLostLeaderIsReplaced(loads, faults, cluster, run);
        }

        @Test
        @LonghaulCluster(topology = "single-zone", timeouts = "150-300", cluster = "simulated")
        void inVirtualTime(Loads loads, Faults faults, TestCluster cluster, TestRun run) {
            aLostLeaderIsReplaced(loads, faults, cluster, run);
        }

        private static void aLostLeaderIsReplaced(Loads loads, Faults faults, TestCluster cluster, TestRun run) {
            loads.start(Workload.writes(20, "orders-"));
            faults.kill(Target.LEADER);
            cluster.awaitLeader();
            faults.heal();
            LonghaulAssertions.assertThat(run).isLinearizable().hasNoLostWrites();
        }
    }

    /** Runs {@link Theirs}, and tells on what. */
    static final class Build {
        private Build() {
        }

        public static void main(String[] arguments) {
            System.out.println("netty " + Version.identify().get("netty-common").artifactVersion());
            System.out.println("jackson " + PackageVersion.VERSION);
            SummaryGeneratingListener summary = new SummaryGeneratingListener();
            LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                    .selectors(selectClass(Theirs.class)).configurationParameter("longhaul.runs", arguments[0]).build(),
                    summary);
            summary.getSummary().printFailuresTo(new PrintWriter(System.out, true));
            System.out.println("passed " + summary.getSummary().getTestsSucceededCount());
        }
    }

    @Test
    void realAndSimulatedNodesRunOnThem() throws IOException, InterruptedException {
        Process build = JavaProgram.of(classPath(), Build.class, runs.toString()).redirectErrorStream(true).start();
        String told;
        try {
            told = new String(build.getInputStream().readAllBytes());
            assertEquals(0, build.waitFor(), told);
        } finally {
            build.destroyForcibly();
        }
        assertTrue(told.contains("netty 4.1.") && told.contains("jackson " + System.getProperty("others.jackson")),
                told);
        assertTrue(told.endsWith("passed 2\n"), told);
    }

    /** That of these tests, with their jars in the place of ours. */
    private static String classPath() throws IOException {
        List<String> entries = new ArrayList<>();
        try (Stream<Path> jars = Files.list(THEIRS)) {
            jars.forEach(jar -> entries.add(jar.toAbsolutePath().toString()));
        }
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !Path.of(entry).getFileName().toString().matches("(netty|jackson)-.*\\.jar"))
                .forEach(entries::add);
        return String.join(File.pathSeparator, entries);
    }
}
