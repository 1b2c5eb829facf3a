package dev.longhaul.results.record.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.SweepHeader;
import dev.longhaul.results.record.SweepRecord;
import dev.longhaul.results.record.TrialKind;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SweepDirectoryTest {
    @Test
    void aSweepOfFormat2OpensWholeWithoutLostRegions() throws IOException, URISyntaxException {
        SweepRecord sweep = SweepDirectory.read(kept());
        assertEquals(2, sweep.header().format());
        assertEquals(2, sweep.cells().size());
        SimulatedCell quick = sweep.cells().get(0);
        assertEquals(quick, SweepDirectory.cell(SweepDirectory.line(quick)), "as other machines send it");
        assertEquals(List.of(), quick.lostRegions());
        assertEquals(12, quick.kinds().stream().filter(kind -> kind.kind() == TrialKind.KILL).findFirst().orElseThrow()
                .timeToLeader().observed().size());
    }

    @Test
    void aSweepOfFormat2GoesOnInTheNewFormat(@TempDir Path base) throws IOException, URISyntaxException {
        for (String file : List.of("sweep.json", "cells.ndjson")) {
            Files.copy(kept().resolve(file), base.resolve(file));
        }
        SweepRecord before = SweepDirectory.read(base);
        SweepHeader h = before.header();
        SweepHeader now = new SweepHeader(SweepHeader.FORMAT, h.title(), h.file(), h.digest(), h.version(), h.seed(),
                h.command(), h.settings(), h.worlds(), h.cells());
        try (SweepDirectory open = SweepDirectory.open(base, now)) {
            assertEquals(before.cells(), open.finished());
        }
        assertEquals(before.cells(), SweepDirectory.read(base).cells());
    }

    private static Path kept() throws URISyntaxException {
        return Path.of(SweepDirectoryTest.class.getResource("/golden-sweep").toURI());
    }
}
