package dev.longhaul.chaos.product.descriptor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.text.yaml.Yaml;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ProjectFilesTest {
    /** Who has the jar alone has the same choice as in a checkout. */
    @Test
    void everyFileOfACheckoutIsPacked() {
        for (ProjectFiles files : List.of(ProjectFiles.OPTIONS, SystemFiles.FILES)) {
            assertEquals(Set.copyOf(files.packed()), Set.copyOf(files.names()));
            for (String name : files.packed()) {
                assertEquals(Yaml.read(Path.of(files.folder(), name + ".yaml")).toString(),
                        Yaml.parse(name, files.packedText(name)).toString(), name);
            }
        }
    }
}
