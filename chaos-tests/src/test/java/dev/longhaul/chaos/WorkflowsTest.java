package dev.longhaul.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The GitHub workflows cannot run in a build, so their lists are checked against their sources. */
class WorkflowsTest {
    private static List<String> find(String pattern, String file) throws IOException {
        return Pattern.compile(pattern, Pattern.MULTILINE).matcher(Files.readString(Path.of("..", file))).results()
                .flatMap(match -> Stream.of(match.group(1).split(",? +"))).toList();
    }

    @Test
    void theWeeklyWorkflowRunsOrExplainsEveryPart() throws IOException {
        assertThat(find("^ +(?:-|#   [^:\\n]+:) ([a-z0-9, ]+)$", ".github/workflows/scheduled.yml"))
                .containsExactlyInAnyOrderElementsOf(find("^part_(\\w+)\\(", ".ci/full")).contains("kubernetes");
    }

    @Test
    void theWorkflowPullsTheVersionsThatTheTestsUse() throws IOException {
        assertThat(find("docker pull --quiet (.+)$", ".github/workflows/verify.yml"))
                .contains(ImageNames.TOXIPROXY, SystemFiles.load("valkey").processes().get(0).images().get(0))
                .isSubsetOf(find("^  \\S+ +longhaul/\\S+ +(.+)$", "chaos-tests/images/build"));
    }

    /** The script takes the members of its groups from that comment. */
    @Test
    void theUsageCommentListsEveryPartOnce() throws IOException {
        assertThat(find("^#   (\\w+) ", ".ci/full"))
                .containsExactlyInAnyOrderElementsOf(find("^part_(\\w+)\\(", ".ci/full"));
    }
}
