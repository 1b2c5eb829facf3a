package dev.longhaul.chaos.tool.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ControlSocketTest {
    @TempDir
    private Path folder;
    private ControlDirectory directory;

    @BeforeEach
    void chooseDirectory() {
        directory = new ControlDirectory(folder.resolve("c"));
    }

    private Reply ask(String name, String... words) {
        return ControlSocket.ask(directory, Optional.ofNullable(name), List.of(words));
    }

    @Test
    void servesRequestsOnceTheClusterIsUpAndLeavesNoFile() throws IOException {
        assertThat(ask(null, "list")).hasToString(
                "2: no cluster is up. Start one with 'longhaul up FILE' in another terminal.");
        try (ControlSocket socket = new ControlSocket(directory, "a")) {
            assertThat(ask(null, "list").toString()).startsWith("2: a is still starting");
            socket.serve(words -> Reply.of(Reply.UNSUCCESSFUL, String.join("|", words)));

            // A client that sends nothing must not block the next one.
            try (SocketChannel idle = SocketChannel.open(UnixDomainSocketAddress.of(folder.resolve("c/a.sock")))) {
                assertThat(ask(null, "two words", "\"\n")).hasToString("3: two words|\"\n");
                assertThat(idle.isConnected()).isTrue();
            }
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.path())))
                    .isEqualTo("rwx------");
        }
        assertThat(directory.path()).isEmptyDirectory();
    }

    @Test
    void aNameChoosesAmongSeveralClusters() throws IOException {
        try (ControlSocket a = new ControlSocket(directory, "a"); ControlSocket b = new ControlSocket(directory, "b")) {
            a.serve(words -> Reply.of(Reply.DONE, "first"));
            b.serve(words -> Reply.of(Reply.DONE, "second"));

            assertThat(ask("b", "list")).hasToString("0: second");
            assertThat(ask(null, "list")).hasToString("2: several clusters are up. Pass --name with one of: a, b");
            assertThat(ask("c", "list")).hasToString("2: no cluster is called c. Pass --name with one of: a, b");
            assertThatIOException().isThrownBy(() -> directory.claim("a")).withMessageContaining("already up");
        }
    }

    @Test
    void aStaleSocketIsRemoved() throws IOException {
        Path stale = directory.claim("a");
        ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(stale)).close();
        assertThat(stale).exists();

        assertThat(ask(null, "list").text()).startsWith("no cluster is up");
        assertThat(stale).doesNotExist();
    }

    @Test
    void refusesBadNamesAndADirectoryThatIsNotPrivate() throws IOException {
        assertThatIOException().isThrownBy(() -> directory.claim("a/b")).withMessageContaining("cannot name");
        assertThatIOException().isThrownBy(() -> directory.claim("a".repeat(100))).withMessageContaining("too long");
        directory.claim("a");
        ControlDirectory link = new ControlDirectory(Files.createSymbolicLink(folder.resolve("l"), directory.path()));
        assertThatIOException().isThrownBy(() -> link.claim("a")).withMessageContaining("mode 700");

        Files.setPosixFilePermissions(directory.path(), PosixFilePermissions.fromString("rwxr-xr-x"));
        assertThatIOException().isThrownBy(() -> directory.claim("a")).withMessageContaining("mode 700");
        assertThat(ask(null, "list").text()).contains("mode 700");
    }

    @Test
    void survivesInvalidRequestsAndFailures() throws IOException {
        try (ControlSocket socket = new ControlSocket(directory, "a")) {
            socket.serve(words -> {
                throw words.contains("typo") ? new IllegalArgumentException("no") : new IllegalStateException("broken");
            });
            for (String request : List.of("", "kill", "null", "[]", "[null]", "{}")) {
                assertThat(send(request)).isEqualTo(ControlSocket.malformed());
            }
            assertThat(send("x".repeat(ControlSocket.MAX_REQUEST + 1)).text()).contains("longer than 4096 bytes");
            assertThat(ask(null, "x".repeat(1 << 20)).text()).contains("longer than 4096 bytes");
            assertThat(ask(null, "typo")).hasToString("2: no");
            assertThat(ask(null, "list")).hasToString("4: broken");
        }
    }

    private Reply send(String request) {
        return ControlSocket.send(folder.resolve("c/a.sock"), request.getBytes(StandardCharsets.UTF_8));
    }
}
