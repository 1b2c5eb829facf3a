package dev.longhaul.chaos;

import java.io.IOException;
import java.lang.annotation.Annotation;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** The stored list of released types, each with the lines of {@link PublicApi} that must stay true. */
final class ApiList {
    private static final Path FILE = Path.of("src/test/resources/released/api.txt");

    private ApiList() {
    }

    static Map<String, Set<String>> read() throws IOException {
        Map<String, Set<String>> types = new TreeMap<>();
        Set<String> lines = Set.of();
        for (String line : Files.readAllLines(FILE)) {
            if (line.startsWith(" ")) {
                lines.add(line.strip());
            } else {
                lines = new TreeSet<>();
                types.put(line, lines);
            }
        }
        return types;
    }

    static void write(Map<String, Set<String>> types) throws IOException {
        List<String> lines = new ArrayList<>();
        types.forEach((name, facts) -> {
            lines.add(name);
            facts.forEach(fact -> lines.add(" " + fact));
        });
        Files.write(FILE, lines);
    }

    /** Adds a release's types to the list, except internal types and the members that mention one. */
    static void add(Map<String, Set<String>> list, List<Class<?>> release) {
        Set<String> internal = release.stream().filter(ApiList::isInternal).map(Class::getName)
                .collect(Collectors.toSet());
        for (Class<?> type : release) {
            if (PublicApi.isOpen(type) && !internal.contains(type.getName())) {
                Set<String> lines = PublicApi.of(type, false);
                lines.removeIf(line -> Stream.of(line.split("[^\\w.$]+")).anyMatch(internal::contains));
                list.computeIfAbsent(type.getName(), name -> new TreeSet<>()).addAll(lines);
            }
        }
    }

    /** Whether the type or an enclosing type is marked {@code @API(status = INTERNAL)}. */
    static boolean isInternal(Class<?> type) {
        return type != null && (Stream.of(type.getDeclaredAnnotations()).anyMatch(ApiList::isInternalMark)
                || isInternal(type.getDeclaringClass()));
    }

    /** Compares names, because a release's class loader has its own copy of the annotation. */
    private static boolean isInternalMark(Annotation annotation) {
        return annotation.annotationType().getName().equals(API.class.getName())
                && annotation.toString().contains("status=" + API.Status.INTERNAL);
    }

    /** The names of the classes in a jar or a directory. */
    static List<String> classNames(Path location) throws IOException {
        if (Files.isRegularFile(location)) {
            try (FileSystem jar = FileSystems.newFileSystem(location)) {
                return classNames(jar.getPath("/"));
            }
        }
        try (Stream<Path> files = Files.walk(location)) {
            return files.map(file -> location.relativize(file).toString()).filter(name -> name.endsWith(".class"))
                    .map(name -> name.replaceAll("\\.class$", "").replaceAll("[/\\\\]", ".")).toList();
        }
    }
}
