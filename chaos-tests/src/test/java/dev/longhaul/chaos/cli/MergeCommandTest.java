package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MergeCommandTest {
    private static final String RUN = "../results/src/test/resources/golden-run";

    @TempDir
    private Path folder;

    private static String errors(String... words) {
        StringWriter errors = new StringWriter();
        Main.line().setErr(new PrintWriter(errors)).execute(words);
        return errors.toString();
    }

    @Test
    void theOutputReplacesNothing() {
        assertThat(errors("merge", RUN, "--out", folder.toString())).isEmpty();
        assertThat(folder.resolve("report.html")).isNotEmptyFile();
        assertThat(errors("merge", RUN, "--out", folder.toString())).contains("not empty");
        assertThat(errors("merge", folder.toString(), "--out", folder + "/inner")).contains("inside the input");
    }

    @Test
    void theNumberOfShardsNeedsSpark() {
        assertThat(errors("run", "--cluster", "simulated", "--shards", "2")).contains("needs spark-submit");
    }
}
