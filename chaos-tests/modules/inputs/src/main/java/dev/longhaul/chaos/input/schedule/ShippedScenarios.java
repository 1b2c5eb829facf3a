package dev.longhaul.chaos.input.schedule;

import dev.longhaul.chaos.product.descriptor.ProjectFiles;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.UserPaths;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The scenarios that {@code longhaul run NAME} finds without a checkout. A file of the same name takes precedence. */
final class ShippedScenarios {

    static final ProjectFiles FILES = new ProjectFiles("scenarios",
            List.of("bad-disk", "blocked-audit", "dcs-outage", "instance-refresh", "instance-refresh-vault",
                    "lost-key-server",
                    "lost-quorum", "manual-unseal", "replace-members"));

    private ShippedScenarios() {
    }

    static Yaml read(Path file) {
        String name = file.toString();
        if (Files.isRegularFile(file) || UserPaths.isPath(name)) {
            return Yaml.read(file);
        }
        return Optional.of(name).filter(FILES.packed()::contains).flatMap(FILES::document)
                .orElseThrow(() -> new ProfileException(
                        name + ": no such file or scenario" + Nearest.hint(name, FILES.packed())
                                + " (scenarios: " + String.join(", ", FILES.packed()) + ")"));
    }
}
