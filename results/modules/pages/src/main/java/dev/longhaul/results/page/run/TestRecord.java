package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.statistics.MissRate;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.OriginNotes;
import dev.longhaul.results.page.text.ResumeCommand;
import dev.longhaul.results.record.MergedParts;
import dev.longhaul.results.record.Origin;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.Shard;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Ranking;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The context of the decision page, and the limits of a comparison. {@link RecordPage} has the record. */
final class TestRecord {
    private TestRecord() {
    }

    /** Returns the line above the title. */
    static String context(RunHeader run, List<Ranking> rankings) {
        String where = rankings.size() + " topologies";
        if (rankings.size() == 1) {
            RunHeader.WorldRecord topology = widest(run, rankings.getFirst().topology());
            where = topology.title().isBlank() ? topology.topology() : topology.title();
        }
        String how = switch (run.backendDescription().kind()) {
            case EMULATED -> run.origins().isEmpty() ? "emulated on one host" : "emulated";
            case SIMULATED -> "simulated";
            case EXISTING -> "existing cluster";
        };
        List<String> dates = OriginNotes.dates(run);
        String when = (run.origins().isEmpty() ? "" : run.origins().size() + " runs, ") + dates.get(0)
                + (dates.size() == 1 ? "" : " to " + dates.get(dates.size() - 1));
        return Stream.of("Longhaul product comparison", where, how, when)
                .filter(part -> !part.isEmpty()).collect(Collectors.joining(" · "));
    }

    /** Returns a topology with all its sites. Some deployments use only two of them. */
    static RunHeader.WorldRecord widest(RunHeader run, String topology) {
        return Collections.max(run.worlds().stream().filter(world -> world.topology().equals(topology)).toList(),
                Comparator.comparingLong(world -> world.nodes().stream().distinct().count()));
    }

    private static void addTrials(Section section, Facts facts) {
        RunHeader run = facts.header();
        Optional<String> resume = ResumeCommand.ofStoppedForPage(facts.analysis.run());
        if (resume.isPresent()) {
            section.text("To run the missing trials:").code(resume.get());
            return;
        }
        // Scenarios, shards and merged runs refuse -Dadd.
        boolean repeatable = facts.evaluation().assessments().stream().anyMatch(one -> one.trials().sum() > 0)
                || run.cells().stream().anyMatch(planned -> planned.trials().containsKey(TrialKind.KILL));
        if (!repeatable || Shard.of(run).isPresent()) {
            return;
        }
        if (!MergedParts.byHost(run).isEmpty()) {
            section.text("To add trials, run this command, and merge that run with the original parts:")
                    .code(commands(run, ResumeCommand::afresh));
            return;
        }
        section.text("To add trials, run:")
                .code(commands(run, command -> ResumeCommand.addingForPage(facts.analysis.run(), command)));
    }

    /** Returns commands that cover every product. */
    private static String commands(RunHeader run, UnaryOperator<String> adapted) {
        // A product's first run is preferred, because a later one may test less.
        boolean pooled = run.cells().stream().allMatch(planned -> planned.cell().earlierSettings().isEmpty());
        return Origin.systems(run).stream().map(system -> Origin.measuring(run, List.of(system)))
                .map(runs -> runs.get(pooled ? 0 : runs.size() - 1).run().command()).map(adapted).distinct()
                .collect(Collectors.joining("\n"));
    }

    static void limits(Section section, Facts facts, Stream<Product> products) {
        List<Integer> sizes = IntStream.concat(products.flatMapToInt(product -> product.assessment().sampleSizes()),
                IntStream.of(Assessment.CONCLUSIVE_TRIALS)).distinct().sorted().boxed().toList();
        section.grid(new Grid(Grid.line(Value.of("Trials without a miss"), sizes, n -> Value.of("n = " + n)))
                .row(Grid.line(Value.of("The true miss rate may be up to"), sizes,
                        n -> Value.of(Numbers.percent(MissRate.upperBound(0, n))))));
        List<String> limits = new ArrayList<>(List.of(
                "A product that met an objective in every trial may still miss it sometimes. The table gives an upper "
                        + "bound on how often that could happen (at 95% confidence). The more trials a product "
                        + "passes, the lower the bound. A pass stays provisional ("
                        + Status.PROVISIONAL.symbol() + ") until each fault has been tested "
                        + "in " + Assessment.CONCLUSIVE_TRIALS
                        + " trials without missing an objective.",
                "Longhaul does not assess price, support or certifications."));
        if (facts.backend().existingCluster()) {
            limits.add("All clients ran on the test host, so the figures do not show what clients elsewhere would see."
                    + " Longhaul added no latency to the cluster’s own network.");
            long injection = Assessment.slowestInjection(facts.analysis.run());
            if (injection > 0) {
                limits.add("Injecting a fault took up to " + Numbers.duration(injection)
                        + ", so a downtime may be longer by that much.");
            }
        } else {
            limits.add("Killing a process does not test power loss, because the operating system keeps the process’s "
                    + "writes even without fsync.");
        }
        section.list(limits.stream().map(Prose::of).toList());
        addTrials(section, facts);
        Table skipped = new Table("Product", "Topology", "Trial", "Skipped", "Reason");
        facts.header().cells().forEach(planned -> planned.leftOut().stream()
                .filter(left -> left.trials() > 0 && planned.trials().containsKey(left.kind()))
                .forEach(left -> skipped.row(new ChoiceNames(facts.header()).of(planned.cell()),
                        ChoiceNames.topology(planned.cell()),
                        Words.kind(left.kind(), facts.header(), planned.cell()),
                        Table.Cell.of(Numbers.count(left.trials()), left.trials()),
                        left.why())));
        section.details("Planned trials that did not run", skipped);
    }
}
