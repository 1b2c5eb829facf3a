package dev.longhaul.chaos.runner.host;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Identifies a build by a hash of its sources. Unlike a commit, that needs no Git, covers uncommitted changes, and is
 * the same for commits that change only docs or tests. Maven stores the hash beside this class.
 */
public final class BuildId {
    private static final String RESOURCE = "build-id";
    private static final int DIGITS = 12;
    private static final List<String> MODULES = List.of("", "regions/text", "node", "regions", "results",
            "chaos-tests", "chaos-tests/modules");
    /** The parts of a module that end up in a jar. */
    private static final List<String> SOURCES = List.of("pom.xml", "src/main", "systems", "profiles", "data",
            "Dockerfile", "jvm.options");

    private BuildId() {
    }

    /** @param args the root of the checkout, and the directory of this module's classes */
    public static void main(String[] args) throws IOException, NoSuchAlgorithmException {
        Files.writeString(Path.of(args[1], BuildId.class.getPackageName().split("\\.")).resolve(RESOURCE),
                of(Path.of(args[0])));
    }

    /** Returns "unknown" for classes that Maven did not build. */
    public static String current() {
        try (InputStream stored = BuildId.class.getResourceAsStream(RESOURCE)) {
            return stored == null ? "unknown" : new String(stored.readAllBytes(), StandardCharsets.US_ASCII);
        } catch (IOException damaged) {
            throw new UncheckedIOException(damaged);
        }
    }

    static String of(Path root) throws IOException, NoSuchAlgorithmException {
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        for (String name : sources(root)) {
            byte[] content = Files.readAllBytes(root.resolve(name));
            digest.update((name + " " + content.length + "\n").getBytes(StandardCharsets.UTF_8));
            digest.update(content);
        }
        return HexFormat.of().formatHex(digest.digest()).substring(0, DIGITS);
    }

    /** Skips hidden files and backups, which editors and file managers leave behind. */
    private static Set<String> sources(Path root) throws IOException {
        List<Path> modules = new ArrayList<>(MODULES.stream().map(root::resolve).toList());
        for (String parent : List.of("results/modules", "chaos-tests/modules")) {
            try (Stream<Path> nested = Files.list(root.resolve(parent))) {
                nested.forEach(modules::add);
            }
        }
        Set<String> names = new TreeSet<>();
        for (Path source : modules.stream().flatMap(module -> SOURCES.stream().map(module::resolve))
                .filter(Files::exists).toList()) {
            try (Stream<Path> files = Files.walk(source)) {
                files.filter(Files::isRegularFile)
                        .map(file -> root.relativize(file).toString().replace(File.separatorChar, '/'))
                        .filter(name -> !name.contains("/.") && !name.endsWith("~")).forEach(names::add);
            }
        }
        return names;
    }
}
