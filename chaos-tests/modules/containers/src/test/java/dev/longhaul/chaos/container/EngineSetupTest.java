package dev.longhaul.chaos.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.github.dockerjava.api.model.Info;
import com.github.dockerjava.api.model.Version;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.shaded.com.github.dockerjava.core.DockerClientConfig;

/** What Longhaul concludes from an engine's description of itself. */
class EngineSetupTest {
    private static final String DOCUMENTATION_ADDRESS = "192.0.2.1";

    private static <T> T parse(String json, Class<T> type) throws IOException {
        return DockerClientConfig.getDefaultObjectMapper().readValue(json.replace('\'', '"'), type);
    }

    private static PublishedPorts probe(String info, String bridge) throws IOException {
        return PublishedPorts.probe(parse(info, Info.class), "mine\n", Optional.of(InetAddress.getByName(bridge)));
    }

    @Test
    void onlyAnInitSystemKeepsItsOwnPidNamespace() {
        assertThat(List.of("/init", "/lib/systemd/systemd")).allMatch(EngineSetupTest::needsPid1);
        assertThat(List.of("/usr/bin/dumb-init", "initdb", "bao")).noneMatch(EngineSetupTest::needsPid1);
    }

    private static boolean needsPid1(String program) {
        return NodeDefinition.needsPid1(LostEngine.client(),
                new Launch("image", List.of(program), List.of(), Map.of(), Map.of()));
    }

    @Test
    void podmanIsRecognisedByItsComponent() throws IOException {
        assertThat(Engine.name(parse("{'Version':'5.8.2','Components':[{'Name':'Podman Engine'}]}", Version.class)))
                .isEqualTo("Podman 5.8.2");
        assertThat(Engine.name(parse("{'Version':'26.1.5','Components':[{'Name':'Engine'}]}", Version.class)))
                .isEqualTo("Docker 26.1.5");
    }

    @Test
    void anEngineInTheSameContainerPublishesOnLoopback() throws IOException {
        PublishedPorts local = new PublishedPorts("localhost", "127.0.0.1");
        assertThat(probe("{'Name':'mine'}", DOCUMENTATION_ADDRESS)).isEqualTo(local);
        assertThat(probe("{'Name':'other'}", "127.0.0.1")).isEqualTo(local);
    }

    @Test
    void anEngineOutsideTheContainerPublishesOnItsBridgeOnly() throws IOException {
        assertThat(probe("{'Name':'other'}", DOCUMENTATION_ADDRESS))
                .isEqualTo(new PublishedPorts(DOCUMENTATION_ADDRESS, DOCUMENTATION_ADDRESS));
        assertThat(probe("{'Name':'other','OperatingSystem':'Docker Desktop'}", DOCUMENTATION_ADDRESS))
                .isEqualTo(new PublishedPorts("host.docker.internal", "127.0.0.1"));
    }

    @Test
    void aSocketWithoutPermissionIsNotReportedAsAMissingEngine(@TempDir Path folder) throws IOException {
        Path socket = folder.resolve("docker.sock");
        Exception refused = new IllegalStateException("refused");
        assertThat(Engine.unreachable("unix://" + socket, refused)).startsWith("no container engine was found");

        Files.createFile(socket).toFile().setReadOnly();

        assumeFalse(Files.isWritable(socket), "root may open any socket");
        assertThat(Engine.unreachable("unix://" + socket, refused))
                .startsWith("no permission for the engine's socket " + socket + ". Join the 'docker' group");
    }
}
