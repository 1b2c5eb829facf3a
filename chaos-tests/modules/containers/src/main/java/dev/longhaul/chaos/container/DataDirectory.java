package dev.longhaul.chaos.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.NotFoundException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Gives a created container a {@code /data} directory that its user can write. The image needs no shell for this. */
final class DataDirectory {
    private static final String NAME = "data/";
    /** Databases refuse a data directory that others can read. */
    private static final int OWNER_ONLY = 040700;
    /** A program that starts as root may switch to any user. */
    private static final int ANY_USER = 041777;
    private static final int MAX_PASSWD_BYTES = 1 << 20;

    private DataDirectory() {
    }

    /** Call this before the container's first start. A container that runs as root keeps its image's directory. */
    static void prepare(DockerClient client, String container) {
        EngineException.translating("creating /data", () -> {
            String user = client.inspectContainerCmd(container).exec().getConfig().getUser();
            long uid = uid(client, container, Objects.toString(user, "").replaceFirst(":.*", ""));
            if (uid != 0 || read(client, container, "/" + NAME, 0).isEmpty()) {
                client.copyArchiveToContainerCmd(container).withRemotePath("/")
                        .withTarInputStream(new ByteArrayInputStream(archive(uid))).exec();
            }
            return null;
        });
    }

    /** Copies the directory between stopped containers, with its owners and modes. */
    static void copy(DockerClient client, String from, String to) {
        EngineException.translating("copying /data to the new container", () -> {
            try (InputStream archive = client.copyArchiveFromContainerCmd(from, "/data").exec()) {
                return client.copyArchiveToContainerCmd(to).withRemotePath("/").withTarInputStream(archive).exec();
            }
        });
    }

    private static long uid(DockerClient client, String container, String user) throws IOException {
        if (user.isEmpty() || user.equals("root")) {
            return 0;
        }
        if (user.matches("\\d{1,10}")) {
            return Long.parseLong(user);
        }
        return read(client, container, "/etc/passwd", MAX_PASSWD_BYTES).orElse("").lines()
                .map(line -> line.split(":")).filter(fields -> fields.length > 2 && fields[0].equals(user))
                .map(fields -> Long.valueOf(fields[2])).findFirst()
                .orElseThrow(() -> new EngineException("the image has no user '" + user
                        + "' in /etc/passwd; set 'user' in the descriptor to one of its users or to a numeric id"));
    }

    /** Returns the first bytes of a file in the container, or empty if the path does not exist. */
    private static Optional<String> read(DockerClient client, String container, String path, int limit)
            throws IOException {
        try (var tar = new TarArchiveInputStream(client.copyArchiveFromContainerCmd(container, path).exec())) {
            tar.getNextEntry();
            return Optional.of(new String(tar.readNBytes(limit), StandardCharsets.UTF_8));
        } catch (NotFoundException missing) {
            return Optional.empty();
        }
    }

    private static byte[] archive(long uid) throws IOException {
        TarArchiveEntry directory = new TarArchiveEntry(NAME);
        directory.setUserId(uid);
        directory.setMode(uid == 0 ? ANY_USER : OWNER_ONLY);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
            tar.putArchiveEntry(directory);
            tar.closeArchiveEntry();
        }
        return bytes.toByteArray();
    }
}
