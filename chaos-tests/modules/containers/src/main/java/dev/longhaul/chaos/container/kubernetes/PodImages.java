package dev.longhaul.chaos.container.kubernetes;

import dev.longhaul.chaos.container.Engine;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.Images;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Finds the images of pods in the host's engine.
 *
 * @param replacements by an image's name, with or without its tag; a later entry overrides an earlier one
 */
public record PodImages(Map<String, List<String>> replacements) {
    public static String repository(String image) {
        return image.replaceFirst("(:[^/@]*)?(@.*)?$", "");
    }

    /** The full name under which containerd looks for an image. */
    static String importedName(String image) {
        String name = image.replaceFirst(":[^/@]*@", "@").replaceFirst("^(index\\.)?docker\\.io/", "");
        String registry = name.matches("([^/]*[.:][^/]*|localhost)/.*") ? "" : "docker.io/";
        return registry + (name.contains("/") ? "" : "library/") + name + (name.matches(".*:[^/]*") ? "" : ":latest");
    }

    /** Pulls the image if necessary. */
    Images.Image find(String name) {
        Engine engine = Engine.find();
        Images.Image image = Images.anyOf(engine,
                replacements.keySet().stream().filter(key -> name.matches(Pattern.quote(key) + "([:@][^/]*)?"))
                        .reduce((earlier, later) -> later).map(replacements::get).orElse(List.of(name)),
                "pull the image, replace it under 'images', or disable its pods");
        requireArchitecture(image.name(), docker("image", "inspect", "--format={{.Architecture}}", image.id()),
                docker("version", "--format={{.Server.Arch}}"));
        return image;
    }

    private static String docker(String... arguments) {
        ProcessBuilder docker = new ProcessBuilder("docker", "--host=" + Engine.address());
        docker.command().addAll(List.of(arguments));
        return Tool.run("", docker).strip();
    }

    /** containerd imports an image for another CPU without an error, and then reports it as absent. */
    static void requireArchitecture(String image, String built, String engine) {
        if (!built.isEmpty() && !built.equals(engine)) {
            throw new EngineException("the image " + image + " is for " + built + ", but the Kubernetes nodes run on "
                    + engine + ". Pull it for " + engine + ", or replace it under 'images'");
        }
    }
}
