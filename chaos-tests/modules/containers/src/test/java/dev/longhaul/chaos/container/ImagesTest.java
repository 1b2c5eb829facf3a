package dev.longhaul.chaos.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.PullImageCmd;
import com.github.dockerjava.api.model.Image;
import com.github.dockerjava.api.model.PullResponseItem;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Names, pulls and ages of images, without an engine. */
class ImagesTest {
    private static final Instant NOW = Instant.ofEpochSecond(2_000_000_000);

    @ParameterizedTest
    @CsvSource({"jre,jre:latest", "jre:17,jre:17", "host:5000/a/jre,host:5000/a/jre:latest",
            "host:5000/a/jre:17,host:5000/a/jre:17", "a/jre@sha256:12ab,a/jre@sha256:12ab"})
    void aNameWithoutTagMeansOneImageAndNotAll(String name, String meant) {
        assertEquals(meant, Images.tagged(name));
    }

    @Test
    void theNodesImageWithoutATagIsTheOneThatWasBuiltLast() throws JsonProcessingException {
        List<Image> images = List.of(new ObjectMapper().readValue(
                """
                        [{"Created": 1, "RepoTags": ["longhaul/node:a"]}, {"Created": 3, "RepoTags": ["longhaul/node:c"]},
                         {"Created": 2, "RepoTags": ["longhaul/node:b"]}, {"Created": 4, "RepoTags": ["mine/node:d"]}, {"Created": 5}]
                        """,
                Image[].class));
        assertEquals(Optional.of("longhaul/node:c"), BuiltImage.NODE.newest(images));
        assertEquals(Optional.empty(), BuiltImage.NODE.newest(List.of()));
    }

    @Test
    void whatTheRegistryAnswersInTheStreamIsTold() {
        assertEquals("manifest unknown", Images.pull(answering("""
                {"errorDetail": {"message": "manifest unknown\\nand more"}, "error": "manifest unknown"}"""), "a:1",
                null));
        assertEquals("the image is still missing after the pull", Images.pull(answering("""
                {"status": "Pulling from a"}"""), "a:1", null));
    }

    /** A client whose every pull gets this one line and ends. */
    private static DockerClient answering(String line) {
        PullImageCmd command = proxy(PullImageCmd.class, callback -> {
            callback.onNext(item(line));
            callback.onComplete();
            return callback;
        });
        return (DockerClient) Proxy.newProxyInstance(ImagesTest.class.getClassLoader(),
                new Class<?>[]{DockerClient.class}, (client, method, arguments) -> command);
    }

    private interface Exec {
        Object with(ResultCallback<PullResponseItem> callback);
    }

    @SuppressWarnings("unchecked")
    private static <T> T proxy(Class<T> type, Exec exec) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[]{type},
                (command, method, arguments) -> exec.with((ResultCallback<PullResponseItem>) arguments[0])));
    }

    private static PullResponseItem item(String line) {
        try {
            return new ObjectMapper().readValue(line, PullResponseItem.class);
        } catch (JsonProcessingException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aLostConnectionWhileLookingForAnImageNamesIt() {
        EngineException seen = assertThrows(EngineException.class, () -> Images.present(LostEngine.client(), "a:1"));
        assertEquals("looking for image a:1 failed: Broken pipe", seen.getMessage());
        assertEquals("java.net.SocketException: Broken pipe", Images.pull(LostEngine.client(), "a:1", null));
    }

    @Test
    void imagesOfTheNodeAreKeptForThirtyDaysAndWhileTheirProcessLives() {
        long young = NOW.minus(Duration.ofDays(29)).getEpochSecond();
        long old = NOW.minus(Duration.ofDays(31)).getEpochSecond();
        assertFalse(BuiltImage.NODE.isOld("longhaul/node:0123456789ab", "sha256:1", young, NOW));
        assertTrue(BuiltImage.NODE.isOld("longhaul/node:0123456789ab", "sha256:1", old, NOW));
        assertFalse(BuiltImage.NODE.isOld("mine/node:0123456789ab", "sha256:1", old, NOW));
        assertFalse(BuiltImage.LINKS.isOld("longhaul/links:0.1.0", "sha256:1", old, NOW));
        BuiltImage.used(new Images.Image("longhaul/node:ba9876543210", "sha256:2", List.of()));
        assertFalse(BuiltImage.NODE.isOld("longhaul/node:ba9876543210", "sha256:2", old, NOW));
    }
}
