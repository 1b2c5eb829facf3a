package dev.longhaul.chaos.product.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.product.cluster.Loopback;
import dev.longhaul.chaos.product.descriptor.SystemReader;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Descriptors can use the IP addresses of nodes, and products can name nodes by them. */
class NodeAddressTest {
    private static final String SYSTEM = """
            title: Store
            version: 1
            licence: none
            links: packets
            processes:
              node: {images: [none], ports: {db: [nodes, clients]}, command: [/node, "${ip}", "${peers}"]}
            lists:
              peers: {of: others, each: "${ip}:${port.db}", between: ","}
            ready: {ask: GET /}
            roles:
              log:
                line: '^(?<time>\\S+) (?<message>.*)$'
                lines: [{text: '^following (?<leader>.+)$'}]
            clients:
              operations:
                status: {ask: GET /, answers: [{status: 200, is: done, leader: /leader}]}
                put: {ask: PUT /, like: status}
                get: {ask: GET /, like: status}
            """;

    private final ClusterNames names = names(SYSTEM);

    private static ClusterNames names(String text) {
        return new ClusterNames(SystemReader.read("store.yaml", "store", Yaml.parse("store.yaml", text)),
                new Loopback(3), "run", Optional.empty());
    }

    private static List<String> arguments(ClusterNames names) {
        return names.system().nodes().command().stream().skip(1).map(word -> word.with(names.of(1))).toList();
    }

    @Test
    void aNodeGetsItsOwnAddressAndThoseOfItsPeers() {
        assertEquals(List.of("192.0.2.11", "192.0.2.10:7000,192.0.2.12:7002"), arguments(names));
    }

    @Test
    void aListThatIsCalledIpKeepsItsMeaning() {
        String text = SYSTEM.replace("${ip}:${port.db}", "${node}").replace("${peers}", "-").replace("peers:", "ip:")
                .replace("links: packets\n", "");

        assertEquals(List.of("n0,n2", "-"), arguments(names(text)));
    }

    @Test
    void theAddressIsRefusedWithoutPacketLinks() {
        String error = assertThrows(ProfileException.class, () -> names(SYSTEM.replace("links: packets\n", "")))
                .getMessage();

        assertTrue(error.startsWith("store.yaml:7:") && error.contains("${ip} needs 'links: packets'"), error);
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.12, 2", "http://192.0.2.11:8500/, 1", "at 192.0.2.10., 0", "n2/192.0.2.10, 2",
            "192.0.2.99 192.0.2.11, 1", "192.0.2.1, -1", "192.0.2.110, -1", "1.192.0.2.10, -1", "192.0.2.10.1, -1"})
    void aNodeIsFoundByItsWholeAddress(String text, int node) {
        assertEquals(node, names.named(text));
    }
}
