package dev.longhaul.chaos.product.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.client.EventLoopTransport;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.client.Wires;
import dev.longhaul.chaos.product.descriptor.MockedProject;
import dev.longhaul.chaos.product.descriptor.Protocol;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemReader;
import dev.longhaul.text.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A descriptor's list of requests in two protocols, on a clock that the test moves. */
class StepTransportTest {
    private final SystemDescriptor system = SystemReader.read("f", "f", Yaml.parse("f", """
            title: Safe
            version: 1
            licence: none
            processes: {node: {images: [none], ports: {api: clients}, command: [/node]}}
            ready: {ask: GET /}
            roles: none
            clients:
              stay: 1 s
              connect: jdbc:postgresql://${address}/
              answers: [{status: 403, is: refused}]
              operations:
                status: {ask: GET /, answers: [{is: done}]}
                put: [{ask: "POST /${key}", keep: {id: body}}, {ask: "SQL set ${id} ${value}"}]
                get: [{ask: GET /sync}, {ask: "GET /${key}", reads: local, answers: [{is: done, value: body}]}]
            """));
    private final Dialect dialect = new Dialect(system.operations(), Map.of(), ClusterNames::nodeIn);
    private final List<String> sent = new ArrayList<>();
    private final CompletableFuture<String> outcome = new CompletableFuture<>();
    private long clock;
    private final Wires wires = new Wires(null, () -> clock, List.of());
    private Call pending;
    private Transport.Exchange waiting;

    private Transport carrier(Protocol protocol) {
        return new EventLoopTransport(wires) {
            @Override
            public boolean full(int node) {
                return false;
            }

            @Override
            public Transport.Handle send(int node, Transport.Call call, long patience, Transport.Exchange exchange) {
                sent.add(protocol.name() + ": " + dialect.request(call).path() + " within " + patience);
                pending = call;
                waiting = exchange;
                return () -> exchange.failed(false);
            }

            @Override
            public void end() {
            }
        };
    }

    private Transport.Handle write() {
        return new StepTransport(wires, dialect,
                system.clientProtocols().collect(Collectors.toMap(protocol -> protocol, this::carrier)),
                system.protocol()).send(0, new Call.Put("k", "v", 100), 100, MockedProject.into(outcome));
    }

    private void respond(long after, int status) {
        clock += after;
        waiting.answered(dialect.answer(pending, 0, status, "7"));
    }

    @ParameterizedTest
    @CsvSource({"200, DONE", "403, UNKNOWN"})
    void theOutcomeAndTheTimeoutCoverTheWholeList(int status, String expected) {
        write();
        respond(30, 200);
        assertThat(outcome).isNotDone();
        respond(30, status);

        assertThat(outcome).isCompletedWithValue(expected);
        assertThat(sent).containsExactly("HTTP: /k within 100", "SQL: set 7 v within 70");
    }

    @ParameterizedTest
    @CsvSource({"1, 403, REFUSED", "100, 200, UNKNOWN"})
    void nothingFollowsARefusalOrTheTimeout(long after, int status, String expected) {
        write();
        respond(after, status);

        assertThat(outcome).isCompletedWithValue(expected);
        assertThat(sent).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"false, not sent", "true, UNKNOWN"})
    void aWriteThatIsGivenUpPartwayIsUnknown(boolean partway, String expected) {
        Transport.Handle handle = write();
        if (partway) {
            respond(1, 200);
        }
        handle.cancel();

        assertThat(outcome).isCompletedWithValue(expected);
    }

    @Test
    void anyRequestOfAReadCanDeclareItLocal() {
        assertThat(system.readsLocally()).isTrue();
    }
}
