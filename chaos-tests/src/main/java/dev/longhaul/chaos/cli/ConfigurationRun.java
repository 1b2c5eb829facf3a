package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.input.Differences;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.SystemChoice;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.product.tuning.Terms;
import dev.longhaul.chaos.product.tuning.Tuning;
import dev.longhaul.results.page.document.TerminalText;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.text.BadFile;
import dev.longhaul.text.WordList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns a product's configuration file into the properties of a run. */
final class ConfigurationRun {
    private ConfigurationRun() {
    }

    /**
     * Adds the file's system and timeouts to the given properties, and says what it took from the file.
     *
     * @throws BadFile if the product would not start with the file
     */
    static void apply(ConfigurationFile file, Map<String, String> given, Consumer<String> console) {
        if (file.isRefused()) {
            throw new BadFile(file.file() + ": " + String.join(" ", file.warnings()) + " Fix: "
                    + String.join("; ", file.fixes()));
        }
        Map<String, String> named = RunProperties.withReleasedNames(given);
        if (named.containsKey(Settings.INSTALLATION.name())) {
            throw new BadFile(file.file() + ": an existing cluster keeps its own settings. Remove this file, or"
                    + " remove -Dexisting-cluster.");
        }
        given.clear();
        given.putAll(named);
        String closest = file.reading().system();
        boolean chosen = !given.getOrDefault(Settings.SYSTEMS.name(), closest).equals(closest)
                || given.containsKey(Settings.OPTIONS.name());
        if (!chosen) {
            given.put(Settings.SYSTEMS.name(), closest);
        }
        String terms = file.timeouts().terms();
        // Spelled out, the defaults override a chosen system's own timeouts, and do not fit another product.
        String own = !terms.isEmpty() ? terms : chosen ? Terms.text(file.reading().tuning().defaults()) : "default";
        if (file.reading().untimed().isEmpty()) {
            given.merge(Settings.TIMEOUTS.name(), own, (others, first) -> Stream
                    .concat(Stream.of(first), WordList.list(others).stream().map(word -> variant(file, word)))
                    .distinct().collect(Collectors.joining(",")));
        }

        List<String> lines = new ArrayList<>(
                List.of("Read " + file.file() + " (" + file.reading().tuning().title() + "):"));
        file.settings().forEach(setting -> lines.add("  " + setting));
        file.warnings().forEach(warning -> lines.add("Warning: " + warning));
        lines.add(file.unused());
        lines.add("Testing these settings in Longhaul's own layout" + (chosen
                ? "."
                : " of " + closest
                        + ". To choose another system, use --systems."));
        lines.forEach(line -> TerminalText.wrap(line, TerminalText.WIDTH).forEach(console));
    }

    /** An alternative keeps the file's switches, and one that sets only switches keeps the file's timeouts too. */
    private static String variant(ConfigurationFile file, String word) {
        Tuning tuning = file.reading().tuning();
        Map<String, Long> chosen = new LinkedHashMap<>();
        try {
            Terms.parse(word).forEach((name, value) -> chosen.put(tuning.nameOrSwitch(name).orElse(""), value));
        } catch (IllegalArgumentException reportedByTheRun) {
            return word;
        }
        Map<String, Long> kept = tuning.switches().containsAll(chosen.keySet())
                ? Terms.parse(file.timeouts().terms())
                : file.reading().others().switches();
        kept.keySet().removeAll(chosen.keySet());
        return kept.isEmpty() || chosen.containsKey("") ? word : Terms.text(kept) + "+" + word;
    }

    /** Prints how the run differs from the file, and keeps that and the file's warnings for the report. */
    static void compare(ConfigurationFile file, RunConfig run, Consumer<String> console) {
        List<String> differences = Differences.of(run, file.reading());
        List<String> warnings = file.warnings();
        if (!warnings.containsAll(differences)) {
            console.accept(RunEvent.Note.DIFFERENCE.strip());
        }
        differences.stream().filter(text -> !warnings.contains(text))
                .forEach(text -> TerminalText.wrap("  - " + text, TerminalText.WIDTH).forEach(console));
        differences.forEach(text -> run.note(RunEvent.Note.DIFFERENCE + text));
        warnings.stream().filter(text -> !differences.contains(text)).forEach(run::note);
        List<String> tested = new ArrayList<>();
        for (SystemChoice system : run.systems()) {
            if (Differences.tested(file.reading(), system).isPresent()) {
                Timeouts timeouts = system.nodeTimeouts(system.timeouts().get(0));
                run.markCurrent(system.name(), timeouts);
                tested.add(system.name() + " (" + timeouts.label() + ")");
            }
        }
        if (!tested.isEmpty()) {
            run.note("The settings of " + file.file().getFileName() + " were tested as "
                    + String.join(", ", tested) + ". " + file.unused());
        }
    }
}
