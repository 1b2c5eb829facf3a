package dev.longhaul.chaos.advice;

import dev.longhaul.chaos.advice.ProductFamily.Snippet;
import dev.longhaul.chaos.advice.TunedProduct.Choice;
import dev.longhaul.chaos.system.ConfigurationFile;
import dev.longhaul.chaos.tuning.Terms;
import dev.longhaul.chaos.tuning.Tuning;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.report.page.Document;
import dev.longhaul.results.report.page.Prose;
import dev.longhaul.results.report.page.Section;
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
        AdviceConsole out = new AdviceConsole(console);
        Document page;
        List<Snippet> steps;
        if (family.isEmpty()) {
            out.line(0, verdict());
            page = new Document("Advice for " + tuning.title(), verdict());
            steps = steps(Optional.empty(), Optional.empty());
        } else {
            Choice own = family.get().choice(tuning.timeouts(settings.usable(), List.of()).range());
            Survival survival = Survival.of(world, seed, List.of(new Survival.Timers(family.get(), own)));
            TimeoutAdvice timeouts = TimeoutAdvice.of(world, screening, aggressive, List.of(family.get()),
                    Optional.of(own));
            Optional<String> refusal = Optional.of(verdict() + " This advice assumes that you fix them, and have "
                    + Terms.text(settings.usable()) + ".").filter(any -> settings.timeouts().isEmpty())
                    .or(settings::doubt);
            refusal.ifPresent(text -> out.line(0, text));
            out.print(survival, timeouts);
            page = AdvicePage.of(survival, timeouts, seed, topology, refusal);
            steps = steps(timeouts.families().stream().flatMap(advice -> advice.recommended().stream())
                    .map(Screening.Result::choice).filter(choice -> !choice.equals(own)).findFirst(),
                    timeouts.families().stream().flatMap(advice -> advice.shorter().stream())
                            .filter(Screening.Result::passes).map(Screening.Result::choice).findFirst());
        }
        out.heading(heading());
        settings.lines().forEach(setting -> out.line(1, setting));
        settings.warnings().forEach(warning -> out.line(1, "Warning: " + warning));
        remarks().forEach(remark -> out.line(1, remark));
        Section section = page.top().heading(heading()).code(String.join("\n", settings.lines()));
        settings.warnings().forEach(warning -> section.warning(Prose.of(warning)));
        remarks().forEach(section::text);
        section.note("The vendor's rules: " + String.join(", ", tuning.rules()) + ". Source: " + tuning.source());
        for (Snippet step : steps) {
            out.snippet(step);
            section.text(step.instruction());
            if (!step.text().isEmpty()) {
                section.code(step.text());
            }
        }
        return page;
    }

    private String verdict() {
        if (settings.timeouts().isEmpty()) {
            return tuning.title() + " does not start with your settings.";
        }
        boolean valid = tuning.violations(settings.values()).isEmpty();
        return settings.doubt()
                .orElse("Your timeouts " + (valid ? "follow" : "break") + " the rules of " + tuning.title() + ".");
    }

    private String heading() {
        return "Your settings" + settings.file().map(file -> ": " + file.file()).orElse("") + " (" + tuning.title()
                + ")";
    }

    private List<String> remarks() {
        String unsimulated = settings.file().filter(file -> family.isPresent())
                .map(file -> String.join(" ", file.reading().others().unsimulated())).orElse("");
        String untested = settings.file().map(file -> String.join(" ", file.reading().untested())).orElse("");
        return Stream
                .of(unsimulated, untested, tuning.note(), settings.file().map(ConfigurationFile::unused).orElse(""))
                .filter(text -> !text.isEmpty()).toList();
    }

    private Map<String, Long> values(Choice choice) {
        long timeout = family.orElseThrow().electionTimeout(choice);
        return tuning.ofRange(new Timeouts(timeout, timeout, choice.timeouts().heartbeat()));
    }

    /** @param recommended empty unless it is a change */
    private List<Snippet> steps(Optional<Choice> recommended, Optional<Choice> shorter) {
        List<Snippet> steps = new ArrayList<>();
        Optional<Map<String, Long>> target = recommended.map(this::values);
        List<String> changes = settings.changes(target.orElseGet(settings::fixes));
        if (!changes.isEmpty()) {
            steps.add(
                    new Snippet((target.isPresent() ? "To use the recommended setting" : "To follow the vendor's rules")
                            + ", make these changes for every server:", String.join("\n", changes)));
        }
        boolean refused = settings.timeouts().isEmpty();
        Optional<Map<String, Long>> compared = target.or(() -> shorter.map(this::values)).filter(any -> !refused);
        steps.add(new Snippet((family.isEmpty() ? "Longhaul cannot simulate " + tuning.title() + ". " : "")
                + (refused ? "After the change, test" : "Test") + " your settings"
                + (compared.isEmpty() ? "" : target.isPresent() ? " and the recommended ones" : " and the shorter ones")
                + " on real nodes:",
                settings.command(options, compared)));
        return steps;
    }
}
