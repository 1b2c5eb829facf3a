package dev.longhaul.chaos.input;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Keeps the property tables in the reference equal to {@link Settings}. {@code -Dgolden=write} rewrites them. */
class PropertyReferenceTest {
    private static final Path PAGE = Path.of("../docs/reference/cli.md");
    private static final String BEGIN = "<!-- PropertyReferenceTest generates these tables from Settings.java. -->\n";
    private static final String END = "\n<!-- End of the generated tables. -->";

    @Test
    void theReferenceIsCurrent() throws IOException {
        String page = Files.readString(PAGE);
        assertThat(page).containsSubsequence(BEGIN, END);
        String current = page.substring(0, page.indexOf(BEGIN)) + BEGIN + tables() + page.substring(page.indexOf(END));
        if ("write".equals(System.getProperty("golden"))) {
            Files.writeString(PAGE, current);
        }

        assertThat(Files.readString(PAGE)).as("Run this test with -Dgolden=write to update " + PAGE).isEqualTo(current);
    }

    private static String tables() {
        StringBuilder text = new StringBuilder();
        String group = "";
        for (Setting<?> setting : Settings.all()) {
            if (!setting.group().equals(group)) {
                group = setting.group();
                text.append("\n### " + group + "\n\n| Property | Default | Meaning |\n| --- | --- | --- |\n");
            }
            String shown = setting.shownDefault();
            text.append(setting.spellings().stream().collect(Collectors.joining("`, `-D", "| `-D", "` | "))
                    + (List.of("none", "random", "automatic").contains(shown) ? shown : "`" + shown + "`") + " | "
                    + setting.markdown() + " |\n");
        }
        return text + pooling();
    }

    private static String pooling() {
        return Settings.all().stream().filter(setting -> Settings.pooling(setting) == Pooling.SEPARATE)
                .map(setting -> "`-D" + setting.spellings().get(0) + "`").collect(Collectors.joining(", ",
                        "\n### Pooling\n\n`-Dadd` reports trials separately if they differ in any of ", ".\n"));
    }
}
