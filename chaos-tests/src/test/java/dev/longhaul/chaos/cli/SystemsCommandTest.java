package dev.longhaul.chaos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.product.descriptor.SystemFiles;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class SystemsCommandTest {
    @Test
    void eachSystemIsListedWithWhatItIsAndWhetherItCanRunHere() {
        ByteArrayOutputStream told = new ByteArrayOutputStream();
        PrintStream out = System.out;
        System.setOut(new PrintStream(told, true, StandardCharsets.UTF_8));
        try {
            assertEquals(0, Main.execute("systems"));
        } finally {
            System.setOut(out);
        }
        String text = told.toString(StandardCharsets.UTF_8);
        for (String name : SystemFiles.names()) {
            assertTrue(text.contains(name + ": "), text);
        }
        assertTrue(text.contains("etcd: etcd, a key-value store on Raft, version 3.6.17, Apache-2.0"), text);
        assertTrue(
                text.contains(
                        "default election timeout 5000-10000/500 ms; tested with"
                                + " Longhaul; followers wait 5 to 15 s before"
                                + " starting an election"),
                text);
        assertEquals(!SystemFiles.load("galera").toFetch().isEmpty(),
                text.contains("needs libraries: a run fetches org.mariadb.jdbc"), text);
        assertEquals(1 + SystemFiles.names().size(), text.lines().filter(line -> !line.startsWith(" ")).count(), text);
    }
}
