package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.container.HostCommand;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Fetches libraries and their dependencies into the user's cache. Maven does the work, so the user's mirrors, proxies
 * and credentials apply. A folder gets its final name only when it is complete.
 */
final class LibraryCache {
    static final LibraryCache USERS = new LibraryCache(UserCache.folder().resolve("libraries"), findMaven(),
            line -> System.err.println(line));
    private static final String GOAL = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies";
    private static final long WITHIN_MINUTES = 10;
    private static final int MOST_SHOWN = 500;
    private static final String POM = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>dev.longhaul</groupId>
              <artifactId>client-libraries</artifactId>
              <version>1</version>
              <dependencies>
            %s  </dependencies>
            </project>
            """;
    private static final String DEPENDENCY = "    <dependency><groupId>%s</groupId><artifactId>%s</artifactId>"
            + "<version>%s</version></dependency>\n";

    private final Path root;
    private final Optional<Path> maven;
    private final Consumer<String> console;
    /** A run starts many clusters, and must not wait for a failing download before each. */
    private final Map<List<String>, Optional<String>> failures = new HashMap<>();
    private final Set<String> warned = new HashSet<>();

    LibraryCache(Path root, Optional<Path> maven, Consumer<String> console) {
        this.root = root;
        this.maven = maven;
        this.console = console;
    }

    private static Optional<Path> findMaven() {
        Stream<Path> homes = Stream.ofNullable(System.getenv("MAVEN_HOME")).map(home -> Path.of(home, "bin"));
        Stream<Path> path = Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .filter(folder -> !folder.isEmpty()).map(Path::of);
        return Stream.concat(homes, path).map(folder -> folder.resolve("mvn").toAbsolutePath())
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file)).findFirst();
    }

    /** Where the jars of these coordinates are, or will be. */
    Path folder(List<String> coordinates) {
        return root.resolve(coordinates.get(0).split(":")[1] + "-" + UserCache.digest(String.join(" ", coordinates)));
    }

    /** The jars in a folder; none if it does not exist. */
    static List<Path> jars(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
        } catch (IOException absent) {
            return List.of();
        }
    }

    /** Why these cannot be fetched, as far as that is known without trying. */
    Optional<String> obstacle(List<String> coordinates) {
        return maven.isPresent()
                ? Optional.empty()
                : Optional.of("Maven is needed to fetch " + String.join(", ", coordinates) + ", and 'mvn' is neither"
                        + " in PATH nor in MAVEN_HOME. Install Maven 3.10 or later, or put these jars and their"
                        + " dependencies into " + folder(coordinates));
    }

    /** Returns why the libraries could not be fetched; empty if they are in the cache now. */
    synchronized Optional<String> fetch(List<String> coordinates) {
        if (!jars(folder(coordinates)).isEmpty()) {
            return Optional.empty();
        }
        if (failures.getOrDefault(coordinates, Optional.empty()).isEmpty()) {
            failures.put(coordinates, obstacle(coordinates).or(() -> fetchInTurn(coordinates)));
        }
        return failures.get(coordinates);
    }

    /** One lock covers all entries, because Maven's local repository is not safe for concurrent downloads. */
    private Optional<String> fetchInTurn(List<String> coordinates) {
        Path folder = folder(coordinates);
        console.accept("Fetching " + String.join(", ", coordinates) + " with Maven into " + folder);
        try (FileChannel lock = FileChannel.open(Files.createDirectories(root).resolve("lock"),
                StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (lock.tryLock() == null) {
                console.accept("Waiting for another run that is fetching libraries.");
                lock.lock();
            }
            return jars(folder).isEmpty() ? download(coordinates, folder) : Optional.empty();
        } catch (IOException unwritable) {
            return Optional.of(UserCache.unwritable(root, unwritable));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SystemFailure("interrupted while fetching " + String.join(", ", coordinates), interrupted);
        }
    }

    private Optional<String> download(List<String> coordinates, Path folder) throws IOException, InterruptedException {
        Path draft = Files.createDirectories(folder.resolveSibling(folder.getFileName() + ".partial"));
        for (Path leftOver : jars(draft)) {
            Files.delete(leftOver);
        }
        Files.writeString(draft.resolve("pom.xml"), POM.formatted(coordinates.stream()
                .map(one -> DEPENDENCY.formatted((Object[]) one.split(":"))).collect(Collectors.joining())));
        Path log = draft.resolve("maven.log");
        Optional<String> failure = runMaven(draft, log);
        if (failure.isEmpty()) {
            Files.delete(draft.resolve("pom.xml"));
            Files.delete(log);
            Files.deleteIfExists(folder);
            Files.move(draft, folder, StandardCopyOption.ATOMIC_MOVE);
        }
        return failure.map(why -> "Maven could not fetch " + String.join(", ", coordinates) + ": " + why
                + ". Check the coordinates, the network and the mirror in ~/.m2/settings.xml. Maven's output is in "
                + log);
    }

    private Optional<String> runMaven(Path draft, Path log) throws IOException, InterruptedException {
        // -U: Maven would otherwise repeat an earlier failure for a day without trying again.
        List<String> command = new ArrayList<>(List.of(maven.orElseThrow().toString(), "-B", "-ntp", "-U", GOAL,
                "-DincludeScope=runtime", "-Dmdep.prependGroupId=true", "-DoutputDirectory=" + draft));
        Optional.ofNullable(System.getProperty("maven.repo.local"))
                .ifPresent(local -> command.add("-Dmaven.repo.local=" + Path.of(local).toAbsolutePath()));
        ProcessBuilder builder = new ProcessBuilder(command).directory(draft.toFile()).redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putIfAbsent("JAVA_HOME", System.getProperty("java.home"));
        int status;
        try {
            status = HostCommand.run(builder, Duration.ofMinutes(WITHIN_MINUTES)).status();
        } catch (TimeoutException hung) {
            return Optional.of("it did not finish within " + WITHIN_MINUTES + " minutes");
        }
        if (status == 0) {
            return jars(draft).isEmpty() ? Optional.of("it found no jar") : Optional.empty();
        }
        return Optional.of(firstError(log).orElse("it exited with status " + status));
    }

    private static Optional<String> firstError(Path log) throws IOException {
        return new String(Files.readAllBytes(log), StandardCharsets.UTF_8).lines()
                .map(line -> line.replaceAll("\\e\\[[\\d;]*m", "")).filter(line -> line.startsWith("[ERROR] "))
                .map(line -> line.replaceFirst("^\\[ERROR] (.*client-libraries:jar:1:? ?)?", "")
                        .replace(" -> [Help 1]", "").replaceAll("://[^/@\\s]+@", "://").strip())
                .filter(line -> !line.isEmpty()).findFirst()
                .map(line -> line.substring(0, Math.min(line.length(), MOST_SHOWN)));
    }

    synchronized void warnOnce(String text) {
        if (warned.add(text)) {
            console.accept(text);
        }
    }
}
