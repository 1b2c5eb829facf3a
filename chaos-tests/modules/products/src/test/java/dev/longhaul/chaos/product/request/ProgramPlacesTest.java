package dev.longhaul.chaos.product.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.client.Wires;
import dev.longhaul.chaos.cluster.RunNotes;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemReader;
import dev.longhaul.text.yaml.Yaml;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Where the programs of a cluster stand: one for the run, and one for the clients of each region, behind their own links. */
@Timeout(60)
class ProgramPlacesTest {
    private static final long SECOND = 1_000_000_000L;
    private static final String SYSTEM = """
            title: Made up
            version: 1
            licence: none
            processes:
              node:
                images: [none]
                ports: {own: clients}
                command: [/node]
            ready: {ask: PROGRAM status}
            setup: [{ask: PROGRAM log_in, keep: {token: /value}}]
            roles: {polls: [{ask: PROGRAM status, every: 25 ms, leader: /leader}]}
            clients:
              program: {command: [sh, client.sh], environment: {TOKEN: "${secret.token}"}}
              operations:
                status: {ask: PROGRAM status}
                put: {ask: PROGRAM put}
                get: {ask: PROGRAM get}
            """;
    /** Finds under each key what it was told at its start, and its token. */
    private static final String CLIENT = """
            n=0
            while read -r line; do
              n=$((n+1))
              [ $n -gt 1 ] || told=$(echo "$line" | tr -d '"' | sed 's/.*region/region/')
              case "$line" in
                *silent*) echo "{\\"id\\":$n,\\"is\\":\\"unknown\\"}";;
                *) echo "{\\"id\\":$n,\\"is\\":\\"done\\",\\"value\\":\\"$told $TOKEN\\"}";;
              esac
            done
            """;

    @TempDir
    private Path folder;
    private final EventLoop loop = new DefaultEventLoop();
    private final Map<String, String> secrets = new ConcurrentHashMap<>();
    private final RunNotes notes = new RunNotes();
    private SystemDescriptor system;
    private Connectors connectors;

    private static InetSocketAddress at(int port) {
        return InetSocketAddress.createUnresolved("127.0.0.1", port);
    }

    @BeforeEach
    void begin() throws IOException {
        Files.writeString(folder.resolve("client.sh"), CLIENT);
        system = SystemReader.read("made-up.yaml", "made-up", Yaml.parse("made-up.yaml", SYSTEM)).in(folder);
        connectors = new Connectors(new Contact(system, List.of(at(1), at(2)), () -> secrets, Optional.empty()));
        connectors.begin(notes);
    }

    @AfterEach
    void end() {
        connectors.close();
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    private String asked() throws IOException, InterruptedException {
        return connectors.ask(at(2), new HttpAsked("PROGRAM", "get", Map.of(), "{}"), Duration.ofSeconds(20)).json()
                .at("/value").asText();
    }

    @Test
    void theRunsOwnIsStartedAgainWhenTheSetUpHasToldASecret() throws Exception {
        assertEquals("region:,nodes:[127.0.0.1:1,127.0.0.1:2]} ", asked());

        secrets.put("secret.token", "t1");

        assertEquals("region:,nodes:[127.0.0.1:1,127.0.0.1:2]} t1", asked());
    }

    @Test
    void eachRegionHasOneBehindItsOwnLinks() throws Exception {
        secrets.put("secret.token", "t1");
        Transport.Maker made = connectors.clients(
                new Wires(loop, System::nanoTime, List.of(List.of(at(11), at(12)), List.of(at(21), at(22))),
                        List.of("Dublin", "Paris")),
                new Dialect(system.operations(), Map.of(), ClusterNames::nodeIn));

        assertEquals("DONE region:Dublin,nodes:[127.0.0.1:11,127.0.0.1:12]} t1", ask(made.of(0, node -> {}), "k"));
        assertEquals("DONE region:Paris,nodes:[127.0.0.1:21,127.0.0.1:22]} t1", ask(made.of(1, node -> {}), "k"));
        assertEquals("perhaps", ask(made.of(1, node -> {}), "silent"));
        String added = notes.facts().get("added_by_client_programs");
        assertTrue(added.matches("made-up in Dublin: [0-9.]+ ms .*; made-up in Paris: [0-9.]+ ms .*"), added);
    }

    private String ask(Transport transport, String key) throws InterruptedException {
        BlockingQueue<String> told = new LinkedBlockingQueue<>();
        loop.execute(() -> transport.send(1, new Call.Get(key, false, SECOND), 20 * SECOND, new Transport.Exchange() {
            @Override
            public void answered(Answer answer) {
                told.add(answer.kind() + " " + answer.body());
            }

            @Override
            public void failed(boolean sent) {
                told.add(sent ? "perhaps" : "never sent");
            }
        }));
        return told.take();
    }
}
