package dev.longhaul.chaos.container;

import com.github.dockerjava.api.DockerClient;
import dev.longhaul.results.record.Reason;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Provides an image that has several names: finds it in the engine, pulls it, or builds it. */
record ImageSource(DockerClient client, List<String> names) {
    private static final Pattern DOCKER_HUB = Pattern
            .compile("^(?:[a-z0-9-]+\\.)*docker\\.(?:io|com)\\.?(?::\\d+)?/");

    /** The name without Docker Hub's host, in any of its spellings. */
    static String onDockerHub(String name) {
        return DOCKER_HUB.matcher(name.strip().toLowerCase(Locale.ROOT)).replaceFirst("");
    }

    /** False for {@code longhaul/*}: the project does not own that namespace, so anybody's image could come. */
    static boolean mayPull(String name) {
        return !onDockerHub(name).startsWith("longhaul/");
    }

    /** The first image that the engine has under one of the names, or else the one that a run has built. */
    Optional<Images.Image> present() {
        return names.stream().flatMap(name -> Images.present(client, name).stream()).findFirst()
                .or(() -> BuiltImage.named(names)
                        .flatMap(built -> baseOf(built).present().flatMap(base -> built.present(client, base))));
    }

    /** Throws an {@link EngineException} that ends with the cure if the image cannot be had. */
    Images.Image get(String cure) {
        return get(null, cure);
    }

    /** @param platform null for any */
    Images.Image get(String platform, String cure) {
        Optional<Images.Image> present = present();
        if (present.isPresent()) {
            return platform == null ? present.get() : onPlatform(present.get(), platform);
        }
        List<String> failures = new ArrayList<>();
        for (String name : pullable()) {
            String failure = Images.pull(client, Images.tagged(name), platform);
            Optional<Images.Image> pulled = Images.present(client, name);
            if (pulled.isPresent()) {
                return pulled.get();
            }
            failures.add(failures.isEmpty()
                    ? name + " and cannot pull it (" + failure + ")"
                    : name + " (" + failure + ")");
        }
        String start = "the container engine has no image ";
        return BuiltImage.named(names).map(built -> built.on(client, baseOf(built).get(cure)))
                .orElseThrow(() -> new EngineException(failures.isEmpty()
                        ? Reason.own(start + neverPulled()).quoting("; " + cure)
                        : new Reason(start + String.join(" or ", failures) + "; " + cure,
                                start + pullable().get(0) + " and cannot pull it")));
    }

    /** A failed pull is no error: an engine may hold several platforms of an image, and report only its own. */
    private Images.Image onPlatform(Images.Image image, String platform) {
        String name = image.name();
        String architecture = EngineException.translating("inspecting image " + name,
                () -> client.inspectImageCmd(name).exec().getArch());
        if (mayPull(name) && !Arrays.asList(platform.replace("x86_64", "amd64").replace("aarch64", "arm64").split("/"))
                .contains(architecture)) {
            Images.pull(client, Images.tagged(name), platform);
        }
        return Images.present(client, name).orElse(image);
    }

    /** What {@link #get} would have to do, as phrases such as "pulls postgres:15". */
    List<String> steps() {
        if (present().isPresent()) {
            return List.of();
        }
        if (!pullable().isEmpty()) {
            return List.of("pulls " + String.join(" or ", pullable()));
        }
        return BuiltImage.named(names).map(built -> baseOf(built).stepsToBuild(built))
                .orElse(List.of("fails without " + neverPulled()));
    }

    /** What it takes to have an image that is built on this one. */
    List<String> stepsToBuild(BuiltImage built) {
        List<String> steps = new ArrayList<>(steps());
        if (present().flatMap(base -> built.present(client, base)).isEmpty()) {
            steps.add((built.buildable() ? "builds " : "fails without the jar for ") + built.repository());
        }
        return steps;
    }

    private List<String> pullable() {
        return names.stream().filter(ImageSource::mayPull).toList();
    }

    private String neverPulled() {
        return names.get(0) + ", which is never pulled from a registry";
    }

    private ImageSource baseOf(BuiltImage built) {
        return new ImageSource(client, built.bases());
    }
}
