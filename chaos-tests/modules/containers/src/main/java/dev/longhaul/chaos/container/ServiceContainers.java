package dev.longhaul.chaos.container;

import com.github.dockerjava.api.command.CreateVolumeResponse;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.AccessMode;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import com.github.dockerjava.api.model.VolumesFrom;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Observes and restarts the containers that Compose has created for a cluster, and prepares their storage. */
public final class ServiceContainers {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String DONE = "done";
    /** The arguments are the directories to create if the copy lacks them. */
    private static final String COPY = """
            set -e
            [ "$(du -sk /original | cut -f 1)" -le 2097152 ] || { echo "they hold more than 2 GiB"; exit; }
            cp -a /original/. /copy
            for path; do [ -e "/copy/$path" ] || mkdir -p "/copy/$path"; done
            echo done
            """;

    private final Owner owner;
    private final String image;

    /** @param image an image with a shell and the usual tools */
    ServiceContainers(Owner owner, String image) {
        this.owner = owner;
        this.image = image;
    }

    /**
     * What the engine reports about a container that has started at least once.
     *
     * @param healthy false only while a health check does not pass
     */
    public record Status(NodeContainer container, boolean running, boolean healthy, long exitCode) {}

    /** Returns the status of a container; empty if Compose has not started it yet. */
    public Optional<Status> status(String name) {
        return EngineException.translating("inspecting container " + name, () -> {
            try {
                InspectContainerResponse found = owner.client().inspectContainerCmd(name).exec();
                ContainerState state = found.getState();
                String health = state.getHealth() == null ? "" : String.valueOf(state.getHealth().getStatus());
                return Optional.of(new Status(
                        NodeContainer.elsewhere(owner.client(), found.getId()).loggingFrom(Optional.of(Instant.EPOCH)),
                        Boolean.TRUE.equals(state.getRunning()), !health.matches("starting|unhealthy"),
                        state.getExitCodeLong())).filter(status -> !state.getStartedAt().startsWith("0001"));
            } catch (NotFoundException notYet) {
                return Optional.empty();
            }
        });
    }

    /** Starts a container again after it has exited. */
    public NodeContainer restart(NodeContainer exited) {
        return EngineException.translating("restarting " + exited.name(),
                () -> exited.again(List.of(), owner.mark(), false));
    }

    /**
     * Copies paths of the engine's host into a new volume, each under its index. The engine makes the copy, so owners
     * are preserved, and this user can remove the copy whoever writes to it.
     *
     * @param directories the relative paths in the copy that must exist
     * @return the volume's directory on the engine's host
     */
    public String copy(List<Path> sources, List<String> directories) {
        return EngineException.translating("copying the writable bind mounts", () -> {
            CreateVolumeResponse volume = owner.client().createVolumeCmd().withName(owner.cluster() + "-mounts")
                    .withLabels(owner.labels()).exec();
            List<Mount> mounts = new ArrayList<>(List.of(
                    new Mount().withType(MountType.VOLUME).withSource(volume.getName()).withTarget("/copy")));
            IntStream.range(0, sources.size()).filter(index -> Files.exists(sources.get(index)))
                    .forEach(index -> mounts.add(new Mount().withType(MountType.BIND).withReadOnly(true)
                            .withSource(sources.get(index).toString()).withTarget("/original/" + index)));
            String output = shell("mkdir -p /original\n" + COPY, directories, new HostConfig().withMounts(mounts));
            if (!output.equals(DONE)) {
                throw new EngineException("cannot copy the writable bind mounts " + sources + ": " + output
                        + ". Mount them read-only and without :z or :Z, or use named volumes");
            }
            return volume.getMountpoint();
        });
    }

    /** Returns a socket or a recently written file below the mounts of a container; empty if there is none. */
    public Optional<String> activeFile(String container, List<String> mounts, Duration period) {
        String script = "find \"$@\" \\( -type s -o -type p -o -type f -newermt '-" + (period.toSeconds() + 1)
                + " seconds' \\) -print -quit";
        return EngineException.translating("inspecting the shared mounts of " + container,
                () -> shell(script, mounts, new HostConfig()
                        .withVolumesFrom(new VolumesFrom(container, AccessMode.ro))).lines().findFirst());
    }

    private String shell(String script, List<String> arguments, HostConfig host)
            throws IOException, InterruptedException {
        // SELinux would keep the script from reading files that have the user's own labels.
        host.withSecurityOpts(List.of("label=disable"));
        return ContainerCommand.runOnce(owner.client(), owner.newContainer(image, host.withNetworkMode("none"))
                .withEntrypoint("/bin/sh", "-c", script, "sh").withCmd(arguments), TIMEOUT).strip();
    }
}
