package dev.longhaul.chaos.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.runner.Experiment;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.SystemRecord;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows a system's category from its descriptor to run.json. */
class CategoryTest {
    @TempDir
    private Path folder;

    @Test
    void everyShippedSystemHasOne() {
        assertThat(SystemFiles.names()).allSatisfy(name -> assertThat(SystemFiles.load(name).category()).isNotEmpty());
    }

    @ParameterizedTest
    @CsvSource({"'', key-value store", "'category: lock service', lock service"})
    void likeInheritsOrReplacesIt(String line, String category) throws IOException {
        Path file = Files.writeString(folder.resolve("mine.yaml"), "like: etcd\ntitle: Mine\n" + line);
        assertThat(SystemFiles.load(file.toString()).category()).isEqualTo(category);
    }

    @Test
    void deploymentsAndTheirVariantsKeepIt() {
        RunConfig run = new RunProperties(Map.of("options", "stretched", "sysctls", "tcp_retries2=5", "fill", "1MB"))
                .decision(1);
        assertThat(run.others()).extracting(system -> system.descriptor().category()).containsOnly("secrets manager");
    }

    @Test
    void theBuiltInNodesRecordTheSameOne() throws IOException {
        RunConfig config = new RunProperties(Map.of("cluster", "simulated", "systems", "longhaul,longhaul-paxos",
                "regions", "single-zone", "suites", "TimeToLeader", "faults", "kill", "trials", "1")).run(1);
        Path run = new Experiment(config, new PrintStream(OutputStream.nullOutputStream())).run(folder).directory();
        assertThat(RunReader.header(run).systems()).extracting(SystemRecord::category)
                .containsExactly("key-value store", "key-value store");
    }

    @ParameterizedTest
    @CsvSource({"patroni, SQL database", "witness, secrets manager", "etcd+tcp_retries2=5+fill=1MB, key-value store",
            "openbao-haproxy, secrets manager", "mine, ''"})
    void anOlderRunGetsThatOfTheShippedSystem(String name, String category) throws IOException {
        String header = Files.readString(Path.of("../results/src/test/resources/stored-runs/lost-writes/run.json"));
        Files.writeString(folder.resolve("run.json"), header.replace("\"patroni\"", '"' + name + '"'));
        assertThat(RunReader.header(folder).systems()).extracting(SystemRecord::category).containsExactly(category);
    }
}
