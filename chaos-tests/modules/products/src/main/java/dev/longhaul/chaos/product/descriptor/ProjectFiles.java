package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * YAML files that the project brings, to be named without a path: those of a checkout, and where there is none those packed beside this class.
 *
 * @param folder of them, in {@code chaos-tests} and on the class path
 * @param packed their names
 */
public record ProjectFiles(String folder, List<String> packed) {
    /** What {@code -Ddeployments} can name. */
    public static final ProjectFiles OPTIONS = new ProjectFiles("options", List.of("far-copy", "one-database",
            "patroni-database", "replica", "snapshots", "stretched", "stretched-tuned", "strict-database",
            "synchronous-database", "two-region-database", "witness"));
    private static final String ENDING = ".yaml";

    /** All names, first those that are always there. */
    public List<String> names() {
        List<String> names = new ArrayList<>(packed);
        checkout().ifPresent(found -> {
            try (Stream<Path> files = Files.list(found)) {
                files.filter(file -> file.toString().endsWith(ENDING)).map(ProjectFiles::stem)
                        .filter(name -> !names.contains(name)).sorted().forEach(names::add);
            } catch (IOException unreadable) {
                throw new ProfileException(found + ": cannot list the directory: " + unreadable.getMessage());
            }
        });
        return List.copyOf(names);
    }

    /** What messages call the file of this name. */
    public String file(String name) {
        return inCheckout(name).map(Path::toString).orElse(folder + "/" + name + ENDING);
    }

    /** The document of this name; empty if there is none. */
    public Optional<Yaml> document(String name) {
        return inCheckout(name).map(Yaml::read)
                .or(() -> packed.contains(name)
                        ? Optional.of(Yaml.parse(file(name), packedText(name)))
                        : Optional.empty());
    }

    String packedText(String name) {
        String file = folder + "/" + name + ENDING;
        try (InputStream in = ProjectFiles.class.getResourceAsStream(file)) {
            if (in == null) {
                throw new ProfileException(file + ": this file is missing from the Longhaul build");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new ProfileException(file + ": cannot read the file: " + unreadable.getMessage());
        }
    }

    private Optional<Path> inCheckout(String name) {
        return checkout().map(found -> found.resolve(name + ENDING)).filter(Files::isRegularFile);
    }

    /** Seen from the root of a checkout, and from one of its modules. */
    private Optional<Path> checkout() {
        return Stream.of(Path.of("chaos-tests", folder), Path.of("..", "chaos-tests", folder))
                .filter(Files::isDirectory).findFirst();
    }

    /** The name that a file gives to what is in it. */
    public static String stem(Path file) {
        return file.getFileName().toString().replaceFirst("(?i)\\.ya?ml$", "");
    }
}
