package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands print the RTTs that Longhaul read. */
class RegionsCommandTest {
    private static final String SITES = "aws:eu-west-1,aws:eu-west-1,azure:northeurope";
    private static final String ROW = "aws:eu-west-1 +2 voters, 1 client +0.807 +1.6\\d";

    private static String printed(String... arguments) {
        PrintStream before = System.out;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
        try {
            assertThat(Main.line().execute(arguments)).isZero();
        } finally {
            System.setOut(before);
        }
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void showsATopologyWithoutRunningIt() {
        assertThat(printed("regions", "us-eu-ap")).containsPattern("us-east-1 +1 voter, 1 client +0.807 +69.7");
        assertThat(printed("regions", "--sites", SITES)).containsPattern(ROW).contains("November 2022");
        assertThat(BadUsageTest.errors("regions", "us-eu-pa").get(0)).contains("did you mean 'us-eu-ap'?");
    }

    @Test
    void listsTheSitesByCloud() {
        assertThat(printed("regions", "--sites").lines()).contains("gcp (21 regions)")
                .allMatch(line -> line.length() <= 120);
    }

    @Test
    void aRunStartsWithTheRttsAndKeepsSiteNamesOutOfFileNames(@TempDir Path runs) throws IOException {
        String out = printed("run", "--sites", SITES, "--cluster=simulated", "--timeouts=150-300", "--trials=1",
                "--faults=kill", "--suites=TimeToLeader", "--seed=1", "--runs=" + runs);

        assertThat(out).startsWith("Topology sites-").containsPattern(ROW);
        try (Stream<Path> files = Files.walk(runs)) {
            assertThat(files).noneMatch(file -> runs.relativize(file).toString().contains(":"));
        }
    }
}
