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
import java.util.stream.Stream;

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
                .flatMap(OptionChoices::of).toList();
    }

    private static Stream<SystemChoice> of(String word) {
        if (!UserPaths.isPath(word)) {
            return Stream.of(ofProject(word));
        }
        Path file = Parsers.path(PROPERTY, word);
        return Study.is(file) ? Study.read(file).candidates().stream().map(Candidate::system) : Stream.of(own(file));
    }

    /** A descriptor and the file of a Compose project or chart have no key {@code system}. */
    static boolean isDeployment(Path file) {
        return Yaml.read(file) instanceof Yaml.Mapping document && document.fields().containsKey("system");
    }

    static SystemChoice own(Path file) {
        return read(file.toString(), ProjectFiles.stem(file), Yaml.read(file), Optional.ofNullable(file.getParent()));
    }

    static SystemChoice ofProject(String word) {
        String name = Choices.oneOf(PROPERTY, word, names());
        return read(ProjectFiles.OPTIONS.file(name), name, ProjectFiles.OPTIONS.document(name).orElseThrow(),
                Optional.empty());
    }

    private static SystemChoice read(String file, String name, Yaml document, Optional<Path> folder) {
        Fields fields = Fields.of(file, "", document, KEYS);
        return read(fields, fields.text("system"), "", name, fields.text("title"), folder);
    }

    /** @param timeouts replaces the key of that name, unless it is empty */
    static SystemChoice read(Fields fields, String wanted, String timeouts, String name, String title,
            Optional<Path> folder) {
        if (wanted.equals(Cell.OWN)) {
            throw fields.error("system", "a deployment cannot use the built-in node. To place built-in"
                    + " nodes, define a topology and pass it with -Dregions.");
        }
        DescribedSystem system = DescribedSystem
                .load(UserPaths.isPath(wanted)
                        ? ProfileException.told(() -> UserPaths.find(wanted, folder)).toString()
                        : wanted)
                .called(name, title).withSysctls(SysctlForms.read(fields));
        if (system.isBuiltIn() && fields.has(SysctlForms.KEY)) {
            throw fields.error(SysctlForms.KEY, SysctlForms.NOT_BUILT_IN);
        }
        if (system.descriptor().packaging().placesNodes() && fields.has("nodes")) {
            throw fields.error("nodes", "the key 'regions' in " + wanted + " places the services. Remove 'nodes'.");
        }
        return new SystemChoice(Optional.of(system),
                List.of(timeouts.isEmpty() ? setting(system, fields) : SystemChoices.setting(system, timeouts)),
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
