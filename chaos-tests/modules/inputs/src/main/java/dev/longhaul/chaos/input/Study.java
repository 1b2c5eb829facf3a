package dev.longhaul.chaos.input;

import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.product.descriptor.ProjectFiles;
import dev.longhaul.regions.InlineTopology;
import dev.longhaul.regions.World;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Cell;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.UserPaths;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A study file: sites, load, objectives, candidates and a time budget. It only supplies the values of properties. The
 * file itself is the value of {@code -Dregions} and {@code -Ddeployments}, which each read their own key.
 */
public final class Study {
    private static final String CANDIDATES = "candidates";
    private static final String TOPOLOGY = "topology";
    private static final String OBJECTIVES = "objectives";
    private static final List<String> KEYS = List.of("title", TOPOLOGY, "load", OBJECTIVES, "budget", CANDIDATES);

    private final Path file;
    private final Fields fields;

    private Study(Path file) {
        this.file = file;
        Yaml document = Yaml.read(file);
        LoadBalancers.refuseKeys(Fields.of(file.toString(), "", document, List.of()));
        fields = Fields.inAnySpelling(file.toString(), "", document, KEYS);
    }

    /** Returns whether a file is meant as a study, even if it misspells or lacks {@code candidates}. */
    public static boolean is(Path file) {
        if (!Files.isRegularFile(file) || !(Yaml.read(file) instanceof Yaml.Mapping document)) {
            return false;
        }
        List<String> keys = document.fields().keySet().stream().map(Choices::plain).toList();
        if (keys.stream().anyMatch(key -> Nearest.distance(key, CANDIDATES) <= 2)) {
            return true;
        }
        // A scenario has a topology too, but never without its faults.
        return keys.contains(TOPOLOGY) && !keys.contains("schedule")
                && !Collections.disjoint(keys, List.of("load", OBJECTIVES, "budget"));
    }

    static Study read(Path file) {
        return new Study(file);
    }

    /** Parses {@code -Dstudy}. */
    static Path path(String name, String text) {
        Path file = Parsers.path(name, text);
        if (!is(file)) {
            throw new BadChoice(name, text,
                    (Files.isRegularFile(file) ? "the file has no 'candidates'." : "no such file.")
                            + " To write a study file, run 'longhaul init --study'.");
        }
        return file;
    }

    /** Returns the commented file that {@code init --study} writes. */
    public static String example() throws IOException {
        try (InputStream text = Study.class.getResourceAsStream("study.yaml")) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Gives each property that the user did not set the file's value. */
    void fill(SettingValues values) {
        String self = UserPaths.isPath(file.toString()) ? file.toString() : "./" + file;
        if (self.contains(",")) {
            throw values.error(Settings.STUDY,
                    "the path has a comma, which separates values. Rename or move the file.");
        }
        boolean ownSites = !values.has(Settings.REGIONS) && !values.has(Settings.SITES);
        if (ownSites && !values.has(Settings.OPTIONS)) {
            checkPlacement();
        }
        if (ownSites) {
            values.set(Settings.REGIONS, self);
        }
        if (!values.has(Settings.OPTIONS)) {
            values.set(Settings.OPTIONS, self);
        }
        fill(values, Settings.BUDGET, fields, "budget");
        if (fields.has(OBJECTIVES)) {
            int prefix = Settings.OBJECTIVE_PREFIX.length();
            Fields objectives = fields.fields(OBJECTIVES,
                    Settings.OBJECTIVES.stream().map(one -> one.name().substring(prefix)).toArray(String[]::new));
            Settings.OBJECTIVES.forEach(one -> fill(values, one, objectives, one.name().substring(prefix)));
        }
        if (fields.has("load")) {
            fill(values, ObjectiveSettings.BURST, StatedLoad.fields(fields, "load"), "burst");
        }
        long requests = load().map(StatedLoad::objective).orElse(0L);
        if (requests > 0 && !values.has(ObjectiveSettings.LOAD)) {
            values.set(ObjectiveSettings.LOAD, Long.toString(requests));
        }
    }

    private static void fill(SettingValues values, Setting<?> setting, Fields source, String key) {
        if (!source.has(key)) {
            return;
        }
        String text = source.text(key);
        try {
            setting.parser().parse(setting.name(), text);
        } catch (BadChoice wrong) {
            throw source.error(key, "'" + text + "': " + wrong.cure());
        }
        if (!values.has(setting)) {
            values.set(setting, text);
        }
    }

    World topology() {
        String title = fields.has("title") ? fields.text("title") : ProjectFiles.stem(file);
        if (!fields.has(TOPOLOGY)) {
            throw missing(TOPOLOGY, "Name one of 'longhaul topologies', or list your sites as 'longhaul init --study'"
                    + " shows.");
        }
        if (fields.value(TOPOLOGY) instanceof Yaml.Mapping keys) {
            return InlineTopology.read(file, TOPOLOGY, keys, "sites", title);
        }
        String name = fields.text(TOPOLOGY);
        try {
            World named = World.load(name, file);
            return fields.has("title") ? named.withTitle(title) : named;
        } catch (ProfileException wrong) {
            throw fields.error(TOPOLOGY, wrong.getMessage());
        }
    }

    /** Returns the layouts of the candidates that have this file as their {@code config}, for {@code advise}. */
    public static List<World> layouts(Path study, Path configuration) throws IOException {
        Study read = read(study);
        read.checkPlacement();
        World topology = read.topology();
        List<World> layouts = new ArrayList<>();
        for (Candidate candidate : read.candidates()) {
            Optional<Path> own = candidate.configuration().map(ConfigurationFile::file);
            if (own.isPresent() && Files.isSameFile(own.get(), configuration)) {
                layouts.add(candidate.layout(topology));
            }
        }
        return layouts.stream().distinct().toList();
    }

    Optional<StatedLoad> load() {
        // A burst alone leaves the usual load as it is.
        return fields.has("load") && !StatedLoad.fields(fields, "load").keys().equals(List.of("burst"))
                ? Optional.of(StatedLoad.read(fields, "load"))
                : Optional.empty();
    }

    /** Returns the rates of the load as they are written. */
    Map<String, String> rates() {
        Map<String, String> rates = new LinkedHashMap<>();
        if (fields.has("load")) {
            Fields load = StatedLoad.fields(fields, "load");
            load.keys().stream().filter(key -> !key.equals("burst")).forEach(key -> rates.put(key, load.text(key)));
        }
        return rates;
    }

    String budget() {
        return fields.has("budget") ? fields.text("budget") : "";
    }

    List<Candidate> candidates() {
        Fields all = entries();
        List<Candidate> candidates = new ArrayList<>();
        for (String title : all.keys()) {
            candidates.add(Candidate.read(file, all, title, identifier(title, candidates)));
        }
        return candidates;
    }

    private ProfileException missing(String key, String fix) {
        return new ProfileException(file.toString(), Yaml.START, key + ": required key is missing. " + fix);
    }

    private Fields entries() {
        if (!fields.has(CANDIDATES)) {
            throw missing(CANDIDATES, "List what to compare, as in 'candidates: {OpenBao on Raft: stretched}'.");
        }
        Yaml written = fields.value(CANDIDATES);
        if (written instanceof Yaml.Sequence list && list.items().stream().allMatch(Yaml.Scalar.class::isInstance)) {
            written = named(list);
        }
        if (!(written instanceof Yaml.Mapping named) || named.fields().isEmpty()) {
            throw fields.error(CANDIDATES, "give each candidate a name, as in 'OpenBao on Raft: stretched'.");
        }
        return Fields.inAnySpelling(file.toString(), CANDIDATES, named, List.of());
    }

    /** In a list such as {@code [OpenBao, Vault]}, each word is also its candidate's name. */
    private Yaml.Mapping named(Yaml.Sequence words) {
        Map<String, Yaml> entries = new LinkedHashMap<>();
        Map<String, Yaml.Place> places = new LinkedHashMap<>();
        for (Yaml word : words.items()) {
            String title = fields.text(CANDIDATES, word);
            if (entries.put(title, word) != null) {
                throw fields.error(CANDIDATES, word.place(), "'" + title + "' is listed twice. Keep only one.");
            }
            places.put(title, word.place());
        }
        return new Yaml.Mapping(entries, places, words.place());
    }

    /** Files and containers need a short name of plain letters, which no other system has. */
    private static String identifier(String title, List<Candidate> earlier) {
        String name = Facts.slug(Normalizer.normalize(title, Normalizer.Form.NFD).replaceAll("\\p{M}", ""));
        boolean usable = name.matches("[a-z].{0,39}") && !Cell.isYardstick(name) && !name.startsWith("candidate-")
                && earlier.stream().noneMatch(other -> other.system().name().equals(name));
        return usable ? name : "candidate-" + (earlier.size() + 1);
    }

    /** A run would blame a property that the user never typed. */
    private void checkPlacement() {
        World topology = topology();
        Fields all = entries();
        List<Candidate> candidates = candidates();
        for (int index = 0; index < candidates.size(); index++) {
            try {
                candidates.get(index).system().place(topology);
            } catch (BadChoice nowhere) {
                throw all.error(all.keys().get(index), "it does not fit the study's topology: " + nowhere.cure());
            }
        }
    }
}
