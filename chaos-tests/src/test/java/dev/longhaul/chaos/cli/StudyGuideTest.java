package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.PlanText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The studies in the study guide are short, and plan what the guide says. */
class StudyGuideTest {
    private static final Pattern EXAMPLE = Pattern.compile("(?s)```yaml\n(.*?)```");

    @TempDir
    private Path folder;

    private static List<String> studies() throws IOException {
        return EXAMPLE.matcher(Files.readString(Path.of("../docs/guides/study.md"))).results()
                .map(block -> block.group(1)).filter(text -> text.contains("topology:")).toList();
    }

    private Path file(String study) throws IOException {
        return Files.writeString(folder.resolve("study.yaml"), study);
    }

    private String planOf(String marker) throws IOException {
        String study = studies().stream().filter(text -> text.contains(marker)).findFirst().orElseThrow();
        return new PlanText(RunProperties.ofCommandLine(Map.of()).scenario(file(study), 1)).whole();
    }

    @Test
    void everyStudyHasUnderTwentyLinesAndAPlan() throws IOException {
        assertThat(studies()).hasSizeGreaterThanOrEqualTo(4);
        for (String study : studies()) {
            assertThat(study.lines()).hasSizeLessThan(20);
            assertThat(Main.line().execute("run", file(study).toString(), "--plan")).as(study).isZero();
        }
    }

    @Test
    void patroniHasDatabasesTwoAndOneAndAMemberInEachSite() throws IOException {
        assertThat(planOf("system: patroni")).containsSubsequence("in dc1: 2 nodes, etcd", "in dc2: 1 node, etcd",
                "in site3: etcd", "keeps a quorum after the loss of any one site");
    }

    @Test
    void twoVersionsRunWithLoginsAsAThirdOfTheLoad() throws IOException {
        assertThat(planOf("version: 2.6.2")).containsSubsequence("(openbao 2.6.2)", "(openbao 2.7.2)", "load 30");
        assertThat(studies()).anyMatch(study -> study.contains("version:") && study.contains("logins: 10/s"));
    }

    @Test
    void twoCandidatesDifferInOneSetting() throws IOException {
        assertThat(planOf("wal_sender_timeout")).containsSubsequence("wal_sender_timeout", "5s", "wal_sender_timeout",
                "60s");
    }
}
