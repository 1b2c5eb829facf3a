package dev.longhaul.chaos.product.descriptor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.product.cluster.DescribedDeployment;
import dev.longhaul.chaos.product.cluster.Loopback;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrivilegesTest {
    private static final String SYSTEM = """
            title: Store
            version: 1
            licence: none
            processes:
              node: {images: [%s], ports: {api: clients}, command: [/node]%s}
            ready: {ask: GET /ready}
            roles: {polls: [{ask: GET /leader, every: 25 ms, leader: /leader}]}
            clients:
              operations:
                status: {ask: GET /leader, answers: [{is: done}]}
                put: {ask: PUT /key, answers: [{is: done}]}
                get: {ask: GET /key, answers: [{is: done}]}
            """;

    private static Launch launch(String image, String keys) {
        SystemDescriptor system = SystemReader.read("store.yaml", "store",
                Yaml.parse("store.yaml", SYSTEM.formatted(image, keys)));
        Loopback ground = new Loopback(1);
        DescribedDeployment cluster = new DescribedDeployment(new ClusterNames(system, ground, "run", Optional.empty()),
                List.of(image), Optional.empty());
        try {
            return cluster.launch(0);
        } finally {
            cluster.end();
        }
    }

    @Test
    void aProcessStartsWithTheUserAndCapabilitiesOfItsDescriptor() {
        Launch launch = launch("store", ", user: '999:999', capabilities: [IPC_LOCK, cap_net_admin, CAP_IPC_LOCK]");

        assertEquals("999:999", launch.user());
        assertEquals(List.of("IPC_LOCK", "NET_ADMIN"), launch.capabilities());
        assertEquals("0", launch("store", ", user: 0").user());
    }

    @Test
    void theDefaultsAreThoseOfTheImageAndTheEngine() {
        assertEquals("", launch("store", "").user());
        assertEquals(List.of(), launch("store", "").capabilities());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "store | user: a b | user: 'a b' is not a valid user",
            "store | user: '1:' | user: '1:' is not a valid user",
            "store | capabilities: [IPC_LOK] | is not a Linux capability; did you mean 'IPC_LOCK'?",
            "store | capabilities: [ALL] | 'ALL' is not a Linux capability",
            "store | capabilities: IPC_LOCK | capabilities: expected a list",
            "longhaul/node | user: root | user: does not apply to the built-in node"})
    void anInvalidValueIsRefusedAtItsLine(String image, String keys, String expected) {
        String message = assertThrows(ProfileException.class, () -> launch(image, ", " + keys)).getMessage();

        assertTrue(message.startsWith("store.yaml:5:") && message.contains(expected), message);
    }
}
