package dev.longhaul.regions;

import dev.longhaul.text.BadFile;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.TextFile;
import dev.longhaul.text.UserPaths;
import dev.longhaul.text.yaml.ProfileException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Where profiles and matrices are found: packed on the class path, in a checkout, or at a path of the reader's own. */
final class ProfileFiles {

    static final List<String> BUILT_IN = List.of("single-zone", "three-az", "azure-eu-3", "aws-us-3", "us-eu-ap",
            "global-5");

    private static final int MOST_BYTES = 4 << 20;
    /** Tables are read whole. Ping logs have no such limit. */
    private static final int MOST_TABLE_BYTES = 64 << 20;
    private static final String YAML = ".yaml";

    private ProfileFiles() {
    }

    /**
     * A file that was found.
     *
     * @param label how errors call it
     * @param name its name without folders and ending
     * @param folder where it lies; empty when it was packed
     * @param loaded the text, unless the file is large
     * @param large the path of a file that is read only on demand
     */
    record Found(String label, String name, Optional<Path> folder, String loaded, Optional<Path> large) {
        Found(String label, String name, Optional<Path> folder, String text) {
            this(label, name, folder, text, Optional.empty());
        }

        String text() {
            if (large.filter(path -> path.toFile().length() > MOST_TABLE_BYTES).isPresent()) {
                throw new ProfileException(label + ": the table exceeds the limit of " + (MOST_TABLE_BYTES >> 20)
                        + " MiB. Split it into several files, use a shorter period, or pass ping's own output.");
            }
            return large.map(path -> ProfileException.told(() -> TextFile.read(path, MOST_TABLE_BYTES))).orElse(loaded);
        }

        void forEachLine(Consumer<String> action) {
            try {
                large.ifPresentOrElse(path -> TextFile.forEachLine(path, action), () -> loaded.lines().forEach(action));
            } catch (BadFile unreadable) {
                throw new ProfileException(unreadable.getMessage());
            }
        }
    }

    static List<String> names() {
        List<String> names = new ArrayList<>(BUILT_IN);
        for (Path folder : folders()) {
            try (Stream<Path> files = Files.list(folder)) {
                files.map(file -> file.getFileName().toString()).filter(file -> file.endsWith(YAML))
                        .map(ProfileFiles::stem).filter(name -> !names.contains(name)).sorted().forEach(names::add);
            } catch (IOException e) {
                throw new ProfileException(folder + ": cannot list this directory. Check its permissions.");
            }
        }
        return List.copyOf(names);
    }

    /** @param beside folder of the file that names it; empty if it has none */
    static Found profile(String nameOrPath, Optional<Path> beside) {
        if (UserPaths.isPath(nameOrPath)) {
            Path path = ProfileException.told(() -> UserPaths.find(nameOrPath, beside));
            if (!Files.exists(path)) {
                throw new ProfileException(nameOrPath + ": no such file" + beside.map(
                        folder -> " next to the file that refers to it or in the current directory").orElse("")
                        + ". Check the path, or use a built-in topology: " + String.join(", ", names()));
            }
            return file(path);
        }
        Optional<Found> packed = packed("profiles/", nameOrPath + YAML);
        if (packed.isPresent()) {
            return packed.get();
        }
        for (Path folder : folders()) {
            Path path = folder.resolve(nameOrPath + YAML);
            if (Files.isRegularFile(path)) {
                return file(path);
            }
        }
        throw new ProfileException("unknown topology '" + nameOrPath + "'" + Nearest.hint(nameOrPath, names())
                + " (use one of " + String.join(", ", names()) + ", or the path of a YAML file)");
    }

    /** The matrix that a profile names: beside the profile, in {@code ../data} of it, packed, or where the command was called. */
    static Optional<Found> matrix(Found profile, String name) {
        Path path = ProfileException.told(() -> UserPaths.of(name));
        if (profile.folder().isPresent()) {
            Path folder = profile.folder().get();
            for (Path near : List.of(folder.resolve(path), folder.resolve("../data").resolve(path).normalize())) {
                if (Files.isRegularFile(near)) {
                    return Optional.of(measurements(near));
                }
            }
        }
        return packed("data/", name)
                .or(() -> Optional.of(UserPaths.find(name)).filter(Files::isRegularFile)
                        .map(ProfileFiles::measurements));
    }

    /** A matrix that Longhaul ships, whatever files of that name the user has. */
    static Found builtInMatrix(String name) {
        return packed("data/", name).orElseThrow();
    }

    /** Folders of a checkout that may hold profiles: seen from its root and from one of its modules. */
    private static List<Path> folders() {
        return Stream.of(Path.of("regions", "profiles"), Path.of("..", "regions", "profiles"))
                .filter(Files::isDirectory).limit(1).toList();
    }

    private static Found measurements(Path path) {
        return path.toFile().length() <= MOST_BYTES
                ? file(path)
                : new Found(path.toString(), stem(path.getFileName().toString()),
                        Optional.of(path.toAbsolutePath().getParent()), "", Optional.of(path));
    }

    static Found file(Path path) {
        String text = ProfileException.told(() -> TextFile.read(path, MOST_BYTES));
        return new Found(path.toString(), stem(path.getFileName().toString()),
                Optional.of(path.toAbsolutePath().getParent()), text);
    }

    private static Optional<Found> packed(String folder, String file) {
        try (InputStream in = file.contains("/") ? null : World.class.getResourceAsStream(folder + file)) {
            if (in == null) {
                return Optional.empty();
            }
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return Optional.of(new Found("regions/" + folder + file, stem(file), Optional.empty(), text));
        } catch (IOException e) {
            throw new UncheckedIOException(folder + file + ": cannot read this built-in resource", e);
        }
    }

    private static String stem(String file) {
        int dot = file.lastIndexOf('.');
        return dot > 0 ? file.substring(0, dot) : file;
    }
}
