package dev.longhaul.chaos.tool.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.input.RunProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What {@code longhaul systems --try} says of descriptors of products that are there. */
@Tag("long")
@Timeout(240)
@Tag("parallel")
class SystemTryIT {
    private final List<String> told = new ArrayList<>();

    @TempDir
    private Path folder;

    private Optional<String> wrong(String system) {
        return new SystemTry(
                new RunProperties(Map.of("systems", system, "regions", "single-zone", "cluster", "containers"))
                        .run(1),
                told::add).run();
    }

    @Test
    void whatIsWrongIsToldAtItsPlace() throws IOException {
        Containers.system("etcd");
        Path file = Files.writeString(folder.resolve("mine.yaml"), """
                like: etcd
                title: etcd, read by the wrong words
                change: [{from: became leader at, to: became leeder at}]
                """);

        String wrong = wrong(file.toString()).orElseThrow();

        assertTrue(wrong.contains("roles.log.lines") && wrong.contains("role: Leader"), wrong);
    }

    /** With a certificate that was made for the run. */
    @Tag("acceptance")
    @Test
    void aProductThatIsAskedOverHttpsFits() throws IOException {
        Containers.system("openbao");
        Path file = Files.writeString(folder.resolve("secure.yaml"), """
                like: openbao
                title: OpenBao behind TLS
                change:
                  - from: tls_disable = true
                    to: "tls_cert_file = \\"/tls/node.pem\\"\\n          tls_key_file = \\"/tls/node.key\\""
                  - {from: "http://${at.api}", to: "https://${at.api}"}
                processes:
                  openbao:
                    files: {/tls/node.pem: "${tls.certificate}", /tls/node.key: "${tls.key}"}
                    # by which nodes believe each other
                    environment: {SSL_CERT_FILE: /tls/node.pem}
                clients: {tls: yes}
                """);

        assertEquals(Optional.empty(), wrong(file.toString()), told::toString);
        assertEquals(4, told.size(), told::toString);
    }
}
