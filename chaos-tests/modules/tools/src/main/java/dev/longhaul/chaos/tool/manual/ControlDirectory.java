package dev.longhaul.chaos.tool.manual;

import java.io.IOException;
import java.net.ConnectException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The directory with one {@link ControlSocket} for each cluster that is up. Only its owner may enter it. */
public record ControlDirectory(Path path) {
    private static final String SUFFIX = ".sock";
    private static final Set<PosixFilePermission> PRIVATE = PosixFilePermissions.fromString("rwx------");
    /** The limit of macOS; Linux allows a little more. */
    private static final int MAX_PATH_BYTES = 102;

    /** {@code longhaul-USER} in {@code $XDG_RUNTIME_DIR}, or else in the temporary directory. */
    public static ControlDirectory ofUser() {
        return new ControlDirectory(Optional.ofNullable(System.getenv("XDG_RUNTIME_DIR")).map(Path::of)
                .filter(runtime -> runtime.isAbsolute() && Files.isDirectory(runtime) && Files.isWritable(runtime))
                .orElse(Path.of(System.getProperty("java.io.tmpdir")))
                .resolve("longhaul-" + System.getProperty("user.name").replaceAll("\\W", "_")));
    }

    /** Returns the socket's path for a new cluster. Fails if the name is invalid or in use. */
    Path claim(String name) throws IOException {
        if (!name.matches("\\w[\\w.-]*")) {
            throw new IOException(
                    "'" + name + "' cannot name a cluster. Pass --name with letters, digits and hyphens.");
        }
        if (socket(name).toString().getBytes(StandardCharsets.UTF_8).length > MAX_PATH_BYTES) {
            throw new IOException(socket(name) + " is too long for a socket. Pass a shorter --name, or set"
                    + " XDG_RUNTIME_DIR to a shorter path.");
        }
        try {
            Files.createDirectory(path, PosixFilePermissions.asFileAttribute(PRIVATE));
        } catch (FileAlreadyExistsException earlier) {
            // running() checks it.
        }
        if (running().contains(name)) {
            throw new IOException("a cluster called " + name + " is already up. Stop it, or pass another --name.");
        }
        return socket(name);
    }

    /** Returns the socket of the named cluster, or of the only one. */
    Path find(Optional<String> name) throws IOException {
        List<String> running = running();
        if (running.isEmpty()) {
            throw new IOException("no cluster is up. Start one with 'longhaul up FILE' in another terminal.");
        }
        if (name.isPresent() ? !running.contains(name.get()) : running.size() > 1) {
            throw new IOException(name.map(wanted -> "no cluster is called " + wanted).orElse("several clusters are up")
                    + ". Pass --name with one of: " + String.join(", ", running));
        }
        return socket(name.orElse(running.get(0)));
    }

    private Path socket(String name) {
        return path.resolve(name + SUFFIX);
    }

    /** Lists the clusters that are up, and deletes the sockets on which nobody listens. */
    List<String> running() throws IOException {
        if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            return List.of();
        }
        requirePrivate();
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> sockets = Files.newDirectoryStream(path, "*" + SUFFIX)) {
            for (Path socket : sockets) {
                try {
                    SocketChannel.open(UnixDomainSocketAddress.of(socket)).close();
                    String file = socket.getFileName().toString();
                    names.add(file.substring(0, file.length() - SUFFIX.length()));
                } catch (ConnectException stale) {
                    Files.deleteIfExists(socket);
                }
            }
        }
        return names.stream().sorted().toList();
    }

    private void requirePrivate() throws IOException {
        PosixFileAttributes found = Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (!found.isDirectory() || !found.permissions().equals(PRIVATE) || !found.owner().equals(user())) {
            throw new IOException(path + " must be a directory of yours with mode 700, because its sockets hand out"
                    + " secrets. Remove it, or set XDG_RUNTIME_DIR to another directory.");
        }
    }

    /** In a container, the user may have no name to look up. */
    private static UserPrincipal user() throws IOException {
        Path own = Files.createTempFile("longhaul-owner", "");
        try {
            return Files.getOwner(own);
        } finally {
            Files.delete(own);
        }
    }
}
