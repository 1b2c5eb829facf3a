package dev.longhaul.chaos.cluster.place;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.dockerjava.api.DockerClient;
import dev.longhaul.chaos.NeedsLinux;
import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.cluster.JavaProgram;
import dev.longhaul.chaos.engine.Engine;
import dev.longhaul.chaos.engine.EngineException;
import dev.longhaul.chaos.engine.ImageNames;
import dev.longhaul.chaos.engine.LostEngine;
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
class BackendChoiceIT {
    private static final ImageNames NO_SUCH = new ImageNames(Optional.empty(),
            Optional.of("localhost:1/no/such:1"), Optional.empty());

    @Test
    void autoTakesContainersWhereAnEngineHasTheImages() {
        Containers.choice();
        BackendChoice choice = BackendChoice.of("auto", ImageNames.DEFAULTS);
        assertTrue(choice.containers().isPresent() && choice.reason().endsWith("is available"), choice.reason());
    }

    @Test
    @NeedsLinux
    void anImageThatCannotBeHadIsNamedWithBothCures() {
        Containers.choice();
        EngineException seen = assertThrows(EngineException.class, () -> BackendChoice.of("containers", NO_SUCH));
        for (String part : List.of("localhost:1/no/such:1", "chaos-tests/images/build", "-Dimage.toxiproxy=")) {
            assertTrue(seen.getMessage().contains(part), seen.getMessage());
        }
        EngineException node = assertThrows(EngineException.class, () -> BackendChoice.of("containers",
                new ImageNames(Optional.of("localhost:1/no/node"), Optional.empty(), Optional.empty())));
        for (String part : List.of("localhost:1/no/node:latest", "remove -Dimage.node=", "-Dimage.node=")) {
            assertTrue(node.getMessage().contains(part), node.getMessage());
        }
        BackendChoice auto = BackendChoice.of("auto", NO_SUCH);
        assertTrue(auto.containers().isEmpty() && auto.reason().contains("localhost:1/no/such:1"), auto.reason());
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
                () -> BackendChoice.of("containers", ImageNames.DEFAULTS, none));
        assertEquals(cure, seen.getMessage());
        BackendChoice auto = BackendChoice.of("auto", ImageNames.DEFAULTS, none);
        assertTrue(auto.containers().isEmpty());
        assertEquals("containers are unavailable: " + cure, auto.reason());
    }

    @Test
    @NeedsLinux
    void anEngineThatIsLostWhileItsImagesAreLookedAtIsNoneForAuto() {
        Containers.choice();
        DockerClient real = DockerClientFactory.instance().client();
        DockerClient lost = LostEngine.client();
        DockerClient half = (DockerClient) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[]{DockerClient.class}, (self, method, arguments) -> method.getName().equals("infoCmd")
                        ? real.infoCmd()
                        : lost.inspectImageCmd(""));
        BackendChoice auto = BackendChoice.of("auto", ImageNames.DEFAULTS, () -> Engine.find(() -> half));
        assertTrue(auto.containers().isEmpty() && auto.reason().startsWith("containers are unavailable: looking"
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
                BackendChoice choice = BackendChoice.of(args[0], ImageNames.DEFAULTS);
                System.out
                        .println((choice.containers().isPresent() ? "containers: " : "processes: ") + choice.reason());
            } catch (EngineException refused) {
                System.out.println("refused: " + refused.getMessage());
            }
            System.exit(0);
        }
    }
}
