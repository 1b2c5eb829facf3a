package dev.longhaul.chaos.input;

import dev.longhaul.chaos.input.layout.SitePlan;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.descriptor.ProjectFiles;
import dev.longhaul.chaos.product.descriptor.SysctlForms;
import dev.longhaul.chaos.product.tuning.StatedSetting;
import dev.longhaul.regions.ProcessSites;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.SystemRecord.Setting.Source;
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
    static final String SYSTEM = "system";
    private static final String ALL = "all";
    private static final List<String> KEYS = List.of("title", SYSTEM, ProcessChoices.VERSION, "timeouts",
            ProcessSites.KEY, ProcessSites.NODES, SysctlForms.KEY, StatedSetting.KEY);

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
        return Yaml.read(file) instanceof Yaml.Mapping document && document.fields().containsKey(SYSTEM);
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
        SystemChoice base = base(fields, fields.text(SYSTEM), folder).called(name, fields.text("title"));
        return withKeys(base, fields, Source.SHIPPED);
    }

    /**
     * Returns what the key {@code system} names: a product, a shipped deployment or a descriptor file.
     *
     * @param fields where the word stands
     */
    static SystemChoice base(Fields fields, String word, Optional<Path> folder) {
        if (word.equalsIgnoreCase(Cell.OWN)) {
            throw fields.error(SYSTEM, "a deployment cannot use the built-in node. To place built-in"
                    + " nodes, define a topology and pass it with -Dregions.");
        }
        Optional<String> product = Choices.find(word, SystemChoices.allNames());
        if (product.isEmpty() && Choices.find(word, names()).isPresent()) {
            return ofProject(word);
        }
        DescribedSystem system = DescribedSystem.load(UserPaths.isPath(word)
                ? ProfileException.told(() -> UserPaths.find(word, folder)).toString()
                : product.orElse(word));
        return new SystemChoice(Optional.of(system), List.of(SystemChoices.setting(system, SystemChoices.SHIPPED)),
                Optional.of(SitePlan.NONE));
    }

    /** Returns a product or a deployment as the keys of a deployment or a candidate change it. */
    static SystemChoice withKeys(SystemChoice base, Fields fields, Source source) {
        DescribedSystem system = ProcessChoices.withVersions(fields, base.described().orElseThrow())
                .withSysctls(SysctlForms.read(fields));
        if (system.isBuiltIn() && fields.has(SysctlForms.KEY)) {
            throw fields.error(SysctlForms.KEY, SysctlForms.NOT_BUILT_IN);
        }
        List<Timeouts> timeouts = fields.has("timeouts") ? List.of(setting(system, fields)) : base.timeouts();
        SitePlan sites = base.option().orElseThrow().with(ProcessChoices.sites(fields, system.descriptor()));
        return SettingChoices.apply(new SystemChoice(Optional.of(system), timeouts, Optional.of(sites)), fields,
                source);
    }

    private static Timeouts setting(DescribedSystem system, Fields fields) {
        try {
            return SystemChoices.setting(system, fields.text("timeouts"));
        } catch (BadChoice wrong) {
            throw fields.error("timeouts", "'" + wrong.value() + "': " + wrong.cure());
        }
    }
}
