package dev.longhaul.chaos.input;

import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.descriptor.ProjectFiles;
import dev.longhaul.chaos.product.descriptor.SysctlForms;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.text.UserPaths;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What {@code -Ddeployments} takes: files that say which system, with which settings, in which regions; explained in {@code docs/guides/compare-systems.md}. */
final class OptionChoices {
    static final String PROPERTY = "deployments";
    private static final String ALL = "all";
    private static final List<String> KEYS = List.of("title", "system", "timeouts", "nodes", SysctlForms.KEY);
    private static final int MOST_NODES = 100;

    private OptionChoices() {
    }

    /** What can be named without a path. */
    static List<String> names() {
        return ProjectFiles.OPTIONS.names();
    }

    /**
     * Reads the choice.
     *
     * @param words names, paths, or {@code all}
     * @throws BadChoice if there is no such option, or its system cannot have what it says
     */
    static List<SystemChoice> of(List<String> words) {
        return (words.equals(List.of(ALL)) ? names() : words).stream()
                .map(word -> UserPaths.isPath(word) ? own(Parsers.path(PROPERTY, word)) : ofProject(word)).toList();
    }

    private static SystemChoice own(Path file) {
        return read(file.toString(), ProjectFiles.stem(file), Yaml.read(file), Optional.ofNullable(file.getParent()));
    }

    private static SystemChoice ofProject(String word) {
        String name = Choices.oneOf(PROPERTY, word, names());
        return read(ProjectFiles.OPTIONS.file(name), name, ProjectFiles.OPTIONS.document(name).orElseThrow(),
                Optional.empty());
    }

    private static SystemChoice read(String file, String name, Yaml document, Optional<Path> folder) {
        Fields fields = Fields.of(file, "", document, KEYS);
        String wanted = fields.text("system");
        if (wanted.equals(Cell.OWN)) {
            throw fields.error("system", "a deployment cannot use the built-in node. To place built-in"
                    + " nodes, define a topology and pass it with -Dregions.");
        }
        DescribedSystem system = DescribedSystem
                .load(UserPaths.isPath(wanted)
                        ? ProfileException.told(() -> UserPaths.find(wanted, folder)).toString()
                        : wanted)
                .called(name, fields.text("title")).withSysctls(SysctlForms.read(fields));
        if (system.isOwnNode() && fields.has(SysctlForms.KEY)) {
            throw fields.error(SysctlForms.KEY, SysctlForms.NOT_BUILT_IN);
        }
        if (system.descriptor().packaging().placesNodes() && fields.has("nodes")) {
            throw fields.error("nodes", "the key 'regions' in " + wanted + " places the services. Remove 'nodes'.");
        }
        return new SystemChoice(Optional.of(system), List.of(setting(system, fields)),
                Optional.of(fields.has("nodes") ? fields.texts("nodes", 1, MOST_NODES) : List.of()));
    }

    private static Timeouts setting(DescribedSystem system, Fields fields) {
        try {
            return SystemChoices.setting(system,
                    fields.has("timeouts") ? fields.text("timeouts") : SystemChoices.SHIPPED);
        } catch (BadChoice wrong) {
            throw fields.error("timeouts", "'" + wrong.value() + "': " + wrong.cure());
        }
    }
}
