package dev.longhaul.chaos.container;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.longhaul.text.BadFile;
import dev.longhaul.text.Decoder;
import dev.longhaul.text.Warnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The proxies of the Docker CLI's configuration. The CLI passes them to builds, but the engine's API does not. */
final class BuildProxies {
    private BuildProxies() {
    }

    /** Returns the build arguments that {@code docker build} would add in this environment. */
    static Map<String, String> arguments(Map<String, String> environment) {
        String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
        JsonNode all = read(Path.of(environment.getOrDefault("DOCKER_CONFIG", home + "/.docker"), "config.json"));
        String host = environment.getOrDefault("DOCKER_HOST", "unix:///var/run/docker.sock");
        JsonNode proxies = all.path(all.has(host) ? host : "default");
        Map<String, String> arguments = new TreeMap<>();
        for (String kind : List.of("http", "https", "ftp", "all", "no")) {
            String value = proxies.path(kind + "Proxy").asText("");
            if (!value.isEmpty()) {
                arguments.put(kind + "_proxy", value);
                arguments.put(kind.toUpperCase(Locale.ROOT) + "_PROXY", value);
            }
        }
        return arguments;
    }

    private static JsonNode read(Path file) {
        try {
            String text = Files.exists(file) ? Decoder.whole(file.toString(), Files.readAllBytes(file)) : "";
            return new ObjectMapper().readTree(text).path("proxies");
        } catch (IOException | BadFile unreadable) {
            // The parser's message could quote a password.
            Warnings.add("the build uses no proxy, because " + file + " is unreadable or is not JSON.");
            return MissingNode.getInstance();
        }
    }
}
