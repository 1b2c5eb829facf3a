package dev.longhaul.chaos.cluster.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeptArchiveTest {
    @TempDir
    private Path folder;
    private Path jar;
    private Path made;
    private Path copy;

    @BeforeEach
    void jars() throws IOException {
        jar = Files.writeString(folder.resolve("node.jar"), "node");
        Files.writeString(folder.resolve("netty.jar"), "netty");
        made = Files.writeString(folder.resolve("made"), "archive");
        copy = folder.resolve("copy");
    }

    private KeptArchive archive() throws IOException {
        return KeptArchive.of(new NodeClasses(jar + File.pathSeparator + folder.resolve("netty.jar"), true), folder);
    }

    private List<Path> kept() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().startsWith("node-classes-")).toList();
        }
    }

    @Test
    void aLaterRunGetsWhatAnEarlierOneMade() throws IOException {
        assertFalse(archive().copyTo(copy));
        archive().keep(made);
        assertTrue(archive().copyTo(copy));
        assertEquals("archive", Files.readString(copy));
    }

    @Test
    void aJarThatWasBuiltAnewEndsIt() throws IOException {
        archive().keep(made);
        Path old = kept().get(0);
        Files.setLastModifiedTime(jar, FileTime.fromMillis(1_000_000));
        assertFalse(archive().copyTo(copy));
        archive().keep(made);
        assertEquals(1, kept().size());
        assertFalse(kept().contains(old));
    }

    @Test
    void whatCannotBeKeptLeavesNothing() throws IOException {
        assertThrows(IOException.class, () -> archive().keep(folder.resolve("nowhere")));
        assertEquals(List.of(), kept());
    }
}
