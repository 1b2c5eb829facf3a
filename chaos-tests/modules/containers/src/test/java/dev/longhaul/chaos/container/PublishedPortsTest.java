package dev.longhaul.chaos.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The address that an engine would bind. No name is resolved, and no socket is opened. */
class PublishedPortsTest {
    private static PublishedPorts on(String host, boolean chosen, String address) throws UnknownHostException {
        Optional<InetAddress> resolved = address == null
                ? Optional.empty()
                : Optional.of(InetAddress.getByName(address));
        return PublishedPorts.on(host, chosen, resolved, Optional.of(InetAddress.getByName("172.17.0.1")));
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, 127.0.0.1, 127.0.0.1, 127.0.0.1", "::1, ::1, localhost, 127.0.0.1",
            "[::1], ::1, localhost, 127.0.0.1", "0.0.0.0, 0.0.0.0, localhost, 127.0.0.1",
            "::, ::, localhost, 127.0.0.1", "laptop, 127.0.1.1, laptop, 127.0.1.1",
            "172.17.0.1, 172.17.0.1, 172.17.0.1, 172.17.0.1",
            "host.docker.internal, 172.17.0.1, host.docker.internal, 172.17.0.1",
            "host.docker.internal, 192.0.2.254, host.docker.internal, 127.0.0.1",
            "host.containers.internal, , host.containers.internal, 127.0.0.1"})
    void aLocalEngineBindsLoopbackOrItsBridge(String host, String address, String dialed, String bound)
            throws UnknownHostException {
        assertThat(on(host, true, address)).isEqualTo(new PublishedPorts(dialed, bound));
        assertThat(on(host, false, address)).isEqualTo(new PublishedPorts(dialed, bound));
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.7, false, 192.0.2.7", "docker, false, 192.0.2.7", "engine.example, true, 192.0.2.7",
            "127.example, true, 192.0.2.7", "unknown.example, true,"})
    void aRemoteEngineIsRefusedUntilTheUserNamesAnAddress(String host, boolean chosen, String address) {
        assertThatThrownBy(() -> on(host, chosen, address)).isInstanceOf(EngineException.class)
                .hasMessageContainingAll(host, "set TESTCONTAINERS_HOST_OVERRIDE to the IP address");
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.7, 192.0.2.7", "2001:db8::7, 2001:db8:0:0:0:0:0:7"})
    void aRemoteEngineBindsOnlyTheAddressThatTheUserNamed(String host, String bound) throws UnknownHostException {
        assertThat(on(host, true, host).binding()).isEqualTo(bound);
    }
}
