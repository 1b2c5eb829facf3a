package dev.longhaul.chaos.advice;

import dev.longhaul.chaos.advice.ProductFamily.Snippet;
import dev.longhaul.chaos.advice.TunedProduct.Choice;
import dev.longhaul.chaos.system.ConfigurationFile;
import dev.longhaul.chaos.tuning.Tuning;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.report.page.Document;
import dev.longhaul.results.report.page.Prose;
import dev.longhaul.results.report.page.Section;
import dev.longhaul.results.report.page.TerminalText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** The advice for a user's settings: their values, the vendor's rules, and the lines to change. */
@API(status = API.Status.INTERNAL)
public final class ConfigurationAdvice {
    private final CurrentSettings settings;
    private final Tuning tuning;
    private final String options;
    private final Optional<ProductFamily> family;

    /** @param options what selects the topology on a command line */
    public ConfigurationAdvice(CurrentSettings settings, String options) {
        this.settings = settings;
        this.options = options;
        tuning = settings.tuning();
        family = settings.family();
    }

    /** Whether the advice differs between topologies. */
    public boolean usesTopology() {
        return family.isPresent();
    }

    /** Works like {@link Advice#give}, for the user's product only. */
    public Document give(World world, long seed, boolean aggressive, List<String> topology, Consumer<String> console) {
        return give(world, new Screening(world, seed), seed, aggressive, topology, console);
    }

    Document give(World world, Screening screening, long seed, boolean aggressive, List<String> topology,
            Consumer<String> console) {
        console.accept(heading());
        settings.lines().forEach(setting -> wrap("    " + setting, console));
        settings.warnings().forEach(warning -> wrap("  Warning: " + warning, console));
        remarks().forEach(remark -> wrap("  " + remark, console));
        console.accept("");
        Document page;
        List<Snippet> steps;
        if (family.isEmpty()) {
            page = new Document("Advice for " + tuning.title(),
                    "Longhaul cannot simulate " + tuning.title() + ".");
            steps = steps(Optional.empty());
        } else {
            Optional<Choice> own = settings.timeouts().map(one -> family.get().choice(one.range()));
            Survival.Timers timers = new Survival.Timers(family.get(), own.orElse(family.get().defaultChoice()));
            Survival survival = Advice.show(Survival.of(world, seed, List.of(timers)), topology, console);
            TimeoutAdvice timeouts = TimeoutAdvice.of(world, screening, aggressive, family.get(), own);
            timeouts.lines().forEach(console);
            console.accept("");
            page = AdvicePage.of(survival, timeouts, seed, topology);
            steps = steps(timeouts.families().stream().flatMap(advice -> advice.recommended().stream())
                    .map(Screening.Result::choice).findFirst());
        }
        console.accept("Next steps");
        Section section = page.top().heading(heading()).code(String.join("\n", settings.lines()));
        settings.warnings().forEach(warning -> section.warning(Prose.of(warning)));
        remarks().forEach(section::text);
        for (Snippet step : steps) {
            wrap("  " + step.instruction(), console);
            step.text().lines().forEach(line -> console.accept("    " + line));
            section.text(step.instruction());
            if (!step.text().isEmpty()) {
                section.code(step.text());
            }
        }
        return page;
    }

    private static void wrap(String text, Consumer<String> console) {
        TerminalText.wrap(text, TerminalText.WIDTH).forEach(console);
    }

    private String heading() {
        return "Your settings" + settings.file().map(file -> ": " + file.file()).orElse("") + " (" + tuning.title()
                + ")";
    }

    private List<String> remarks() {
        boolean valid = tuning.violations(settings.values()).isEmpty();
        return Stream
                .of(valid ? "The settings follow the vendor's rules: " + String.join(", ", tuning.rules()) + "." : "",
                        tuning.note(), settings.file().map(ConfigurationFile::unused).orElse(""),
                        "Source: " + tuning.source())
                .filter(text -> !text.isEmpty()).toList();
    }

    private List<Snippet> steps(Optional<Choice> recommended) {
        List<Snippet> steps = new ArrayList<>();
        Optional<Map<String, Long>> target = recommended.map(choice -> {
            long timeout = family.orElseThrow().electionTimeout(choice);
            return tuning.ofRange(new Timeouts(timeout, timeout, choice.timeouts().heartbeat()));
        });
        List<String> changes = settings.changes(target.orElseGet(() -> tuning.fixed(settings.values())));
        if (!changes.isEmpty()) {
            steps.add(
                    new Snippet((target.isPresent() ? "To use the recommended setting" : "To follow the vendor's rules")
                            + ", make these changes for every server:", String.join("\n", changes)));
        } else if (target.isPresent()) {
            steps.add(new Snippet("You already have the recommended setting.", ""));
        }
        boolean refused = settings.timeouts().isEmpty();
        Optional<Map<String, Long>> compared = target.filter(values -> !changes.isEmpty() && !refused);
        steps.add(new Snippet((family.isEmpty() ? "Longhaul cannot simulate " + tuning.title() + ". " : "")
                + (refused ? "After the change, test" : "Test") + " your settings"
                + (compared.isEmpty() ? "" : " and the recommended ones") + " on real nodes:",
                settings.command(options, compared)));
        return steps;
    }
}
