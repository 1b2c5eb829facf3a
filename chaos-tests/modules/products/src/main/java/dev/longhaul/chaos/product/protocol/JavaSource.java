package dev.longhaul.chaos.product.protocol;

import dev.longhaul.chaos.product.descriptor.ClientProgram;
import dev.longhaul.chaos.product.descriptor.DescriptorFailure;
import dev.longhaul.chaos.product.descriptor.UserCache;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleFinder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Client programs that {@code java} runs from a source file. The shipped ones are packed in Longhaul's jar. */
final class JavaSource {
    private static final Pattern FILE = Pattern.compile("\\w+\\.java");
    private static final String PACKED = "/dev/longhaul/chaos/product/descriptor/clients/";
    private static final Path OWN_JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

    private JavaSource() {
    }

    static boolean hasCompiler() {
        return ModuleFinder.ofSystem().find("jdk.compiler").isPresent();
    }

    /** The shipped source file that the command names, if any. */
    private static Optional<String> shipped(ClientProgram program) {
        return program.command().stream().filter(word -> program.command().get(0).equals("java"))
                .filter(word -> FILE.matcher(word).matches() && JavaSource.class.getResource(PACKED + word) != null)
                .findFirst();
    }

    /** The source file that the command passes to {@code java}, if any. */
    static Optional<String> named(ClientProgram program) {
        return program.command().stream().filter(word -> program.command().get(0).matches("(.*/)?java"))
                .filter(word -> word.endsWith(".java")).findFirst();
    }

    /** Where that source file is on the host, after unpacking it if it is a shipped one. */
    static Path file(ClientProgram program, String source, Path cache) {
        return program.file(unpacked(program, cache).command().get(program.command().indexOf(source)));
    }

    /** A shipped client runs on Longhaul's own JDK, since the {@code java} in PATH may be older or absent. */
    static ClientProgram onOwnJdk(ClientProgram program) {
        return shipped(program).isPresent() && hasCompiler() ? replaced(program, "java", OWN_JAVA) : program;
    }

    /** Unpacks a shipped client into the cache, unless the descriptor's folder has a file of that name. */
    static ClientProgram unpacked(ClientProgram program, Path cache) {
        return shipped(program)
                .filter(name -> program.folder().filter(folder -> Files.exists(folder.resolve(name))).isEmpty())
                .map(name -> replaced(onOwnJdk(program), name, unpack(name, cache)))
                .orElseGet(() -> onOwnJdk(program));
    }

    private static ClientProgram replaced(ClientProgram program, String word, Path file) {
        List<String> command = new ArrayList<>(program.command());
        command.set(command.indexOf(word), file.toString());
        return new ClientProgram(command, program.environment(), program.folder(), program.place());
    }

    private static Path unpack(String name, Path cache) {
        try (InputStream packed = JavaSource.class.getResourceAsStream(PACKED + name)) {
            String source = new String(packed.readAllBytes(), StandardCharsets.UTF_8);
            Path file = cache.resolve("clients").resolve(UserCache.digest(source)).resolve(name);
            if (!Files.exists(file)) {
                Path draft = Files.createTempFile(Files.createDirectories(file.getParent()), name, ".partial");
                Files.move(Files.writeString(draft, source), file, StandardCopyOption.ATOMIC_MOVE);
            }
            return file;
        } catch (IOException unwritable) {
            throw new DescriptorFailure(UserCache.unwritable(cache, unwritable));
        }
    }

    /**
     * Reports a source file that would run on this Java although it has no compiler.
     *
     * @param java the program that the command starts
     */
    static Optional<String> needsJdk(ClientProgram program, Path java, boolean hasCompiler) {
        return program.command().stream().filter(word -> word.endsWith(".java") && !hasCompiler && isOwn(java))
                .findFirst().map(JavaSource::noCompiler);
    }

    static String noCompiler(String source) {
        return source + " runs from source, but the Java in " + OWN_JAVA.getParent()
                + " has no compiler. Install a JDK 25 or later, and point JAVA_HOME at it";
    }

    private static boolean isOwn(Path java) {
        try {
            return Files.isSameFile(java, OWN_JAVA);
        } catch (IOException gone) {
            return false;
        }
    }
}
