package dev.longhaul.results.page.text;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.DistanceRun;
import dev.longhaul.results.record.HarnessFailure;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.ProductLogs;
import dev.longhaul.results.record.Reason;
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
import java.util.regex.Pattern;

/**
 * A run for the pages, which users publish and share. A product's text may hold secrets that Longhaul does not know,
 * so each reason and note keeps only {@link Reason#ownWords()}, and names the place that has the rest.
 */
public final class SharedRun {
    private static final String HEADER = "run.json";
    private static final String EVENTS = "events.ndjson";
    /** A status, or Longhaul's name for an error. A client program may give any other text. */
    private static final Pattern PROBE_REASON = Pattern.compile("((\\d{1,3}( \\(proxy\\))?|SQLSTATE \\w{0,5}|timeout"
            + "|no endpoint|not leader|rejected|refused|reset|not found|wrong value|diverged|error"
            + "|error message as value)"
            + "( from (read|write|delete|setup)\\[\\d+])?( after )?){0,3}");

    private final ProductLogs logs;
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
    private Reason shared(Reason reason, String place) {
        if (!reason.quotes()) {
            return reason;
        }
        String start = reason.ownWords().isEmpty() ? "" : reason.ownWords() + "; ";
        return Reason.own(start + "see " + quotedLines.computeIfAbsent(reason.text(), logs::quotedBy).orElse(place));
    }

    private RunHeader header(RunHeader run) {
        return run.withCells(run.cells().stream().map(this::cell).toList())
                .withHarnessFailures(run.harnessFailures().stream()
                        .map(one -> new HarnessFailure(one.where(), shared(one.reason(), HEADER), one.retried()))
                        .toList());
    }

    private PlannedCell cell(PlannedCell planned) {
        List<LeftOut> leftOut = planned.leftOut().stream()
                .map(left -> new LeftOut(left.kind(), left.trials(), shared(left.reason(), HEADER), left.cause()))
                .toList();
        return new PlannedCell(planned.cell(), planned.trials(), leftOut, shared(planned.whyGivenUp(), HEADER),
                planned.current());
    }

    private TrialRecord trial(TrialRecord trial) {
        return trial.withReason(shared(trial.why(),
                trial.cause().finished() ? "trial " + trial.trial() + " in trials.ndjson" : HEADER));
    }

    private RunEvent event(RunEvent event) {
        if (event instanceof RunEvent.Note note && note.reason().quotes()) {
            String text = shared(note.reason(), EVENTS).text().replaceFirst("^see ",
                    "Longhaul recorded a note about the cluster; see ") + ".";
            return new RunEvent.Note(note.t(), note.cluster(), note.trial(), note.node(), note.kind(), text, text,
                    note.resources());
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
        return probeReasons.computeIfAbsent(probe.reason(), PROBE_REASON.asMatchPredicate()::test)
                ? probe
                : probe.ended(probe.result(), probe.end(), probe.node(), "error");
    }
}
