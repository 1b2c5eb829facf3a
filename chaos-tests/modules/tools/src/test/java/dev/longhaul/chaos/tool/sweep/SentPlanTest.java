package dev.longhaul.chaos.tool.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.runner.simulation.Twin;
import dev.longhaul.results.record.Cell;
import dev.longhaul.text.yaml.ProfileException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SentPlanTest {
    private static final String SWEEP = """
            title: Sent
            worlds: [cities.yaml, {nodes: 3, roundTrip: 30 ms, like: us-eu-ap}]
            timeouts: [150-300, 400-600]
            failovers: {most: 5}
            """;
    private static final String WORLD = """
            title: Two cities
            nodes: [rome, oslo, oslo]
            source: assumed
            roundTrips:
              rome: {oslo: 40}
            local: {roundTrip: 0.5, source: assumed}
            """;

    @TempDir
    Path folder;
    private Path sweep;
    private Path world;

    @BeforeEach
    void write() throws IOException {
        sweep = Files.writeString(folder.resolve("sent.yaml"), SWEEP);
        world = Files.writeString(folder.resolve("cities.yaml"), WORLD);
    }

    private static SentPlan arrived(SentPlan sent) throws IOException, ClassNotFoundException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(sent);
        }
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            return (SentPlan) in.readObject();
        }
    }

    @Test
    void itsCellsAreMeasuredWhereItsFilesAreNot() throws Exception {
        SweepPlan plan = SweepPlan.read(sweep);
        SentPlan sent = SentPlan.of(plan);
        Files.delete(sweep);
        Files.delete(world);
        SentPlan there = arrived(sent);
        assertEquals(4, plan.cells().size());
        for (int i = 0; i < plan.cells().size(); i++) {
            Cell cell = plan.cells().get(i);
            assertEquals(Twin.measure(plan.world(cell), cell, plan.extent(), plan.seed()),
                    there.measure(i, SentPlan.ALL).orElseThrow());
        }
    }

    @Test
    void aFileThatChangedSinceItWasReadIsNotSent() throws IOException {
        SweepPlan plan = SweepPlan.read(sweep);
        Files.writeString(sweep, SWEEP.replace("most: 5", "most: 6"));
        String message = assertThrows(ProfileException.class, () -> SentPlan.of(plan)).getMessage();
        assertTrue(message.contains("changed while the sweep was starting"), message);
    }
}
