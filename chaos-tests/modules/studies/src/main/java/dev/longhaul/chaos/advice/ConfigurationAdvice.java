package dev.longhaul.chaos.advice;

import dev.longhaul.chaos.advice.ProductFamily.Snippet;
import dev.longhaul.chaos.advice.TunedProduct.Choice;
import dev.longhaul.chaos.system.ConfigurationFile;
import dev.longhaul.chaos.system.SystemFiles;
import dev.longhaul.chaos.tuning.Terms;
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

/** The advice for a user's configuration file: what it sets, the vendor's rules, and the lines to change. */
@API(status = API.Status.INTERNAL)
public final class ConfigurationAdvice {
    private final ConfigurationFile file;
    private final Tuning tuning;
    private final String command;
    private final Optional<ProductFamily> family;

    /** @param options what selects the topology on a command line */
    public ConfigurationAdvice(ConfigurationFile file, String options) {
        this.file = file;
        tuning = file.reading().tuning();
        command = "longhaul run " + ConfigurationFile.word(file.file().toString()) + options;
        family = switch (SystemFiles.load(file.reading().system()).timing().orElseThrow().timer()) {
            case TICKS -> Optional.of(new EtcdRules());
            case LAST_CONTACT -> Optional.of(new HashicorpRules());
            case RESET -> Optional.empty();
        };
    }

    /** Works like {@link Advice#give}, for this file's product only. */
    public Document give(World world, long seed, boolean aggressive, List<String> topology, Consumer<String> console) {
        return give(world, new Screening(world, seed), seed, aggressive, topology, console);
    }

    Document give(World world, Screening screening, long seed, boolean aggressive, List<String> topology,
            Consumer<String> console) {
        console.accept(heading());
        file.settings().forEach(setting -> wrap("    " + setting, console));
        file.warnings().forEach(warning -> wrap("  Warning: " + warning, console));
        remarks().forEach(remark -> wrap("  " + remark, console));
        console.accept("");
        Document page;
        List<Snippet> steps;
        if (family.isEmpty()) {
            page = new Document("Advice for " + file.file().getFileName(),
                    "Longhaul cannot simulate " + tuning.title() + ".");
            steps = steps(Optional.empty());
        } else {
            Optional<Choice> own = Optional.of(file).filter(one -> !one.isRefused())
                    .map(one -> family.get().choice(one.timeouts().range()));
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
        Section section = page.top().heading(heading()).code(String.join("\n", file.settings()));
        file.warnings().forEach(warning -> section.warning(Prose.of(warning)));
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
        return "Your settings: " + file.file() + " (" + tuning.title() + ")";
    }

    private List<String> remarks() {
        boolean valid = tuning.violations(file.reading().values()).isEmpty();
        return Stream
                .of(valid ? "The settings follow the vendor's rules: " + String.join(", ", tuning.rules()) + "." : "",
                        tuning.note(), file.unused(), "Source: " + tuning.source())
                .filter(text -> !text.isEmpty()).toList();
    }

    private List<Snippet> steps(Optional<Choice> recommended) {
        List<Snippet> steps = new ArrayList<>();
        Optional<Map<String, Long>> target = recommended.map(choice -> {
            long timeout = family.orElseThrow().electionTimeout(choice);
            return tuning.ofRange(new Timeouts(timeout, timeout, choice.timeouts().heartbeat()));
        });
        List<String> changes = target.map(file.reading()::changes).orElseGet(file::fixes);
        if (!changes.isEmpty()) {
            steps.add(
                    new Snippet((target.isPresent() ? "To use the recommended setting" : "To follow the vendor's rules")
                            + ", make these changes for every server:", String.join("\n", changes)));
        } else if (target.isPresent()) {
            steps.add(new Snippet("The file already has the recommended setting.", ""));
        }
        String compared = target.filter(values -> !changes.isEmpty() && !file.isRefused())
                .map(values -> " --timeouts " + Terms.text(values)).orElse("");
        steps.add(new Snippet((family.isEmpty() ? "Longhaul cannot simulate " + tuning.title() + ". " : "")
                + (file.isRefused() ? "After the change, test" : "Test") + " your settings"
                + (compared.isEmpty() ? "" : " and the recommended ones") + " on real nodes:", command + compared));
        return steps;
    }
}
