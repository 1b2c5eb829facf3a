package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.input.TrialSettings;
import dev.longhaul.chaos.runner.console.Summary;
import dev.longhaul.chaos.runner.console.TrialWords;
import dev.longhaul.chaos.runner.merge.Attachments;
import dev.longhaul.chaos.runner.merge.CombinedRuns;
import dev.longhaul.chaos.runner.merge.EarlierTrials;
import dev.longhaul.chaos.runner.merge.MergeRules;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.document.TerminalText;
import dev.longhaul.results.page.section.FindingList.Baseline;
import dev.longhaul.results.page.text.OriginNotes;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.EngineFacts;
import dev.longhaul.results.record.FileFailure;
import dev.longhaul.results.record.MergedParts;
import dev.longhaul.results.record.Origin;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunFormatException;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.EarlierRun;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.Shard;
import dev.longhaul.results.record.store.RunWriter;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.ExitCode;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Combines shards, or whole runs with different seeds or systems, into one run directory. */
public final class Merge {
    private static final String COMPLETE = "complete";
    private static final String FAILED = "failed";

    private final List<EarlierTrials> parts = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final PrintStream out;
    private final Attachments attachments;
    private Predicate<Cell> current = cell -> false;

    /** @throws RunFormatException if a directory is damaged, or does not match the others */
    public Merge(List<Path> directories, PrintStream out) throws IOException {
        this.out = out;
        List<EarlierTrials> all = new ArrayList<>();
        for (Path directory : directories) {
            all.add(EarlierTrials.of(RunReader.read(directory)));
        }
        Map<List<Object>, List<EarlierTrials>> attempts = new LinkedHashMap<>();
        all.sort(Comparator.comparing(EarlierTrials::header, Comparator.comparingLong(RunHeader::seed)
                .thenComparingInt(run -> Shard.of(run).map(Shard::number).orElse(0))
                .thenComparing(run -> !run.status().equals(COMPLETE)).thenComparing(RunHeader::startedAt)));
        MergeRules.check(all);
        for (EarlierTrials part : all) {
            attempts.computeIfAbsent(
                    List.of(part.header().seed(), Shard.of(part.header()), Origin.systems(part.header())),
                    key -> new ArrayList<>()).add(part);
        }
        for (List<EarlierTrials> same : attempts.values()) {
            EarlierTrials kept = same.remove(same.size() == 1 ? 0 : attemptToKeep(same));
            parts.add(kept);
            for (EarlierTrials other : same) {
                out.println("Skipped " + other.directory() + ": it repeats the trials of " + kept.directory() + ".");
                if (!other.header().equals(kept.header())) {
                    note("run " + other.header().id() + " is left out, because it repeats the trials of run "
                            + kept.header().id() + ".");
                }
            }
            kept.notes(false).forEach(this::warn);
        }
        combined().notes().forEach(this::warn);
        combined().versions().forEach((key, ids) -> {
            if (key.startsWith(RunHeader.IMAGE_PREFIX) && ids.contains("; ")) {
                warn("the hosts have different builds of the " + key + ". The record lists their IDs.");
            }
        });
        attachments = new Attachments(parts.stream().sorted(Comparator.comparing(part -> part.header().startedAt()))
                .toList());
        attachments.notes().forEach(this::warn);
    }

    private void warn(String text) {
        out.println(TerminalText.paragraph("Warning: " + text));
        note(text);
    }

    /** Adds a warning about an input that the parts have not seen. */
    public void note(String warning) {
        warnings.add(warning);
    }

    /** Marks the configurations with the user's own timeouts, which the parts have not seen either. */
    public void markCurrent(Predicate<Cell> cells) {
        current = cells;
    }

    /** Repeating a shard must not hide a safety violation or a failure, even of an attempt that was killed. */
    private static int attemptToKeep(List<EarlierTrials> attempts) throws IOException {
        List<Integer> severities = new ArrayList<>();
        for (EarlierTrials attempt : attempts) {
            severities.add(severity(Analysis.of(RunReader.read(attempt.directory()))));
        }
        return severities.indexOf(Collections.max(severities));
    }

    private static int severity(Analysis attempt) {
        if (attempt.safety().answer() == CheckResult.Answer.ILLEGAL) {
            return 2;
        }
        return attempt.evaluation().assessments().stream().anyMatch(one -> one.status().rejects()
                || one.evaluation().objectives().stream().anyMatch(CriterionResult::missed)) ? 1 : 0;
    }

    /**
     * Writes the merged run with all its pages, and prints its summary.
     *
     * @param baseline replaces the baseline of the parts
     */
    public ExitCode writeTo(Path directory, Optional<Baseline> baseline) throws IOException {
        RunHeader running = header(directory, "running", -1);
        out.println("Merging " + TrialWords.count(parts.size(), "run") + " from "
                + TrialWords.count(MergedParts.byHost(running).size(), "host") + ".");

        OriginNotes.warning(running).ifPresent(text -> out.println(TerminalText.paragraph("Warning: " + text)));

        Analysis ended;
        try (RunWriter writer = RunWriter.hidden(directory, running, RunWriter::create)) {
            ended = StopSignal.undoing(writer::discard, () -> write(writer, directory, baseline));
        } catch (UncheckedIOException failed) {
            throw FileFailure.at(directory, failed.getCause());
        } catch (IOException failed) {
            throw FileFailure.at(directory, failed);
        }
        out.println(System.lineSeparator() + Summary.ending(ended, directory.resolve(PageFiles.REPORT)));
        return ended.evaluation().ending().exit();
    }

    /** The directory gets its name last, so that a failed merge leaves nothing and can be repeated. */
    private Analysis write(RunWriter writer, Path directory, Optional<Baseline> baseline) throws IOException {
        warnings.stream().map(RunEvent.Note::input).forEach(writer::accept);

        for (int i = 0; i < parts.size(); i++) {
            parts.get(i).copyTo(writer, cell -> cell, writer.plan().earlierRuns().get(i).prefix());
        }
        writer.end();
        attachments.writeTo(writer.directory(), baseline);
        boolean failed = headers().anyMatch(run -> run.status().equals(FAILED));
        boolean complete = headers().allMatch(run -> run.status().equals(COMPLETE));
        String status = failed ? FAILED : complete ? COMPLETE : "interrupted";
        writer.header(header(directory, status, ExitCode.UNKNOWN.code()));
        try {
            Analysis analysis = Analysis.of(RunReader.readOwn(writer.directory()));
            Analysis ended = analysis.with(header(directory, status, analysis.evaluation().ending().code()));
            Report.write(ended, writer.directory());
            writer.header(ended.run().header());
            writer.publish();
            return ended;
        } catch (OutOfMemoryError tooLarge) {
            // The raw files are complete, so 'longhaul report' can finish the job with a larger heap.
            writer.publish();
            throw tooLarge;
        }
    }

    private CombinedRuns combined() {
        return new CombinedRuns(headers().sorted(Comparator.comparing(RunHeader::startedAt)).toList());
    }

    private RunHeader header(Path directory, String status, int exitCode) {
        CombinedRuns all = combined();
        RunHeader pooled = headers().filter(run -> run.backend().equals(all.main().backend())).findFirst()
                .orElseThrow();
        Map<String, String> settings = all.distinct(RunHeader::settings);
        settings.remove(Shard.SETTING);
        // These have equal values, however they are spelled, and must stay parsable.
        TrialSettings.of(pooled).values().forEach(settings::replace);
        Map<String, String> machine = all.distinct(RunHeader::machine);
        machine.remove(MergedParts.HOST);
        long wall = headers().mapToLong(RunHeader::wall).sum();
        double inside = headers().mapToDouble(run -> run.insideTrials() * run.wall()).sum() / Math.max(1, wall);
        RunHeader merged = all.header(
                new CombinedRuns.Identity(directory.getFileName().toString(), all.runs().getFirst().startedAt(),
                        Shard.removeFrom(pooled.command()), pooled.seed(), settings, machine, partRecords(), origins()),
                new CombinedRuns.Ending(status, exitCode, wall, inside));
        return merged.withCells(merged.cells().stream()
                .map(one -> one.with(one.whyGivenUp(), one.current() || current.test(one.cell()))).toList());
    }

    private List<Origin> origins() {
        List<EarlierRun> records = partRecords();
        List<Origin> origins = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            RunHeader run = parts.get(i).header();
            origins.addAll(run.earlierRuns().isEmpty() ? List.of(Origin.of(run, records.get(i))) : Origin.all(run));
        }
        origins.sort(Comparator.comparing(origin -> origin.run().startedAt()));
        return origins;
    }

    private List<EarlierRun> partRecords() {
        Map<String, Integer> hosts = new HashMap<>();
        List<EarlierRun> origins = new ArrayList<>();
        for (RunHeader run : headers().toList()) {
            // Only shards name their host. Any other run may have had a host of its own.
            int host = hosts.computeIfAbsent(run.machine().getOrDefault(MergedParts.HOST, run.startedAt()),
                    name -> hosts.size() + 1);
            Map<String, String> machine = new TreeMap<>(run.machine());
            EngineFacts.KEYS.forEach(key -> machine.computeIfAbsent(key, run.backendFacts()::get));
            origins.add(new EarlierRun(run.id(), run.startedAt(), run.command(), run.seed(),
                    Shard.of(run).map(Shard::toString).orElse(""), MergedParts.prefix(host, origins.size() + 1),
                    machine));
        }
        return origins;
    }

    private Stream<RunHeader> headers() {
        return parts.stream().map(EarlierTrials::header);
    }
}
