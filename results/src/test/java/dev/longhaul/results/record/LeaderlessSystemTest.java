package dev.longhaul.results.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.record.store.RunWriter;
import dev.longhaul.results.testdata.ComposeRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeaderlessSystemTest {
    private static final RunHeader HEADER = new Drill().system("raft", "With leaders").trial(TrialKind.KILL)
            .system("paxos", "Without")
            .leaderless().run().header();

    private static List<Boolean> read(Path directory) throws IOException {
        RunHeader header = RunReader.header(directory);
        return header.cells().stream().map(planned -> header.leaderless(planned.cell())).toList();
    }

    @Test
    void aRunWithoutLeaderEventsIsNotTruncated() {
        Run run = new ComposeRun().everyTarget().run();
        List<RunEvent> restarts = run.trials().stream()
                .<RunEvent>map(one -> new RunEvent.Up(one.phases().healed(), one.cluster(), one.trial(), 0)).toList();
        assertEquals(Optional.empty(), new TrialTraces(run.withEvents(restarts)).missing());
    }

    @Test
    void whetherNobodyLeadsStandsInTheDirectoryAndIsFalseInThoseThatDoNotSayIt(@TempDir Path base)
            throws IOException {
        Path directory = base.resolve("run");
        new RunWriter(directory, HEADER).close();
        assertEquals(HEADER.systems(), RunReader.header(directory).systems());
        assertEquals(List.of(false, true), read(directory));
        Path file = directory.resolve("run.json");
        String now = Files.readString(file);
        String older = now.replaceAll("\"leaderless\"\\s*:\\s*(true|false)\\s*,?", "").replaceAll(",(\\s*})", "$1");
        assertTrue(now.matches("(?s).*\"leaderless\"\\s*:\\s*true.*") && !older.contains("leaderless"), now);
        Files.writeString(file, older);
        assertEquals(List.of(false, false), read(directory));
    }
}
