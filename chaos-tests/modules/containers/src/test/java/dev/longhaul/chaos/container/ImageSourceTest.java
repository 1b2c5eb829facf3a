package dev.longhaul.chaos.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.BuildImageCmd;
import com.github.dockerjava.api.command.BuildImageResultCallback;
import com.github.dockerjava.api.command.InspectImageResponse;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.ContainerConfig;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which images are pulled and built, on an engine that is a mock. */
class ImageSourceTest {
    private static final String PATRONI = "longhaul/patroni:4.1.5";

    private final Map<String, Map<String, String>> labelsOfPresent = new HashMap<>();
    private final List<String> registry = new ArrayList<>();
    private final List<String> calls = new ArrayList<>();
    private String buildFailure;
    private final DockerClient client = proxy(DockerClient.class,
            (self, method, arguments) -> switch (method.getName()) {
                case "buildImageCmd" -> build();
                default -> proxy(method.getReturnType(), (command, call, given) -> {
                    if (call.getName().equals("withPlatform")) {
                        calls.add("for " + given[0]);
                    }
                    return call.getName().equals("exec") ? exec(method.getName(), arguments, given) : command;
                });
            });

    @ParameterizedTest
    @ValueSource(strings = {"longhaul/etcd:3.6.17", "longhaul/node", "docker.io/longhaul/a:1",
            "index.docker.io/longhaul/a:1", "registry-1.docker.io:443/longhaul/a:1", "Docker.IO/longhaul/a:1",
            "registry.hub.docker.com/longhaul/a@sha256:12ab"})
    void theProjectsNamespaceIsNeverPulled(String name) {
        registry.add(Images.tagged(name));
        EngineException seen = assertThrows(EngineException.class, () -> source(name).get("the cure"));
        assertEquals("the container engine has no image " + name + ", which is never pulled from a registry; the cure",
                seen.getMessage());
        assertEquals(List.of(), calls);
    }

    @Test
    void eachOfficialNameIsPulledInTurn() {
        registry.add("quay.io/a/b:1");
        ImageSource source = source("a/b:1", "longhaul/b:1", "quay.io/a/b:1", "ghcr.io/a/b:1");
        assertEquals(List.of("pulls a/b:1 or quay.io/a/b:1 or ghcr.io/a/b:1"), source.steps());
        assertEquals("quay.io/a/b:1", source.get("").name());
        assertEquals(List.of("pull a/b:1", "pull quay.io/a/b:1"), calls);
        assertEquals(List.of(), source.steps());
    }

    @Test
    void anImageIsPulledUnlessItIsThereForThePlatform() {
        registry.add("a:1");
        source("a:1").get("linux/amd64", "");
        source("a:1").get("linux/x86_64", "");
        source("a:1").get("linux/arm64/v8", "");
        assertEquals(List.of("for linux/amd64", "pull a:1", "for linux/arm64/v8", "pull a:1"), calls);
    }

    @Test
    void patroniIsBuiltOnceOnTheOfficialPostgres() {
        registry.add("postgres:15-bookworm");
        assertEquals(List.of("pulls postgres:15-bookworm", "builds longhaul/patroni"), source(PATRONI).steps());
        String built = source(PATRONI).get("").name();
        assertTrue(built.matches("longhaul/patroni:[0-9a-f]{12}"), built);
        assertEquals(built, source(PATRONI).get("").name());
        assertEquals(List.of("pull postgres:15-bookworm", "build on postgres:15-bookworm"), calls);
    }

    @Test
    void imagesThatAUserBuiltEarlierAreUsed() {
        labelsOfPresent.put(PATRONI, Map.of());
        labelsOfPresent.put("longhaul/links:0.1.0", Map.of());
        assertEquals(PATRONI, source(PATRONI).get("").name());
        assertEquals("longhaul/links:0.1.0", Images.between(client, links(LinkServer.LONGHAUL), null).name());
        assertEquals(List.of(), calls);
    }

    @Test
    void theLinksImageIsAStepUnlessToxiproxyIsChosen() {
        List<String> steps = Images.steps(client, links(LinkServer.LONGHAUL));
        assertEquals(List.of("pulls " + ImageNames.TOXIPROXY, "pulls " + ImageNames.JRE + " or eclipse-temurin:25-jre"),
                steps.subList(0, 2));
        assertTrue(steps.toString().contains("longhaul/links"), steps.toString());
        assertFalse(Images.steps(client, links(LinkServer.TOXIPROXY)).toString().contains("longhaul/links"));
    }

    @Test
    void packetLinksNeedNoToxiproxyAndComposeNeedsNoBuiltInNode() {
        labelsOfPresent.put(ImageNames.JRE, Map.of());
        ImageNames packets = links(LinkServer.PACKETS);
        assertFalse(Images.steps(client, packets).toString().contains("toxiproxy"));
        assertEquals(List.of("builds longhaul/packets"), Images.steps(client, packets.withRouterOnly(true)));
    }

    @Test
    void aFailedBuildOfTheRouterNamesTheFix() {
        labelsOfPresent.put(ImageNames.JRE, Map.of());
        assertEquals(List.of("builds longhaul/packets"), Images.routerSteps(client, ImageNames.DEFAULTS));
        buildFailure = "The command '/bin/sh -c apt-get update' returned a non-zero code: 100";
        assertEquals("cannot build the image longhaul/packets from " + ImageNames.JRE + ": apt could not install"
                + " iproute2 and nftables; let containers reach a package mirror (behind a proxy, set 'proxies' in"
                + " ~/.docker/config.json), or load the image from another"
                + " machine and select it with -Dimage.packets=",
                assertThrows(EngineException.class, () -> Images.router(client, ImageNames.DEFAULTS)).getMessage());
    }

    @Test
    void aChosenRouterImageCanHaveAnyNameButMustBeARouter() {
        labelsOfPresent.put("mirror.example/router:1", Map.of(BuiltImage.LABEL, "packets"));
        labelsOfPresent.put("nats:2", Map.of());
        assertTrue(Images.router(client, router("mirror.example/router:1")).router());
        assertTrue(assertThrows(EngineException.class, () -> Images.router(client, router("nats:2"))).getMessage()
                .startsWith("nats:2 is not an image of Longhaul's packet router"));
        assertEquals(List.of(), calls);
    }

    @Test
    void buildsGetTheProxiesOfTheDockerCli(@TempDir Path home) throws IOException {
        assertEquals(Map.of(), BuildProxies.arguments(Map.of("HOME", home.toString())));
        Path config = Files.createDirectory(home.resolve(".docker"));
        Files.writeString(config.resolve("config.json"), """
                {"proxies": {"default": {"httpProxy": "http://proxy:1"}, "tcp://far:2376": {"noProxy": "*"}}}""");

        assertEquals(Map.of("http_proxy", "http://proxy:1", "HTTP_PROXY", "http://proxy:1"),
                BuildProxies.arguments(Map.of("HOME", home.toString())));
        assertEquals(Map.of("no_proxy", "*", "NO_PROXY", "*"),
                BuildProxies.arguments(Map.of("DOCKER_CONFIG", config.toString(), "DOCKER_HOST", "tcp://far:2376")));
    }

    private static ImageNames router(String name) {
        return new ImageNames(Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(LinkServer.PACKETS),
                Optional.empty(), Optional.of(name), false);
    }

    @Test
    void theRecordMarksASubstituteThatHasAnOfficialName() {
        labelsOfPresent.put("nats:2", Map.of("dev.longhaul.substitute", "true"));
        labelsOfPresent.put("nats:3", Map.of());
        assertEquals("nats:2 (0123456789ab, a substitute for the official image)", source("nats:2").get("").text());
        assertEquals("nats:3 (0123456789ab)", source("nats:3").get("").text());
    }

    @Test
    void aProductsSubstituteIsMarkedUnderItsOwnNameToo() {
        labelsOfPresent.put("longhaul/nats:2", Map.of("dev.longhaul.substitute", "true"));
        assertEquals("longhaul/nats:2 (0123456789ab, a substitute for the official image)",
                source("longhaul/nats:2").get("").productRecord().text());
    }

    private static ImageNames links(LinkServer server) {
        return new ImageNames(Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(server));
    }

    private ImageSource source(String... names) {
        return new ImageSource(client, List.of(names));
    }

    private Object exec(String command, Object[] arguments, Object[] given) {
        if (command.equals("listImagesCmd")) {
            return List.of();
        }
        String name = (String) arguments[0];
        if (command.equals("pullImageCmd")) {
            calls.add("pull " + name);
            if (registry.contains(name)) {
                labelsOfPresent.put(name, Map.of());
            }
            ((ResultCallback<?>) given[0]).onComplete();
            return given[0];
        }
        if (!labelsOfPresent.containsKey(name)) {
            throw new NotFoundException(name);
        }
        return new InspectImageResponse().withId("sha256:0123456789abcdef").withArch("amd64")
                .withConfig(new ContainerConfig().withLabels(labelsOfPresent.get(name)));
    }

    private BuildImageCmd build() {
        return proxy(BuildImageCmd.class, (command, call, given) -> {
            if (buildFailure != null) {
                throw new IllegalStateException(buildFailure);
            }
            if (call.getName().equals("withTags")) {
                ((Set<?>) given[0]).forEach(tag -> labelsOfPresent.put((String) tag, Map.of()));
            } else if (call.getName().equals("withBuildArg") && given[0].equals("BASE")) {
                calls.add("build on " + given[1]);
            }
            return !call.getName().equals("start") ? command : new BuildImageResultCallback() {
                @Override
                public String awaitImageId(long timeout, TimeUnit unit) {
                    return "built";
                }
            };
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[]{type}, handler));
    }
}
