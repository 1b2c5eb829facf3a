package dev.longhaul.chaos.product.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.Watch;
import dev.longhaul.chaos.product.descriptor.DescriptorFailure;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemReader;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.text.yaml.Yaml;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A store that does all it should, and descriptors of it with one place wrong. */
class DescriptorProofTest {
    private static final String RIGHT = """
            title: Made up
            version: 1
            licence: none
            processes: {node: {images: [none], ports: {peer: nodes, api: clients}, command: [/node]}}
            timeouts: {usual: 1 s}
            ready: {ask: GET /leader}
            roles:
              log:
                time: /at
                message: /text
                lines:
                  - {text: '^follows$', role: Follower, term: /term}
                  - {text: '^won$', role: Leader, term: /term}
              polls:
                - {ask: GET /leader, every: 25 ms, leader: /leader}
            clients:
              operations:
                status: {ask: GET /leader, answers: [{status: 200, is: done, leader: /leader, term: /term}]}
                put:
                  ask: PUT /keys/${key}
                  body: "${value}"
                  answers: [{status: 200, is: done, version: /version}]
                get:
                  reads: linearizable
                  ask: GET /keys/${key}
                  answers:
                    - {status: 200, is: done, value: /value, version: /version}
                    - {status: 404, is: absent}
              answers: [{status: 421, is: not_leader}]
            """;
    private static final long AT_ONCE = 100_000_000;

    private final List<Thread> lives = new ArrayList<>();
    private MadeUpStore store;

    @BeforeEach
    void start() throws IOException {
        store = new MadeUpStore();
    }

    @AfterEach
    void stop() {
        lives.forEach(Thread::interrupt);
        store.close();
    }

    private DescriptorProof proof(String text) {
        SystemDescriptor system = SystemReader.read("made-up.yaml", "made-up", Yaml.parse("made-up.yaml", text));
        DescribedDeployment cluster = new DescribedDeployment(new ClusterNames(system, store, "run", Optional.empty()),
                List.of("none"), Optional.empty());
        for (int node = 0; node < store.size(); node++) {
            Watch life = cluster.watch(node);
            Watch.Running process = store.process(node);
            Thread reader = new Thread(() -> {
                try {
                    life.follow(process, new Deaf());
                } catch (InterruptedException over) {
                    // the test is
                }
            });
            reader.start();
            lives.add(reader);
        }
        return new DescriptorProof(cluster, store.size(), AT_ONCE);
    }

    private record Deaf() implements Watch.Told {
        @Override
        public void answered(long at) {
            // nobody listens
        }

        @Override
        public void clock(long offset, long error) {
            // nobody listens
        }

        @Override
        public void event(long at, Watch.Event event) {
            // nobody listens
        }
    }

    @Test
    void aRightDescriptorStandsTheProofAlsoWhenTheLeaderHasChanged() {
        DescriptorProof proof = proof(RIGHT);
        proof.first();
        store.elect(2);
        proof.afterFault();
    }

    /** No log is read, and yet a wrong answer of a read is found. */
    @Test
    void whereNobodyLeadsOnlyWhatClientsAskIsPutToTheProof() {
        String equal = RIGHT.replaceFirst("(?s)roles:.*?clients:", "roles: none\nclients:\n  stay: 5 s")
                .replace(", leader: /leader, term: /term}", "}");
        DescriptorProof proof = proof(equal);
        proof.first();
        store.elect(2);
        proof.afterFault();

        DescriptorProof bent = proof(equal.replace("value: /value", "value: /val"));
        assertTrue(assertThrows(DescriptorFailure.class, bent::first).getMessage().contains("written value at /value"));
    }

    /** As many answer whose code prints a line. */
    @ParameterizedTest
    @ValueSource(strings = {"value: body, coded: line", "value: body"})
    void theEndOfALineIsNoPartOfAValueWhereTheDescriptorSaysSo(String value) {
        DescriptorProof proof = proof(RIGHT.replace("ask: GET /keys/", "ask: GET /lines/")
                .replace("value: /value, version: /version", value));
        if (value.endsWith("line")) {
            proof.first();
        } else {
            String message = assertThrows(DescriptorFailure.class, proof::first).getMessage();
            assertTrue(message.endsWith("the value plus a line break: use 'value: body, coded: line'"), message);
        }
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "value: /value | value: body | clients.operations.get.answers[1].value | written value at /value",
            "value: /value | value: /val | clients.operations.get.answers[1].value | written value at /value",
            "{status: 200, is: done, value | {status: 201, is: done, value | clients.operations.get.answers | no entry",
            "done, version: /version}]| done, version: /age}]| clients.operations.get.answers[1].version | version 7",
            "[{status: 200, is: done, version | [{status: 204, is: done, version | clients.operations.put.answers | 200",
            "PUT /keys/ | PUT /key/ | clients.operations.put | status 404",
            "done, leader: /leader | done, leader: /lead | clients.operations.status.answers[1].leader | node name at /leader",
            "25 ms, leader: /leader | 25 ms, leader: /leader_id | roles.polls[1].leader | node name at /leader",
            "time: /at | time: /ts | roles.log.time | `\"at\": text`",
            "message: /text | message: /message | roles.log.message | `\"text\": text`",
            "'^won$' | '^elected$' | roles.log.lines[2].text | role: Leader",
            "role: Leader | role: Candidate | roles.log.lines | role: Leader"})
    void aWrongPlaceIsNamedWithWhatWasFoundThere(String right, String wrong, String key, String found) {
        String bent = RIGHT.replace(right, wrong);
        assertTrue(!bent.equals(RIGHT), right);

        String message = assertThrows(DescriptorFailure.class, () -> proof(bent).first()).getMessage();

        assertTrue(message.matches("(?s)(leader not detected: )?made-up.yaml:\\d+:\\d+: " + Pattern.quote(key) + ".*"),
                message);
        assertTrue(message.contains(found), message);
        assertEquals(1, message.lines().count());
    }

    @Test
    void aTermThatDoesNotRiseIsSeenWhenTheLeaderHasChanged() {
        DescriptorProof proof = proof(RIGHT.replace("term: /term}\n  polls", "term: /members}\n  polls")
                .replace("role: Follower, term: /term", "role: Follower"));
        proof.first();
        store.elect(1);

        String message = assertThrows(DescriptorFailure.class, proof::afterFault).getMessage();

        assertTrue(message.contains("roles.log.lines[2].term: the term did not increase after a failover. According to"
                + " this rule, n1 is the leader in term 3"), message);
    }
}
