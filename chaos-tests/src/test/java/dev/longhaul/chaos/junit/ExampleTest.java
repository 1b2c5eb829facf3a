package dev.longhaul.chaos.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples in the JUnit guide match their sources, and the first one passes. */
class ExampleTest {
    static final String EXAMPLE = "dev.longhaul.chaos.example.LeaderLossTest";
    private static final Path PAGE = Path.of("../docs/guides/junit.md");
    private static final Path SOURCES = Path.of("src/test/java/dev/longhaul/chaos/example");

    @TempDir
    private Path runs;

    private static void shows(String type) throws IOException {
        String source = Files.readString(SOURCES.resolve(type + ".java"));
        String shown = "```java\n" + source.substring(source.indexOf("import ")) + "```\n";
        assertTrue(Files.readString(PAGE).contains(shown), () -> PAGE + " has to show\n" + shown);
    }

    @Test
    void thePagesShowTheSources() throws IOException {
        shows("LeaderLossTest");
        shows("StoreTest");
        shows("StoreInJvmTest");
    }

    @Test
    void thePageNamesTheVersionThatThisIs() throws IOException {
        Matcher version = Pattern.compile("<artifactId>longhaul</artifactId>\\s*<version>([^<]+)</version>")
                .matcher(Files.readString(Path.of("../pom.xml")));
        assertTrue(version.find());
        Matcher shown = Pattern.compile("<groupId>dev.longhaul</groupId>\\s*<artifactId>chaos-tests</artifactId>"
                + "\\s*<version>([^<]+)</version>\\s*<scope>test</scope>")
                .matcher(Files.readString(PAGE));
        assertTrue(shown.find());
        assertEquals(version.group(1), shown.group(1));
    }

    @Test
    void itHoldsInVirtualTime() throws ClassNotFoundException {
        assertEquals(Optional.empty(),
                new Kit(Class.forName(EXAMPLE), runs).with("longhaul.cluster", "simulated").failure());
    }
}
