package dev.longhaul.chaos.product.descriptor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A script stands in for Maven; VendorClientIT uses the real one. */
class LibraryCacheTest {
    private static final String DRIVER = "org.example:driver:1.0";
    private static final String SUCCEEDS = """
            grep -q '<groupId>org.example</groupId><artifactId>driver</artifactId><version>1.0<' pom.xml || exit 1
            touch driver-1.0.jar dependency-2.0.jar
            """;
    private static final String FAILS = """
            touch half-1.0.jar
            echo '[INFO] BUILD FAILURE'
            echo '[ERROR] Could not transfer from https://me:hunter2@mirror.example -> [Help 1]'
            exit 1
            """;

    @TempDir
    private Path folder;
    private final List<String> console = new ArrayList<>();

    private Libraries driver() {
        return new Libraries(List.of(DRIVER), Optional.of(folder), "my.yaml:9:3", Optional.of("lib"));
    }

    private LibraryCache cache(String script) throws IOException {
        Path maven = Files.writeString(folder.resolve("mvn"), "#!/bin/sh\necho >>\"$0.calls\"\n" + script);
        assertTrue(maven.toFile().setExecutable(true));
        return new LibraryCache(folder.resolve("a cache"), Optional.of(maven), console::add);
    }

    private LibraryCache withoutMaven() {
        return new LibraryCache(folder.resolve("a cache"), Optional.empty(), console::add);
    }

    private List<String> jars(String further, LibraryCache cache) {
        return Stream.of(driver().classPath(further, cache).split(File.pathSeparator))
                .map(file -> Path.of(file).getFileName().toString()).toList();
    }

    @Test
    void aLibraryIsFetchedWithItsDependenciesAndThenWorksWithoutMaven() throws IOException {
        LibraryCache cache = cache(SUCCEEDS);
        assertEquals(Optional.empty(), driver().missing(cache));
        assertFalse(Files.exists(folder.resolve("a cache")), "a check fetches nothing");

        assertEquals(Optional.empty(), driver().fetch(cache));

        assertEquals(Optional.empty(), driver().fetch(withoutMaven()));
        assertEquals(List.of("mine.jar", "dependency-2.0.jar", "driver-1.0.jar"), jars("mine.jar", withoutMaven()));
        assertEquals(List.of("Fetching " + DRIVER + " with Maven into " + cache.folder(List.of(DRIVER))), console);
    }

    @Test
    void aFailedDownloadIsReportedOnceAndLeavesNothingThatALaterRunWouldUse() throws IOException {
        LibraryCache failing = cache(FAILS);

        String message = driver().fetch(failing).orElseThrow();

        assertTrue(message.contains("my.yaml:9:3: Maven could not fetch " + DRIVER
                + ": Could not transfer from https://mirror.example. Check"), message);
        assertTrue(Files.readString(Path.of(message.replaceFirst(".* is in ", ""))).contains("BUILD FAILURE"));
        assertEquals(Optional.of(message), driver().fetch(failing));
        assertEquals(1, Files.readAllLines(folder.resolve("mvn.calls")).size());

        LibraryCache later = cache(SUCCEEDS);
        assertEquals(Optional.empty(), driver().fetch(later));
        assertEquals(List.of("dependency-2.0.jar", "driver-1.0.jar"), jars("", later));
    }

    @Test
    void withoutMavenTheErrorNamesBothFixes() {
        String message = driver().missing(withoutMaven()).orElseThrow();

        assertTrue(message.contains("Install Maven")
                && message.endsWith(withoutMaven().folder(List.of(DRIVER)).toString()), message);
    }

    @Test
    void anUnwritableCacheIsReportedWithTheVariableThatMovesIt() throws IOException {
        Files.createFile(folder.resolve("a cache"));

        assertTrue(driver().fetch(cache(SUCCEEDS)).orElseThrow().endsWith("Set XDG_CACHE_HOME to a writable folder"));
    }

    @Test
    void aVendoredFolderReplacesTheDownloadOnlyIfItHasTheLibrary() throws IOException {
        Path lib = Files.createDirectory(folder.resolve("lib"));
        Files.createFile(lib.resolve("other-3.jar"));
        assertTrue(driver().missing(withoutMaven()).isPresent());

        Files.createFile(lib.resolve("driver-0.9.jar"));

        assertEquals(Optional.empty(), driver().fetch(withoutMaven()));
        assertEquals(List.of("driver-0.9.jar", "other-3.jar"), jars("", withoutMaven()));
    }
}
