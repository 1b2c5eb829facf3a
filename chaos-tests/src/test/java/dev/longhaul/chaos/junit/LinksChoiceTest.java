package dev.longhaul.chaos.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.container.LinkServer;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Which links a JUnit test gets from its annotation and from configuration parameters. */
class LinksChoiceTest {
    @LonghaulCluster(system = "etcd")
    private interface Product {}

    @LonghaulCluster(links = "packets")
    private interface Packets {}

    @LonghaulCluster(links = "packets", cluster = "processes")
    private interface Contradiction {}

    private static ClusterChoice choice(Class<?> test, Map<String, String> parameters) {
        ExtensionContext context = (ExtensionContext) Proxy.newProxyInstance(test.getClassLoader(),
                new Class<?>[]{ExtensionContext.class}, (self, method, arguments) -> arguments == null
                        ? "unique id"
                        : Optional.ofNullable(parameters.get(arguments[0])));
        return ClusterChoice.of(new Place(test.getAnnotation(LonghaulCluster.class), test.getName()), context);
    }

    @Test
    void aProductKeepsTheEmbeddedProxyUnlessTheTestChoosesPackets() {
        assertThat(choice(Product.class, Map.of()).images().links()).contains(LinkServer.LONGHAUL);
        assertThat(choice(Product.class, Map.of("longhaul.links", "packets")).images().links())
                .contains(LinkServer.PACKETS);
    }

    @Test
    void parametersOverrideTheAnnotation() {
        assertThat(choice(Packets.class, Map.of()).images().links()).contains(LinkServer.PACKETS);
        assertThat(choice(Packets.class, Map.of()).backend()).isEqualTo("containers");
        assertThat(choice(Packets.class, Map.of("longhaul.proxy", "toxiproxy")).images().links())
                .contains(LinkServer.TOXIPROXY);
        assertThat(choice(Packets.class, Map.of("longhaul.cluster", "simulated")).backend()).isEqualTo("simulated");
    }

    @Test
    void linksWithoutContainersAreRefused() {
        assertThatThrownBy(() -> choice(Contradiction.class, Map.of()))
                .hasMessageStartingWith("@LonghaulCluster(links = \"packets\")")
                .hasMessageEndingWith("Remove 'links'.");
    }
}
