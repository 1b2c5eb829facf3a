package dev.longhaul.results.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.record.RunReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The published study cut only the leader's links, and in those cuts only its probes allowed forwarding. */
class StoredLinkCutsTest {
    @Test
    @Tag("long")
    void theRunKeepsItsVerdictAndSaysWhatItLacks(@TempDir Path run) throws IOException, InterruptedException {
        Process tar = new ProcessBuilder("tar", "-xf", "example/secrets-managers/run.tar.xz", "--strip-components=1",
                "-C", run.toString()).start();
        assertThat(tar.waitFor()).isZero();

        Map<String, String> files = Report.files(Analysis.of(RunReader.read(run)));

        String page = files.get(PageFiles.DECISION).replaceAll("<[^>]*>", " ").replaceAll("[\\s\\u00a0]+", " ");
        assertThat(page).contains("Run OpenBao on Raft at three sites", "Link ap-northeast-1 to eu-west-1 Not tested",
                "3.64 s clients in eu-west-1; probes only, via ap-northeast-1", "slowest measured pair",
                "161 ms not tested with the leader in eu-west-1")
                .containsIgnoringCase("a cut of the link eu-west-1–ap-northeast-1");
        assertThat(page).as("the candidate with manual failover has that link, and Barbican a standby")
                .containsPattern("Link eu-west-1 to us-east-1 [^–]* Not tested Link")
                .containsPattern("Follower [^–]* Server");
        assertThat(files.get(PageFiles.REPORT)).contains("older than the rule that requires it, and keeps its verdict");
    }
}
