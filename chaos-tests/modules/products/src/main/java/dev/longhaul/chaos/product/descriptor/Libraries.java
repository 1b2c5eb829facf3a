package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.text.UserPaths;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Jars with which a system is asked: its JDBC driver, or what a program of clients in Java needs.
 *
 * @param named each by its path, or by Maven coordinates, which a run fetches with their dependencies
 * @param folder as seen from which paths are written; empty: from where the run was started
 * @param place where the descriptor names them, as messages begin
 * @param vendored a folder beside the descriptor that replaces the download if it has the jars
 */
public record Libraries(List<String> named, Optional<Path> folder, String place, Optional<String> vendored) {
    private static final Pattern COORDINATES = Pattern.compile("([\\w.-]{2,}):([\\w.-]+):([\\w.-]+)");

    public Libraries {
        named = List.copyOf(named);
    }

    /** Without a vendored folder. */
    public Libraries(List<String> named, Optional<Path> folder, String place) {
        this(named, folder, place, Optional.empty());
    }

    /** The same, where the files are that it names. */
    Libraries in(Path itsFolder) {
        return new Libraries(named, Optional.of(itsFolder), place, vendored);
    }

    /** The same without those that would be fetched. */
    Libraries local() {
        return new Libraries(named.stream().filter(name -> !isFetched(name)).toList(), folder, place);
    }

    /** The first that is neither there nor can be fetched, and how to come by it; empty if there is none. */
    public Optional<String> missing() {
        return missing(LibraryCache.USERS);
    }

    Optional<String> missing(LibraryCache cache) {
        return local().named.stream().filter(name -> !Files.isRegularFile(file(name))).findFirst()
                .map(name -> COORDINATES.matcher(name).matches()
                        ? "the snapshot " + name + " is not in Maven's local repository; install it with 'mvn install'"
                        : "the file " + file(name) + " does not exist. Specify the path of a jar, or Maven coordinates"
                                + " such as org.mariadb.jdbc:mariadb-java-client:3.5.3")
                .or(() -> toFetch(cache).isEmpty() || isInRepository()
                        ? Optional.empty()
                        : cache.obstacle(coordinates()))
                .map(this::placed);
    }

    /** The coordinates that a run still has to fetch. */
    public List<String> toFetch() {
        return toFetch(LibraryCache.USERS);
    }

    private List<String> toFetch(LibraryCache cache) {
        return fetched(cache).isEmpty() ? coordinates() : List.of();
    }

    /** Fetches what is not there yet; returns why that failed. */
    Optional<String> fetch(LibraryCache cache) {
        Optional<String> failure = toFetch(cache).isEmpty() ? Optional.empty() : cache.fetch(coordinates());
        if (failure.isPresent() && isInRepository()) {
            cache.warnOnce(failure.get() + ". Using the named jars from Maven's local repository instead, without"
                    + " their dependencies.");
            return Optional.empty();
        }
        return failure.map(this::placed);
    }

    /** As Java takes it. */
    public String classPath() {
        return classPath("");
    }

    /** The same with a further class path, which takes precedence over fetched jars. */
    public String classPath(String further) {
        return classPath(further, LibraryCache.USERS);
    }

    String classPath(String further, LibraryCache cache) {
        List<Path> fetched = fetched(cache);
        Stream<Path> last = fetched.isEmpty() ? coordinates().stream().map(this::file) : fetched.stream();
        return Stream.of(local().named.stream().map(this::file).map(Path::toString), Stream.of(further),
                last.map(Path::toString)).flatMap(entries -> entries).filter(entry -> !entry.isEmpty())
                .collect(Collectors.joining(File.pathSeparator));
    }

    private String placed(String problem) {
        return "cannot be tested: " + place + ": " + problem;
    }

    private List<String> coordinates() {
        return named.stream().filter(Libraries::isFetched).toList();
    }

    /** A snapshot changes under the same name, so a cached copy would go stale. */
    private static boolean isFetched(String name) {
        return COORDINATES.matcher(name).matches() && !name.endsWith("-SNAPSHOT");
    }

    private List<Path> fetched(LibraryCache cache) {
        if (coordinates().isEmpty()) {
            return List.of();
        }
        return folder.flatMap(own -> vendored.map(own::resolve)).map(LibraryCache::jars).filter(this::hasAll)
                .orElseGet(() -> LibraryCache.jars(cache.folder(coordinates())));
    }

    /** A folder with unrelated jars, such as the {@code lib} of another project, is not a vendored copy. */
    private boolean hasAll(List<Path> jars) {
        return coordinates().stream().map(name -> name.split(":")[1] + "-").allMatch(
                artifact -> jars.stream().anyMatch(jar -> jar.getFileName().toString().contains(artifact)));
    }

    private boolean isInRepository() {
        return coordinates().stream().map(this::file).allMatch(Files::isRegularFile);
    }

    private Path file(String name) {
        Matcher coordinates = COORDINATES.matcher(name);
        if (!coordinates.matches()) {
            return folder.orElse(Path.of("")).toAbsolutePath().resolve(UserPaths.of(name)).normalize();
        }
        String artifact = coordinates.group(2);
        String version = coordinates.group(3);
        return repository().resolve(coordinates.group(1).replace('.', '/')).resolve(artifact).resolve(version)
                .resolve(artifact + "-" + version + ".jar");
    }

    /** Where Maven keeps what it has fetched. */
    private static Path repository() {
        return Optional.ofNullable(System.getProperty("maven.repo.local")).map(Path::of)
                .orElseGet(() -> Path.of(System.getProperty("user.home"), ".m2", "repository"));
    }
}
