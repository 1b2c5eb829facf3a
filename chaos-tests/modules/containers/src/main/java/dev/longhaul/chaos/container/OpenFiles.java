package dev.longhaul.chaos.container;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Ulimit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A container's limit on open files. Some engines allow a billion, and programs such as HAProxy size their tables by
 * the limit. Longhaul only lowers the engine's default, because a rootless engine refuses to raise it.
 */
public record OpenFiles(long soft, long hard) {
    /** The default of Docker on Debian and Ubuntu, so a project that works there keeps working. */
    static final long MAX = 1_048_576;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Pattern LIMITS = Pattern.compile("(?m)^(\\d{1,18}) (\\d{1,18})$");

    /** The engine's API does not report its default, so a short-lived container reads it. */
    static Optional<OpenFiles> measure(Engine engine, String fallbackImage, Map<String, String> labels) {
        // Longhaul's own images are known to have a shell.
        String image = BuiltImage.PACKETS.newest(engine.client()).or(() -> BuiltImage.NODE.newest(engine.client()))
                .map(Images.Image::name).orElse(fallbackImage);
        try {
            String defaults = EngineException.translating("running a shell from image " + image,
                    () -> ContainerCommand.runOnce(engine.client(), engine.client().createContainerCmd(image)
                            .withLabels(labels).withEntrypoint("/bin/sh", "-c", "echo $(ulimit -Sn) $(ulimit -Hn)")
                            .withHostConfig(HostConfig.newHostConfig().withNetworkMode("none")), TIMEOUT));
            return choose(defaults, engine.name());
        } catch (EngineException failed) {
            if (failed.getCause() instanceof InterruptedException || Thread.currentThread().isInterrupted()) {
                throw failed;
            }
            System.err.println("Containers keep the engine's limit on open files, because Longhaul cannot read it: "
                    + failed.getMessage());
            return Optional.empty();
        }
    }

    /** Returns the limits to set, given the engine's soft and hard default; empty if the default should stay. */
    static Optional<OpenFiles> choose(String defaults, String engine) {
        Matcher limits = LIMITS.matcher(defaults.replace("unlimited", Long.toString(MAX + 1)));
        if (!limits.find()) {
            throw new EngineException("ulimit printed '" + defaults.strip() + "'");
        }
        long hard = Long.parseLong(limits.group(2));
        // With any limit in the request, Podman drops all its configured defaults, such as that for processes.
        return engine.startsWith("Podman") && hard <= MAX
                ? Optional.empty()
                : Optional.of(new OpenFiles(Math.min(MAX, Long.parseLong(limits.group(1))), Math.min(MAX, hard)));
    }

    void applyTo(CreateContainerCmd create) {
        create.getHostConfig().withUlimits(List.of(new Ulimit("nofile", soft, hard)));
    }
}
