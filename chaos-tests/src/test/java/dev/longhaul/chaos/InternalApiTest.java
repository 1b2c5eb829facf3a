package dev.longhaul.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cli.Main;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.client.LonghaulClient;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.RunReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apiguardian.api.API;
import org.junit.jupiter.api.Test;

/** A new public type outside the supported packages is marked internal, and a release promises nothing about it. */
public class InternalApiTest {
    private static final Pattern TABLE_ROW = Pattern.compile("(?m)^\\| `(dev\\.longhaul[\\w.]+)` \\|");

    /** An internal type. */
    @API(status = API.Status.INTERNAL)
    public interface Marked {
        /** Internal through its enclosing type. */
        interface Nested {}
    }

    /** A type whose annotation has another status. */
    @API(status = API.Status.STABLE)
    public interface Stable {
        default void promised() {
        }

        default void takesInternal(List<Marked> internal) {
        }
    }

    @Test
    void newPublicTypesOutsideTheSupportedPackagesAreMarkedInternal()
            throws IOException, ClassNotFoundException {
        List<String> supported = TABLE_ROW.matcher(Files.readString(Path.of("../docs/guides/junit.md"))).results()
                .map(row -> row.group(1)).toList();
        assertThat(supported).contains(Fault.class.getPackageName());
        List<String> names = new ArrayList<>();
        for (Path module : Modules.in(Path.of(".."))) {
            names.addAll(ApiList.classNames(module.resolve("target/classes")));
        }
        assertThat(names).contains(LonghaulClient.class.getName(), World.class.getName(), RunReader.class.getName(),
                Fault.class.getName(), Main.class.getName());
        names.removeAll(ApiList.read().keySet());

        List<String> unmarked = new ArrayList<>();
        for (String name : names) {
            Class<?> type = Class.forName(name, false, getClass().getClassLoader());
            if (PublicApi.isOpen(type) && !supported.contains(type.getPackageName()) && !ApiList.isInternal(type)) {
                unmarked.add(name);
            }
        }
        assertThat(unmarked).as("new public types: make each package-private, or mark it"
                + " @API(status = API.Status.INTERNAL); see CONTRIBUTING.md").isEmpty();
    }

    @Test
    void aReleaseAddsToTheListButLeavesInternalTypesOut() {
        String stable = Stable.class.getName();
        Map<String, Set<String>> list = new TreeMap<>(Map.of(stable, new TreeSet<>(Set.of("void earlier()"))));

        ApiList.add(list, List.of(Marked.class, Marked.Nested.class, Stable.class));

        assertThat(list).containsOnlyKeys(stable);
        assertThat(list.get(stable)).containsExactly("can be extended", "is an interface", "void earlier()",
                "void promised()");
    }
}
