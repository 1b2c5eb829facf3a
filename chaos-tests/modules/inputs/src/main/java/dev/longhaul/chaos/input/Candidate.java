package dev.longhaul.chaos.input;

import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.product.descriptor.SysctlForms;
import dev.longhaul.chaos.product.tuning.Terms;
import dev.longhaul.regions.Positions;
import dev.longhaul.regions.World;
import dev.longhaul.text.Aliases;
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
 * @param configuration the user's own file, from which it takes its timeouts
 * @param keys its keys, if the study itself has them
 */
record Candidate(SystemChoice system, Optional<ConfigurationFile> configuration, Optional<Fields> keys) {
    private static final String CONFIG = "config";
    private static final String SYSTEM = "system";
    private static final String TIMEOUTS = "timeouts";
    private static final List<String> KEYS = List.of(SYSTEM, CONFIG, TIMEOUTS, "nodes", SysctlForms.KEY);

    /** Reads a name, a path or the keys of a deployment. */
    static Candidate read(Path study, Fields all, String title, String name) {
        Optional<Path> folder = Optional.ofNullable(study.toAbsolutePath().getParent());
        try {
            if (all.value(title) instanceof Yaml.Mapping) {
                return ofKeys(all.fields(title, KEYS.toArray(String[]::new)), name, title, folder);
            }
            return ofWord(study, all, title, name);
        } catch (BadChoice wrong) {
            throw all.error(title, "'" + wrong.value() + "': " + wrong.cure());
        } catch (BadFile wrong) {
            throw wrong.getMessage().startsWith(study + ":") ? wrong : all.error(title, wrong.getMessage());
        }
    }

    private static Candidate ofWord(Path study, Fields all, String title, String name) {
        String word = all.text(title);
        Optional<Path> folder = Optional.ofNullable(study.toAbsolutePath().getParent());
        String key = SYSTEM;
        if (OptionChoices.names().contains(Aliases.WORDS.resolve(word, OptionChoices.names()))) {
            return new Candidate(OptionChoices.ofProject(word).called(name, title), Optional.empty(), Optional.empty());
        } else if (!SystemChoices.allNames().contains(word)) {
            Path file = folder.orElseThrow().resolve(word);
            if (!Files.isRegularFile(file)) {
                List<String> known = Stream.concat(OptionChoices.names().stream(), SystemChoices.names().stream())
                        .toList();
                throw all.error(title, "'" + word + "' is no deployment or product, and no file in " + folder.get()
                        + Nearest.hint(word, known)
                        + " (deployments: " + String.join(", ", Choices.preferred(OptionChoices.names())) + ")");
            }
            if (ConfigurationFile.find(file).isPresent()) {
                key = CONFIG;
            } else if (OptionChoices.isDeployment(file)) {
                return new Candidate(OptionChoices.own(file).called(name, title), Optional.empty(), Optional.empty());
            }
        }
        Yaml value = all.value(title);
        Yaml.Mapping single = new Yaml.Mapping(Map.of(key, value), Map.of(key, value.place()), value.place());
        return ofKeys(Fields.of(study.toString(), "candidates", single, KEYS), name, title, folder);
    }

    private static Candidate ofKeys(Fields keys, String name, String title, Optional<Path> folder) {
        if (!keys.has(CONFIG)) {
            return new Candidate(OptionChoices.read(keys, keys.text(SYSTEM), "", name, title, folder),
                    Optional.empty(), Optional.of(keys));
        }
        if (keys.has(TIMEOUTS)) {
            throw keys.error(TIMEOUTS, "'config' already sets the timeouts. Remove one of the two keys.");
        }
        ConfigurationFile file = ConfigurationFile.read(UserPaths.find(keys.text(CONFIG), folder));
        if (file.isRefused()) {
            throw keys.error(CONFIG, String.join(" ", file.warnings()) + " Fix: " + String.join("; ", file.fixes()));
        }
        String system = keys.has(SYSTEM) ? keys.text(SYSTEM) : file.reading().system();
        String timeouts = file.timeouts().terms();
        // Spelled out, the product's defaults override the timeouts of a tuned variant.
        if (timeouts.isEmpty() && !system.equals(file.reading().system())) {
            timeouts = Terms.text(file.reading().tuning().defaults());
        }
        if (keys.has(SYSTEM) && Differences
                .tested(file.reading(), OptionChoices.read(keys, system, "", name, title, folder)).isEmpty()) {
            throw keys.error(SYSTEM, keys.text(CONFIG) + " configures " + file.reading().tuning().title() + ", which '"
                    + system + "' does not run. Change or remove one of the two keys.");
        }
        return new Candidate(OptionChoices.read(keys, system, timeouts, name, title, folder), Optional.of(file),
                Optional.of(keys));
    }

    /** Reports how the test differs from the user's file, and marks the file's timeouts as the current ones. */
    void compare(RunConfig run) {
        Optional<SystemChoice> tested = run.systems().stream().filter(one -> one.name().equals(system.name()))
                .findFirst();
        if (keys.isPresent() && tested.isPresent()) {
            run.worlds().forEach(topology -> checkNodes(keys.get(), topology));
        }
        if (configuration.isEmpty() || tested.isEmpty()) {
            return;
        }
        ConfigurationFile file = configuration.get();
        List<String> differences = Differences.of(run, file.reading(), List.of(tested.get()));
        differences.forEach(Differences::report);
        file.warnings().stream().filter(text -> !differences.contains(text)).forEach(Warnings::add);
        run.markCurrent(system.name(), tested.get().nodeTimeouts(tested.get().timeouts().get(0)));
        run.note("Only the timing settings of " + file.file().getFileName() + " were tested. " + file.unused());
    }

    /** Unlike a deployment's file, the study knows the names of its sites, and may mean them. */
    private void checkNodes(Fields written, World topology) {
        List<String> sites = topology.nodes().stream().distinct().toList();
        if (new Positions(sites).isAmbiguous(system.option().orElse(List.of()))) {
            Doubts.raise(written.error("nodes", "these numbers can be names or positions among the sites "
                    + String.join(", ", sites) + ". Give the sites names with a letter, such as dc" + sites.getFirst()
                    + "."));
        }
    }
}
