package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.chaos.tool.published.Lines;
import dev.longhaul.chaos.tool.published.PublishedPage;
import dev.longhaul.chaos.tool.published.PublishedPart;
import dev.longhaul.chaos.tool.published.PublishedRow;
import dev.longhaul.chaos.tool.published.PublishedTable;
import dev.longhaul.chaos.tool.published.Reproduction;
import dev.longhaul.chaos.tool.published.Source;
import dev.longhaul.chaos.tool.published.Theory;
import dev.longhaul.chaos.tool.published.Theory.Check;
import dev.longhaul.results.record.store.GeneratedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code longhaul published}: what others published of Raft's elections, run again in virtual time. */
@Command(name = "published", mixinStandardHelpOptions = true, description = {
        "Reproduces published Raft election times and formulas in simulation."}, footer = {
                "  longhaul published --trials 10000 --out my-results"})
final class PublishedCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--out", paramLabel = "DIR", defaultValue = "results/published", description = "Directory for the page and its charts. Default: ${DEFAULT-VALUE}")
    private Path out = Path.of("results/published");

    @Option(names = "--trials", paramLabel = "N", defaultValue = "100000", description = "Simulated elections per "
            + "table row. Rows that check a formula for the expected election time use a tenth as many. Default: "
            + "${DEFAULT-VALUE}")
    private int trials;

    @Option(names = "--seed", paramLabel = "S", defaultValue = "1", description = "The random seed. The same seed gives the same page. Default: ${DEFAULT-VALUE}")
    private long seed;

    @Option(names = "--threads", paramLabel = "N", description = "Number of elections to simulate in parallel. Does not"
            + " affect the results. Default: one per core")
    private Integer threads;

    @Option(names = "--rows", paramLabel = "FILE", description = "A table of published distributions, split-vote rates or expected"
            + " times to use instead of the built-in tables. Repeatable.")
    private List<Path> rows = List.of();

    @Option(names = "--set-ups", paramLabel = "FILE", description = "A table that describes the published experiments. Default: the built-in table")
    private Path setUps;

    @Option(names = "--no-theory", description = "Skips the built-in closed-form formulas.")
    private boolean noTheory;

    @Override
    public Integer call() throws IOException, InterruptedException {
        int cores = threads == null ? Runtime.getRuntime().availableProcessors() : threads;
        if (trials < 1 || cores < 1) {
            throw new ParameterException(spec.commandLine(), "--trials and --threads must be at least 1, not " + trials
                    + " and " + cores);
        }
        Tables tables = rows.isEmpty() ? ours() : theirs();
        // whatever is wrong in a table is told before anything is run
        Lines known = setUps == null ? Source.table() : Lines.of(setUps);
        for (Wanted one : tables.elections()) {
            one.rows().forEach(row -> Source.of(row, known));
        }
        Writable.directory("--out", out);
        GeneratedFile.requireReplaceable(out.resolve(PublishedPage.NAME));
        if (Files.exists(out.resolve(PublishedPage.NAME))) {
            System.out.println("Overwriting " + out.resolve(PublishedPage.NAME)
                    + " and its charts. Use --out DIR to write elsewhere.");
        }
        Streams streams = new Streams(seed);
        List<PublishedPart> parts = new ArrayList<>();
        for (Wanted one : tables.elections()) {
            parts.add(part(one, known, streams, cores));
        }
        List<Check> splits = checks(tables.splitVotes(), streams, trials, cores);
        List<Check> times = checks(tables.expectedTimes(), streams, Math.max(1, trials / 10), cores);
        PublishedPage page = new PublishedPage(parts, splits, times, trials, command());
        Path written = page.write(out);
        page.summary().forEach(System.out::println);
        System.out.println("page: " + written.toAbsolutePath().normalize());
        return code(page).code();
    }

    /** Nothing judged is no answer. */
    private static ExitCode code(PublishedPage page) {
        if (!page.judged()) {
            return ExitCode.UNKNOWN;
        }
        return page.within() ? ExitCode.AS_WANTED : ExitCode.OBJECTIVE_MISSED;
    }

    private Tables ours() {
        Tables tables = new Tables();
        tables.elections().add(new Wanted("Published distributions", true, PublishedRow.table()));
        tables.elections().add(new Wanted("Other curves from the thesis", false, PublishedRow.furtherTable()));
        if (!noTheory) {
            tables.splitVotes().addAll(Theory.splitVotes(Theory.splitVoteTable()));
            tables.expectedTimes().addAll(Theory.expectedTimes(Theory.expectedTimeTable()));
        }
        return tables;
    }

    private Tables theirs() throws IOException {
        Tables tables = new Tables();
        for (Path file : rows) {
            Lines lines = Lines.of(file);
            switch (PublishedTable.of(lines)) {
                case ELECTIONS -> tables.elections().add(new Wanted(file.getFileName().toString(), true, lines));
                case SPLIT_VOTES -> tables.splitVotes().addAll(Theory.splitVotes(lines));
                case EXPECTED_TIMES -> tables.expectedTimes().addAll(Theory.expectedTimes(lines));
            }
        }
        return tables;
    }

    private PublishedPart part(Wanted wanted, Lines known, Streams streams, int cores) throws InterruptedException {
        List<Reproduction> reproduced = new ArrayList<>();
        for (PublishedRow row : wanted.rows()) {
            List<Reproduction> readings = Reproduction.of(row, Source.of(row, known), streams, trials, cores);
            readings.forEach(one -> System.out.println(one.told()));
            reproduced.addAll(readings);
        }
        return new PublishedPart(wanted.title(), wanted.main(), wanted.comments(), reproduced);
    }

    private static List<Check> checks(List<Theory> lines, Streams streams, int trials, int cores)
            throws InterruptedException {
        List<Check> checks = new ArrayList<>();
        for (Theory line : lines) {
            checks.add(line.check(streams, trials, cores));
        }
        return checks;
    }

    private String command() {
        return "longhaul published --trials " + trials + " --seed " + seed
                + rows.stream().map(file -> " --rows " + ConfigurationFile.word(file.toString()))
                        .collect(Collectors.joining())
                + (setUps == null ? "" : " --set-ups " + ConfigurationFile.word(setUps.toString()))
                + (noTheory ? " --no-theory" : "");
    }

    /** What is to be run. */
    private record Tables(List<Wanted> elections, List<Theory> splitVotes, List<Theory> expectedTimes) {
        Tables() {
            this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        }
    }

    /** A table of distributions that is to be run. */
    private record Wanted(String title, boolean main, List<String> comments, List<PublishedRow> rows) {
        Wanted(String title, boolean main, Lines table) {
            this(title, main, table.comments(), PublishedRow.of(table));
        }
    }
}
