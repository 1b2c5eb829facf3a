package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Runs a scenario of leader partitions, and finds out which of them made the leader step down. */
final class LeaderPartitions {
    /** A step-down counts for a partition until this long after the partition has healed, ns. */
    private static final long AFTERMATH = 500_000_000;

    private LeaderPartitions() {
    }

    static Run run(Path folder, String scenario, Map<String, String> properties) throws IOException {
        Path file = Files.writeString(Files.createTempFile(folder, "partitions", ".yaml"), scenario);
        return RunReader.read(new Experiment(new RunProperties(properties).scenario(file, 1),
                new PrintStream(OutputStream.nullOutputStream())).run(Files.createTempDirectory(folder, "runs"))
                .directory());
    }

    /** Returns for each partition the time until the leader stepped down, ns; empty if it kept its role. */
    static List<OptionalLong> stepDowns(Run run) {
        return run.faults().stream().map(partition -> stepDown(run, partition)).toList();
    }

    private static OptionalLong stepDown(Run run, FaultRecord partition) {
        return run.events().stream()
                .filter(event -> event instanceof RunEvent.RoleChanged change && change.role() == Role.Follower
                        && partition.nodes().contains(change.node()))
                .mapToLong(RunEvent::t).filter(t -> t >= partition.inEffect() && t <= partition.healed() + AFTERMATH)
                .map(t -> t - partition.inEffect()).min();
    }
}
