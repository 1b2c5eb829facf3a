package dev.longhaul.chaos.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Volume;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipEncodingHelper;

/** A node's {@code /data} as a volume, so that a command can write it before the node's container exists. */
record PreparedData(Owner owner, String volume) {

    private static final int TAR_BLOCK = 512;

    /** Creates an empty volume with the cluster's labels, by which {@link Sweep} finds it. */
    static PreparedData create(Owner owner) {
        return new PreparedData(owner, owner.client().createVolumeCmd().withName("longhaul-" + UUID.randomUUID())
                .withLabels(owner.labels()).exec().getName());
    }

    Bind mount() {
        return new Bind(volume, new Volume("/data"));
    }

    /** Runs a command in a container without a network, which has the volume and a copy of a file at this path. */
    Ran run(Launch launch, List<String> command, Path file, String path, Duration timeout)
            throws IOException, InterruptedException {
        DockerClient client = owner.client();
        CreateContainerCmd create = owner
                .newContainer(launch.image(), HostConfig.newHostConfig().withNetworkMode("none").withBinds(mount()))
                .withEntrypoint(command.get(0)).withCmd(command.subList(1, command.size()))
                .withEnv(launch.environment().entrySet().stream().map(one -> one.getKey() + "=" + one.getValue())
                        .toList());
        String id = (launch.user().isEmpty() ? create : create.withUser(launch.user())).exec().getId();
        try (InputStream archive = archive(file, path)) {
            DataDirectory.prepare(client, id);
            client.copyArchiveToContainerCmd(id).withRemotePath("/").withTarInputStream(archive).exec();
            return ContainerCommand.runToEnd(client, id, timeout);
        } finally {
            Sweep.containers(client, List.of(id));
        }
    }

    /** Streams the file. The engine's client library would first write a compressed copy. */
    private static InputStream archive(Path file, String path) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(path.substring(1));
        entry.setSize(Files.size(file));
        byte[] header = new byte[TAR_BLOCK];
        entry.writeEntryHeader(header, ZipEncodingHelper.getZipEncoding("UTF-8"), true);
        byte[] end = new byte[Math.floorMod(-entry.getSize(), TAR_BLOCK) + 2 * TAR_BLOCK];
        return new SequenceInputStream(Collections.enumeration(
                List.of(new ByteArrayInputStream(header), Files.newInputStream(file), new ByteArrayInputStream(end))));
    }

    /** Removes the volume after its container, and returns whether it is gone. */
    boolean remove() {
        try {
            owner.client().removeVolumeCmd(volume).exec();
            return true;
        } catch (NotFoundException gone) {
            return true;
        } catch (RuntimeException inUse) {
            return false;
        }
    }
}
