package dev.longhaul.results.page.text;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.DistanceRun;
import dev.longhaul.results.record.HarnessFailure;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.ProductLogs;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.TrialRecord;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A run for the pages, which users publish and share. A product's text may hold secrets that Longhaul does not know,
 * so each reason and note keeps only {@link OwnWords}, and names the place that has the rest.
 */
public final class SharedRun {
    private static final String HEADER = "run.json";
    private static final String EVENTS = "events.ndjson";

    private final ProductLogs logs;
    private final Map<String, String> starts = new HashMap<>();
    private final Map<String, Optional<String>> quotedLines = new HashMap<>();
    private final Map<String, Boolean> probeReasons = new HashMap<>();
    private final Set<List<Object>> exited = new HashSet<>();

    private SharedRun(Path directory) {
        logs = new ProductLogs(directory);
    }

    /** Returns the same analysis if it has no text of a product. */
    static Analysis of(Analysis whole) {
        Run run = of(whole.run());
        ForeignValues foreign = new ForeignValues(whole.run(), whole.safety());
        if (foreign.areQuoted()) {
            // The checks' own sentences quote them, so they run again.
            return Analysis.of(foreign.replacedIn(run));
        }
        return run.equals(whole.run()) ? whole : Analysis.of(run, whole.safety());
    }

    public static Run of(Run run) {
        SharedRun shared = new SharedRun(run.directory());
        List<DistanceRun> distances = run.distances().stream()
                .map(one -> new DistanceRun(one.cell(), one.rtt(), one.ownRtt(), shared.lines(one.lines()))).toList();
        return shared.lines(run).withHeader(shared.header(run.header())).withDistances(distances);
    }

    private Run lines(Run run) {
        return run.withTrials(run.trials().stream().map(this::trial).toList())
                .withEvents(run.events().stream().map(this::event).toList())
                .withProbes(run.probes().stream().map(this::probe).toList());
    }

    /** @param place has the whole text */
    private String text(String text, String place) {
        String own = starts.computeIfAbsent(text, OwnWords::start);
        return own.equals(text)
                ? text
                : (own.isEmpty() ? "" : own + "; ") + "see "
                        + quotedLines.computeIfAbsent(text, logs::quotedBy).orElse(place);
    }

    private RunHeader header(RunHeader run) {
        return run.withCells(run.cells().stream().map(this::cell).toList())
                .withHarnessFailures(run.harnessFailures().stream()
                        .map(one -> new HarnessFailure(one.where(), text(one.cause(), HEADER), one.retried()))
                        .toList());
    }

    /** A kind of trial that was never planned was ruled out before any product ran. */
    private PlannedCell cell(PlannedCell planned) {
        return new PlannedCell(planned.cell(), planned.trials(), planned.leftOut().stream()
                .map(left -> left.trials() > 0 && !planned.trials().containsKey(left.kind())
                        ? left
                        : new LeftOut(left.kind(), left.trials(), text(left.why(), HEADER), left.cause()))
                .toList(), text(planned.givenUp(), HEADER), planned.current());
    }

    private TrialRecord trial(TrialRecord trial) {
        return trial.withReason(text(trial.reason(),
                trial.cause().finished() ? "trial " + trial.trial() + " in trials.ndjson" : HEADER));
    }

    /** Warnings about inputs precede the first cluster. */
    private RunEvent event(RunEvent event) {
        if (event instanceof RunEvent.Note note && note.kind() != RunEvent.Note.Kind.INPUT) {
            String text = text(note.text(), EVENTS);
            return text.equals(note.text())
                    ? note
                    : new RunEvent.Note(note.t(), note.cluster(), note.trial(), note.node(), note.kind(),
                            text.replaceFirst("^see ", "Longhaul recorded a note about the cluster; see ") + ".");
        }
        if (event instanceof RunEvent.Exited exit && !exit.error().isEmpty()) {
            // Pages show a node's first exit, and a crash loop has too many to search the log for each.
            String quote = exited.add(List.of(exit.cluster(), exit.trial(), exit.node())) ? exit.error() : "";
            return new RunEvent.Exited(exit.t(), exit.cluster(), exit.trial(), exit.node(), exit.status(),
                    "see " + logs.of(exit.cluster(), exit.node(), quote).orElse(EVENTS) + ".");
        }
        return event;
    }

    private Probe probe(Probe probe) {
        return probeReasons.computeIfAbsent(probe.reason(), OwnWords::isProbeReason)
                ? probe
                : probe.ended(probe.result(), probe.end(), probe.node(), "error");
    }
}
