package dev.longhaul.chaos.cluster.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.dockerjava.api.DockerClient;
import dev.longhaul.chaos.NeedsLinux;
import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.cluster.JavaProgram;
import dev.longhaul.chaos.container.Engine;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.container.LostEngine;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testcontainers.DockerClientFactory;

/** What is taken where there is an engine and where there is none, and how that is told. */
@Timeout(180)
class NodeRuntimesIT {
    private static final ImageNames NO_SUCH = new ImageNames(Optional.empty(),
            Optional.of("localhost:1/no/such:1"), Optional.empty());

    private static NodeRuntimes.Choice choose(String name, ImageNames images) {
        return choose(name, images, Engine::find);
    }

    private static NodeRuntimes.Choice choose(String name, ImageNames images, Supplier<Engine> engine) {
        return NodeRuntimes.choose(name, new NodeRuntimes.Options(images, engine));
    }

    private static boolean is(String name, NodeRuntimes.Choice choice) {
        return choice.provider().type().name().equals(name);
    }

    @Test
    void autoTakesContainersWhereAnEngineHasTheImages() {
        Containers.setup();
        NodeRuntimes.Choice choice = choose("auto", ImageNames.DEFAULTS);
        assertTrue(is("containers", choice) && choice.reason().endsWith("is available"), choice.reason());
    }

    @Test
    @NeedsLinux
    void anImageThatCannotBeHadIsNamedWithBothCures() {
        Containers.setup();
        EngineException seen = assertThrows(EngineException.class, () -> choose("containers", NO_SUCH));
        for (String part : List.of("localhost:1/no/such:1", "chaos-tests/images/build", "-Dimage.toxiproxy=")) {
            assertTrue(seen.getMessage().contains(part), seen.getMessage());
        }
        EngineException node = assertThrows(EngineException.class, () -> choose("containers",
                new ImageNames(Optional.of("localhost:1/no/node"), Optional.empty(), Optional.empty())));
        for (String part : List.of("localhost:1/no/node:latest", "remove -Dimage.node=", "-Dimage.node=")) {
            assertTrue(node.getMessage().contains(part), node.getMessage());
        }
        NodeRuntimes.Choice auto = choose("auto", NO_SUCH);
        assertTrue(is("processes", auto) && auto.reason().contains("localhost:1/no/such:1"), auto.reason());
    }

    @Test
    @NeedsLinux
    void withoutAnEngineContainersAreRefusedWithTheCureAndAutoTakesProcesses() {
        Supplier<Engine> none = () -> Engine.find(() -> {
            throw new IllegalStateException(
                    "Could not find a valid Docker environment. Please see logs and check configuration");
        });
        String cure = "no container engine was found (Could not find a valid Docker environment). Start Docker or set"
                + " DOCKER_HOST";
        EngineException seen = assertThrows(EngineException.class,
                () -> choose("containers", ImageNames.DEFAULTS, none));
        assertEquals(cure, seen.getMessage());
        NodeRuntimes.Choice auto = choose("auto", ImageNames.DEFAULTS, none);
        assertTrue(is("processes", auto));
        assertEquals("containers are unavailable: " + cure, auto.reason());
    }

    @Test
    @NeedsLinux
    void anEngineThatIsLostWhileItsImagesAreLookedAtIsNoneForAuto() {
        Containers.setup();
        DockerClient real = DockerClientFactory.instance().client();
        DockerClient lost = LostEngine.client();
        DockerClient half = (DockerClient) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[]{DockerClient.class}, (self, method, arguments) -> method.getName().equals("infoCmd")
                        ? real.infoCmd()
                        : lost.inspectImageCmd(""));
        NodeRuntimes.Choice auto = choose("auto", ImageNames.DEFAULTS, () -> Engine.find(() -> half));
        assertTrue(is("processes", auto) && auto.reason().startsWith("containers are unavailable: looking"
                + " for image"),
                auto.reason());
    }

    @Test
    @NeedsLinux
    void aHelperContainerThatNobodyNeedsIsNotPulled() throws Exception {
        String cure = "set the environment variable TESTCONTAINERS_RYUK_DISABLED=true";
        String auto = chosen("auto");
        assertTrue(auto.startsWith("processes: containers are unavailable: " + cure), auto);
        String refused = chosen("containers");
        assertTrue(refused.startsWith("refused: " + cure), refused);
    }

    /** What a harness without that in its environment chooses. */
    private static String chosen(String name) throws IOException, InterruptedException {
        ProcessBuilder builder = JavaProgram.of(Chooser.class, name).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().remove("TESTCONTAINERS_RYUK_DISABLED");
        Process process = builder.start();
        String told = new String(process.getInputStream().readAllBytes()).strip();
        assertEquals(0, process.waitFor());
        return told;
    }

    /** Chooses and says what came of it. */
    static final class Chooser {
        private Chooser() {
        }

        public static void main(String[] args) {
            try {
                NodeRuntimes.Choice choice = choose(args[0], ImageNames.DEFAULTS);
                System.out
                        .println(choice.provider().type().name() + ": " + choice.reason());
            } catch (EngineException refused) {
                System.out.println("refused: " + refused.getMessage());
            }
            System.exit(0);
        }
    }
}
