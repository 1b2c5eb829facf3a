package dev.longhaul.chaos.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.NeedsLinux;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A product that prints its error and then a long shutdown. */
@Timeout(120)
@NeedsLinux
class FailedStartIT {
    private static final String STORE = """
            title: Store
            version: 1
            licence: none
            processes:
              store:
                images: [none]
                ports: {api: clients}
                command: [/bin/sh, -c, 'echo "ERROR: no data for $KEY"; seq -f "stopping part %g" 30; exit 100']
                environment: {KEY: "${secret.key}"}
            secrets: {key: 16}
            timeouts: {usual: 1 s}
            ready: {ask: GET /health}
            roles: {polls: [{ask: GET /leader, every: 50 ms, leader: /leader}]}
            clients:
              operations:
                status: {ask: GET /leader, answers: [{is: done}]}
                put: {ask: PUT /key, answers: [{is: done}]}
                get: {ask: GET /key, answers: [{is: done}]}
            """;

    @Test
    void theErrorComesFirstAndTheMessageNamesTheWholeLog(@TempDir Path folder) throws IOException {
        Path descriptor = Files.writeString(folder.resolve("store.yaml"), STORE);
        // Without an image, the nodes are local processes.
        DescribedSystem store = new DescribedSystem(SystemFiles.load(descriptor.toString()), List.of(""));

        List<String> message = assertThrows(ClusterFailure.class,
                () -> SharedBackend.ofProcesses().cluster(World.load("single-zone"), store,
                        new NodeOptions(store.usual().orElseThrow(), "all"), new Streams(1), line -> {}))
                .getMessage().lines().map(String::strip).toList();

        assertTrue(message.get(0).endsWith("exited unexpectedly with status 100"), message::toString);
        assertEquals(List.of("Error lines:", "ERROR: no data for (secret)"), message.subList(1, 3));
        Path log = Path.of(message.get(message.size() - 1).replace("Full log: ", ""));
        List<String> lines = Files.readAllLines(log);
        assertEquals(List.of("ERROR: no data for (secret)", "stopping part 30"), List.of(lines.get(1), lines.get(31)));
        // Moving the temporary folder lets JUnit delete it.
        Files.move(log.getParent(), folder.resolve("logs"));
    }
}
