package dev.longhaul.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Whoever has written a program against a release finds all again that it refers to. {@code -Dreleases=DIRECTORY,DIRECTORY} adds releases to the
 * list, from checkouts in which {@code mvn package} has run.
 */
class ReleasedApiTest {
    private static final String OTHER_TYPE = "d61066d1 gives a Workload by this name, and a class can have but one";
    /** What is not there again, and why. */
    private static final Map<String, String> GONE = Map.of(
            "dev.longhaul.chaos.scenario.Plan$CellPlan: dev.longhaul.chaos.workload.Workload$Kind workload()",
            OTHER_TYPE,
            "dev.longhaul.chaos.scenario.Selection: dev.longhaul.chaos.workload.Workload$Kind workload()", OTHER_TYPE,
            "dev.longhaul.chaos.scenario.Trials: dev.longhaul.chaos.workload.Workload$Kind workload()", OTHER_TYPE);

    @Test
    void allThatProgramsReferToIsStillThere() throws IOException, ReflectiveOperationException {
        String releases = System.getProperty("releases");
        if (releases != null) {
            write(releases.split(","));
        }
        Map<String, Set<String>> released = ApiList.read();
        assertTrue(released.size() > 500, "the list of what was released is cut short");
        Set<String> missing = new TreeSet<>();
        for (Map.Entry<String, Set<String>> type : released.entrySet()) {
            for (String line : missing(type.getKey(), type.getValue())) {
                missing.add(type.getKey() + ": " + line);
            }
        }
        assertTrue(missing.containsAll(GONE.keySet()), "some of GONE is there again");
        missing.removeAll(GONE.keySet());
        assertEquals("", String.join("\n", missing),
                "programs written against a release need this; let it do again what it"
                        + " did, as a deprecated member that says what to use instead, or name it in GONE with the reason why none can");
    }

    private static Set<String> missing(String name, Set<String> released) {
        Class<?> type;
        try {
            type = Class.forName(name, false, ReleasedApiTest.class.getClassLoader());
        } catch (ClassNotFoundException gone) {
            return Set.of("the type itself");
        }
        if (!PublicApi.isOpen(type)) {
            return Set.of("is no longer public");
        }
        Set<String> present = PublicApi.of(type, false);
        Set<String> missing = new TreeSet<>(released);
        missing.removeAll(present);
        missing.removeAll(PublicApi.of(type, true));
        missing.removeIf(line -> line.startsWith(PublicApi.ASKS));
        present.stream().filter(line -> line.startsWith(PublicApi.ASKS) && !released.contains(line)
                && released.contains("can be extended")).forEach(missing::add);
        return missing;
    }

    private static void write(String... releases) throws IOException, ReflectiveOperationException {
        Map<String, Set<String>> list = ApiList.read();
        for (String release : releases) {
            List<Path> jars = Modules.in(Path.of(release)).stream().map(Modules::jar).toList();
            try (URLClassLoader classes = withLibraries(jars)) {
                List<Class<?>> types = new ArrayList<>();
                for (Path jar : jars) {
                    for (String name : ApiList.classNames(jar)) {
                        types.add(Class.forName(name, false, classes));
                    }
                }
                ApiList.add(list, types);
            }
        }
        ApiList.write(list);
    }

    /** Those that the present classes need were those of the releases. */
    private static URLClassLoader withLibraries(List<Path> jars) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (Path jar : jars) {
            urls.add(jar.toUri().toURL());
        }
        for (String entry : System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))
                .split(File.pathSeparator)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }
}
