package dev.longhaul.results.page.text;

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
 * A run for the pages that go to committees and vendors. A product's text may hold secrets that Longhaul does not know,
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

    public static Run of(Run run) {
        SharedRun shared = new SharedRun(run.directory());
        return run.withHeader(shared.header(run.header()))
                .withTrials(run.trials().stream().map(shared::trial).toList())
                .withEvents(run.events().stream().map(shared::event).toList())
                .withProbes(run.probes().stream().map(shared::probe).toList());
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
                trial.cause().finished() ? "trial " + trial.trial() + " in trials.ndjson" : "report.html"));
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
