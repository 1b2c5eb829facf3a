package dev.longhaul.chaos.tool.manual;

import dev.longhaul.text.Nearest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The cluster's side of {@code longhaul exec}: tells the client how to start a container in a region.
 *
 * @param regions the options of {@code docker run} for each client region
 * @param images the image of each service
 * @param engine the value of {@code DOCKER_HOST}
 */
record RegionAccess(Map<String, List<String>> regions, Map<String, String> images, String defaultImage, String engine) {
    /** Names the secrets as environment variables. A variable cannot hold a value with a NUL character. */
    static Map<String, String> variables(Map<String, String> secrets) {
        Map<String, String> variables = new TreeMap<>();
        secrets.forEach((name, value) -> variables
                .put("LONGHAUL_SECRET_" + name.toUpperCase(Locale.ROOT).replaceAll("\\W", "_"), value));
        variables.values().removeIf(value -> value.indexOf(0) >= 0);
        return variables;
    }

    /**
     * @param image an image or a service; empty for the default
     * @throws IllegalArgumentException if the region or the image is invalid
     */
    Reply reply(String region, String image, Map<String, String> secrets) {
        if (!regions.containsKey(region)) {
            List<String> valid = List.copyOf(regions.keySet());
            throw new IllegalArgumentException("the topology has no clients in '" + region + "'"
                    + Nearest.hint(region, valid) + " (valid regions: " + String.join(", ", valid) + ")");
        }
        String chosen = image.isEmpty() ? defaultImage : images.getOrDefault(image, image);
        if (!chosen.matches("\\w[\\w.:/@-]*")) {
            throw new IllegalArgumentException("--image " + image + ": expected the name of an image or a service");
        }
        Map<String, String> environment = variables(secrets);
        List<String> options = new ArrayList<>(regions.get(region));
        // Without a value, docker takes it from its own environment, which other users cannot read.
        environment.keySet().forEach(name -> options.add("--env=" + name));
        options.add(chosen);
        environment.put("DOCKER_HOST", engine);
        return new Reply(Reply.DONE, "", options, environment);
    }
}
