package dev.longhaul.regions;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.text.Doubts;
import dev.longhaul.text.yaml.ProfileException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Loads topologies from files of measurements in a folder. */
record Measurements(Path folder) {
    static String resource(String name) {
        try (InputStream in = Measurements.class.getResourceAsStream("measurements/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Measurements with(String name, CharSequence text) {
        try {
            Files.writeString(folder.resolve(name), text);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param matrix the value of the matrix key, and any further lines */
    World load(String nodes, String matrix) {
        with("t.yaml", "title: t\nnodes: [" + nodes + "]\nclients: []\nsource: assumed\nmatrix: " + matrix + "\n");
        return World.load(folder.resolve("t.yaml").toString());
    }

    String refused(String nodes, String matrix) {
        return assertThrows(ProfileException.class, () -> load(nodes, matrix)).getMessage();
    }

    /** The doubt that stops a command. It must not keep {@code topologies} from showing the reading. */
    String doubt(String nodes, String matrix) {
        String message = refused(nodes, matrix);
        assertHas(shown(nodes, matrix).sources().get(World.WARNINGS), message);
        return message;
    }

    /** The topology as it is read in spite of doubts. */
    World shown(String nodes, String matrix) {
        return Doubts.tolerating(doubt -> {}, () -> load(nodes, matrix));
    }

    static double rtt(World world, int a, int b) {
        return world.roundTrip(LinkId.nodes(a, b)) / 1e6;
    }

    /** The share of the pings that the topology would lose. */
    static double pingLoss(World world, int a, int b) {
        return 1 - (1 - world.loss(LinkId.nodes(a, b))) * (1 - world.loss(LinkId.nodes(b, a)));
    }

    static void assertHas(String text, String... parts) {
        for (String part : parts) {
            assertTrue(text.contains(part), "expected '" + part + "' in: " + text);
        }
    }
}
