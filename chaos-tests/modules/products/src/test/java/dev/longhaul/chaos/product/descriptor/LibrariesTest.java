package dev.longhaul.chaos.product.descriptor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibrariesTest {
    /** The build has fetched it, for this project is checked by it. */
    private static final String FETCHED = "org.postgresql:postgresql:";

    @TempDir
    private Path folder;

    private Libraries named(String... names) {
        return new Libraries(List.of(names), Optional.of(folder), "my.yaml:9:3: clients.libraries");
    }

    @Test
    void aPathIsThatOfTheDescriptorsFolder() throws IOException {
        Path driver = Files.createFile(folder.resolve("driver.jar"));

        assertEquals(Optional.empty(), named("driver.jar").missing());
        assertEquals(driver + File.pathSeparator + driver, named("driver.jar", driver.toString()).classPath());
    }

    @Test
    void coordinatesAreOfAJarThatMavenHasFetched() {
        String version = org.postgresql.util.DriverInfo.DRIVER_VERSION;
        Libraries fetched = named(FETCHED + version);
        LibraryCache withoutMaven = new LibraryCache(folder, Optional.empty(), line -> {});

        assertEquals(Optional.empty(), fetched.missing(withoutMaven));
        assertEquals(Optional.empty(), fetched.fetch(withoutMaven));
        assertTrue(Files.isRegularFile(Path.of(fetched.classPath("", withoutMaven))));
    }

    @Test
    void whatIsNotThereIsToldWithPlaceAndCure() {
        String snapshot = named("org.example:driver:1.0-SNAPSHOT").missing().orElseThrow();
        assertTrue(snapshot.contains("my.yaml:9:3") && snapshot.contains("mvn install"), snapshot);
        String missing = named("drvier.jar").missing().orElseThrow();
        assertTrue(missing.contains("my.yaml:9:3") && missing.contains("drvier.jar")
                && missing.contains("Specify the path of a jar"), missing);
    }
}
