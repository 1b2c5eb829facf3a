package dev.longhaul.chaos.product.protocol;

import dev.longhaul.chaos.container.ClientLaunch;
import dev.longhaul.chaos.product.descriptor.ClientProgram;
import dev.longhaul.chaos.product.descriptor.DescriptorFailure;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What the container of a client program needs from the host. It is copied, because the engine may be remote. */
final class ProgramFiles {
    private static final long MAX_BYTES = 256L << 20;
    private static final int MAX_FILES = 20_000;

    private final ClientProgram program;
    private final List<String> command;
    private final Map<String, Path> files = new TreeMap<>();
    private final List<String> classPath = new ArrayList<>();
    private long bytes;

    /**
     * Collects the files. A Java source file is compiled here, because a Java runtime has no compiler.
     *
     * @param libraries the class path on the host
     * @throws DescriptorFailure if a file cannot be read or compiled, or if the files are too large
     */
    ProgramFiles(ClientProgram program, String libraries, Path cache) {
        this.program = program;
        command = new ArrayList<>(program.command());
        program.copy().forEach(name -> add(name, program.file(name).normalize()));
        JavaSource.named(program).ifPresent(source -> {
            JavaClasses compiled = JavaClasses.compile(program, JavaSource.file(program, source, cache), libraries,
                    cache);
            command.set(command.indexOf(source), compiled.mainClass());
            addToClassPath(compiled.folder());
        });
        Stream.of(libraries.split(File.pathSeparator)).filter(jar -> !jar.isEmpty()).map(Path::of)
                .forEach(this::addToClassPath);
    }

    /** What the host lacks to collect the files; empty if nothing. */
    static Optional<String> missing(ClientProgram program, boolean hasCompiler) {
        return program.copy().stream().map(program::file).filter(Files::notExists).findFirst()
                .map(file -> "the file " + file + " does not exist. List under 'copy' only files and directories that"
                        + " are in the descriptor's directory.")
                .or(() -> JavaSource.named(program).filter(source -> !hasCompiler).map(JavaSource::noCompiler));
    }

    private void addToClassPath(Path entry) {
        String name = ".longhaul/" + classPath.size() + "-" + entry.getFileName();
        add(name, entry);
        classPath.add(ClientLaunch.FOLDER + "/" + name);
    }

    private void add(String name, Path source) {
        try (Stream<Path> found = Files.walk(source, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : (Iterable<Path>) found.filter(Files::isRegularFile)::iterator) {
                bytes += Files.size(file);
                files.put(Path.of(name).resolve(source.relativize(file)).normalize().toString(), file);
                if (bytes > MAX_BYTES || files.size() > MAX_FILES) {
                    throw new DescriptorFailure(program.place(), "the program's files and libraries exceed "
                            + (MAX_BYTES >> 20) + " MiB or " + MAX_FILES + " files. Put them into its image.");
                }
            }
        } catch (IOException | UncheckedIOException unreadable) {
            throw new DescriptorFailure(program.place(), "cannot read " + source + " (" + unreadable + ")");
        }
    }

    ClientLaunch launch(Map<String, String> variables) {
        Map<String, String> environment = new HashMap<>(variables);
        if (!classPath.isEmpty()) {
            environment.merge("CLASSPATH", String.join(":", classPath), (own, copied) -> own + ":" + copied);
        }
        return new ClientLaunch(program.images(), command, environment, files);
    }
}
