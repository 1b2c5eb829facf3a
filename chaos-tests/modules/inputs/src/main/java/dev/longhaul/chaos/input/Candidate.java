package dev.longhaul.chaos.input;

import dev.longhaul.chaos.cluster.Companion;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.product.descriptor.ProcessKind;
import dev.longhaul.chaos.product.descriptor.SysctlForms;
import dev.longhaul.chaos.product.tuning.StatedSetting;
import dev.longhaul.regions.ProcessSites;
import dev.longhaul.regions.SpareSites;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.SystemRecord.Setting.Source;
import dev.longhaul.text.BadFile;
import dev.longhaul.text.Doubts;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.UserPaths;
import dev.longhaul.text.Warnings;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One entry under {@code candidates} in a {@link Study}.
 *
 * @param configuration the user's own file, from which it takes its settings
 */
record Candidate(SystemChoice system, Optional<ConfigurationFile> configuration, Fields keys) {
    private static final String CONFIG = "config";
    private static final String SYSTEM = OptionChoices.SYSTEM;
    private static final String TIMEOUTS = "timeouts";
    private static final List<String> KEYS = List.of(SYSTEM, ProcessChoices.VERSION, CONFIG, TIMEOUTS,
            ProcessSites.KEY, ProcessSites.NODES, SysctlForms.KEY, StatedSetting.KEY);

    /** Reads a name, a path or the keys of a deployment. */
    static Candidate read(Path study, Fields all, String title, String name) {
        Path folder = study.toAbsolutePath().getParent();
        try {
            return ofKeys(keys(study, all, title), name, title, folder);
        } catch (BadChoice wrong) {
            throw all.error(title, "'" + wrong.value() + "': " + wrong.cure());
        } catch (BadFile wrong) {
            throw wrong.getMessage().startsWith(study + ":") ? wrong : all.error(title, wrong.getMessage());
        }
    }

    /** A single word is short for the key {@code config} or {@code system}. */
    private static Fields keys(Path study, Fields all, String title) {
        Yaml value = all.value(title);
        if (value instanceof Yaml.Mapping) {
            LoadBalancers.refuseKeys(all.fields(title));
            return all.fields(title, KEYS.toArray(String[]::new));
        }
        if (!(value instanceof Yaml.Scalar scalar) || scalar.text().isBlank()) {
            throw all.error(title, "say what this candidate is, as in 'stretched' or '{system: vault}'.");
        }
        Path folder = study.toAbsolutePath().getParent();
        String word = all.text(title);
        String key = SYSTEM;
        if (!isShipped(word) && ConfigurationFile.find(file(all, title, folder)).isPresent()) {
            key = CONFIG;
        }
        Yaml.Mapping single = new Yaml.Mapping(Map.of(key, value), Map.of(key, value.place()), value.place());
        return Fields.of(study.toString(), "candidates", single, KEYS);
    }

    private static boolean isShipped(String word) {
        return Choices.find(word, SystemChoices.allNames()).isPresent()
                || Choices.find(word, OptionChoices.names()).isPresent();
    }

    /** Returns the file that a key names, if that can be a candidate. */
    private static Path file(Fields keys, String key, Path folder) {
        String word = keys.text(key);
        LoadBalancers.refuseValue(keys, key);
        Path file = UserPaths.find(word, Optional.of(folder));
        if (Files.isDirectory(file)) {
            throw keys.error(key, "'" + word + "' is a directory. Name a file in it. For a Compose project or a chart,"
                    + " that is the longhaul.yaml which 'longhaul init' writes.");
        }
        if (!Files.isRegularFile(file)) {
            throw keys.error(key, "'" + word + "' is no deployment or product, and no file in " + folder + hint(word));
        }
        if (ConfigurationFile.isCompose(file)) {
            throw keys.error(key, "'" + word + "' is a Compose file, which says nothing about sites or requests. Run"
                    + " 'longhaul init " + ConfigurationFile.word(word) + "', and name the file that it writes.");
        }
        return file;
    }

    private static String hint(String word) {
        String[] parts = word.split("[ :@]+");
        if (parts.length == 2 && isShipped(parts[0]) && parts[1].matches("v?\\d.*")) {
            return ". To choose a version, write {system: " + parts[0] + ", version: " + parts[1] + "}.";
        }
        List<String> known = Stream.concat(OptionChoices.names().stream(), SystemChoices.names().stream()).toList();
        return Nearest.hint(word, known) + " (deployments: "
                + String.join(", ", Choices.preferred(OptionChoices.names())) + "; products: 'longhaul systems')";
    }

    private static Candidate ofKeys(Fields keys, String name, String title, Path folder) {
        if (!keys.has(CONFIG)) {
            SystemChoice system = OptionChoices.withKeys(base(keys, folder).called(name, title), keys, Source.STUDY);
            return new Candidate(system, Optional.empty(), keys);
        }
        if (keys.has(TIMEOUTS)) {
            throw keys.error(TIMEOUTS, "'config' already sets the timeouts. Remove one of the two keys.");
        }
        LoadBalancers.refuseValue(keys, CONFIG);
        ConfigurationFile file = ConfigurationFile.read(UserPaths.find(keys.text(CONFIG), Optional.of(folder)));
        if (file.isRefused()) {
            throw keys.error(CONFIG, String.join(" ", file.warnings()) + " Fix: " + String.join("; ", file.fixes()));
        }
        SystemChoice base = keys.has(SYSTEM)
                ? base(keys, folder)
                : OptionChoices.base(keys, file.reading().system(), Optional.empty());
        if (keys.has(SYSTEM) && Differences.tested(file.reading(), base).isEmpty()) {
            throw keys.error(SYSTEM, keys.text(CONFIG) + " configures " + file.reading().tuning().title() + ", which '"
                    + keys.text(SYSTEM) + "' does not run. Change or remove one of the two keys.");
        }
        SystemChoice system = OptionChoices.withKeys(withFile(base, file).called(name, title), keys, Source.STUDY);
        return new Candidate(system, Optional.of(file), keys);
    }

    private static SystemChoice base(Fields keys, Path folder) {
        String word = keys.text(SYSTEM);
        if (isShipped(word)) {
            return OptionChoices.base(keys, word, Optional.empty());
        }
        Path file = file(keys, SYSTEM, folder);
        if (ConfigurationFile.find(file).isPresent()) {
            throw keys.error(SYSTEM, "'" + word + "' is a product's configuration file. Name it under 'config'.");
        }
        return OptionChoices.isDeployment(file)
                ? OptionChoices.own(file)
                : OptionChoices.base(keys, word, Optional.of(folder));
    }

    private static SystemChoice withFile(SystemChoice base, ConfigurationFile file) {
        SystemChoice system = SettingChoices.ofFile(base, file);
        return new SystemChoice(system.described(), system.timeouts(),
                base.option().map(sites -> sites.withDcsHosts(file.reading().others().lockMembers())));
    }

    /** Returns the topology with the sites that the candidate or its deployment gives to any of its processes. */
    World layout(World topology) {
        World placed = system.place(topology);
        ProcessSites sites = placed.processes();
        DescribedSystem product = system.described().orElseThrow();
        for (ProcessKind kind : product.descriptor().processes()) {
            if (!kind.followsNodes()) {
                List<String> homes = product.beside(placed).stream().filter(one -> one.kind().equals(kind.name()))
                        .map(Companion::region).toList();
                sites = sites.with(kind.name(), ProcessSites.Member.voters(homes));
            }
        }
        return placed.withProcesses(placed.name(), sites);
    }

    /** Reports how the test differs from the user's file, and marks the file's timeouts as the current ones. */
    void compare(RunConfig run) {
        Optional<SystemChoice> tested = run.systems().stream().filter(one -> one.name().equals(system.name()))
                .findFirst();
        if (tested.isPresent()) {
            run.worlds().forEach(this::checkSites);
            run.values().entries.put(system.name(), CureRecords.entry(this, run.worlds().getFirst()));
        }
        if (configuration.isEmpty() || tested.isEmpty()) {
            return;
        }
        ConfigurationFile file = configuration.get();
        List<String> differences = Differences.of(run, file.reading(), List.of(tested.get()));
        differences.forEach(Differences::report);
        file.warnings().stream().filter(text -> !differences.contains(text)).forEach(Warnings::add);
        run.markCurrent(system.name(), tested.get().nodeTimeouts(tested.get().timeouts().get(0)));
        run.note("The settings of " + file.file().getFileName() + " were tested. " + file.unused());
    }

    /** Unlike a deployment's file, the study knows the names of its sites, and may mean them. */
    private void checkSites(World topology) {
        ProcessSites written = ProcessSites.read(keys);
        SpareSites sites = new SpareSites(topology);
        for (String kind : written.kinds().keySet()) {
            if (sites.isAmbiguous(written.sites(kind))) {
                Doubts.raise(keys.error(keys.has(ProcessSites.KEY) ? ProcessSites.KEY : ProcessSites.NODES,
                        "these numbers can be names or positions among the sites " + String.join(", ", sites.usable())
                                + ". Give the sites names with a letter, such as dc" + sites.usable().getFirst()
                                + "."));
            }
        }
    }
}
