package dev.longhaul.results.page.animation;

import dev.longhaul.results.record.DelayChange;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunFormat;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.List;

/** What the harness did to the cluster, and what the machine and the links did beside it. */
final class FaultMoments {
    private static final long LONG_STALL = 50_000_000;
    /** Of links that change all the time no more is told than so many changes. */
    private static final int CHANGES = 20;

    private final Scene scene;
    private final FaultWords words;

    FaultMoments(Scene scene) {
        this.scene = scene;
        this.words = new FaultWords(scene);
    }

    List<FilmMoment> tell() {
        List<FilmMoment> told = new ArrayList<>();
        for (FaultRecord fault : scene.faults) {
            String line = RunFormat.text(fault);
            told.add(new FilmMoment(fault.inEffect(), words.begins(fault), List.of(line), true));
            long end = Ways.ends(fault, 0);
            String ends = words.ends(fault);
            if (end > 0 && !ends.isEmpty()) {
                told.add(new FilmMoment(end, ends, List.of(line), true));
            }
        }
        long last = scene.trial.phases().to();
        boolean healedSchedule = scene.trial.kind() == TrialKind.SCHEDULE && scene.trial.phases().healed() > 0;
        scene.faults.stream().filter(fault -> healedSchedule && fault.activeAt(last))
                .findFirst().ifPresent(fault -> told.add(0, new FilmMoment(last,
                        "The schedule ends, and Longhaul heals the remaining faults.", List.of(RunFormat.text(fault)),
                        true)));
        for (RunEvent.Stall stall : scene.stalls) {
            if (stall.length() >= LONG_STALL && stall.delaysTimers() && !stall.where().equals(RunEvent.Stall.BACKLOG)) {
                told.add(new FilmMoment(stall.t(), (stall.node() < 0
                        ? stall.where().equals(RunEvent.Stall.HOST) ? "The host" : "Longhaul itself"
                        : scene.names.first(stall.node())) + " stalled for " + TimeWords.text(stall.length())
                        + ". The host caused this delay, not the protocol.", List.of(RunFormat.text(stall)),
                        false));
            }
        }
        for (ManualStep step : scene.steps) {
            told.add(new FilmMoment(step.t(), (step.by() == ManualStep.By.HAND ? "Manual step: " : "Scripted step: ")
                    + step.step(), List.of(RunFormat.text(step)), true));
        }
        told.addAll(links());
        return told;
    }

    private List<FilmMoment> links() {
        List<FilmMoment> told = new ArrayList<>();
        for (DelayChange change : scene.links) {
            if (!scene.span.contains(change.t()) || told.size() >= CHANGES || isTold(change)) {
                continue;
            }
            String link = "the link from " + scene.names.node(change.from()) + " to " + scene.names.node(change.to());
            String text = switch (change.cause()) {
                case "episode_begin" ->
                    "One-way latency on " + link + " temporarily changes from "
                            + TimeWords.text(scene.ways.delay(change.from(), change.to(), change.t() - 1)) + " to "
                            + TimeWords.text(change.delay()) + ".";
                case "episode_end" ->
                    "One-way latency on " + link + " returns to " + TimeWords.text(change.delay()) + ".";
                case "held", "refused" ->
                    Names.capital(link).replaceFirst("^the", "The") + " stops delivering messages.";
                case "released" -> Names.capital(link).replaceFirst("^the", "The") + " delivers messages again.";
                default -> "";
            };
            if (!text.isEmpty()) {
                told.add(new FilmMoment(change.t(), text, List.of(RunFormat.text(change)), false));
            }
        }
        return told;
    }

    /** Whether a fault does it, whose own sentence tells of all its links. */
    private boolean isTold(DelayChange change) {
        return scene.faults.stream().anyMatch(fault -> fault.nature().onLinks() && fault.t() <= change.t()
                && change.t() <= Math.max(Ways.ends(fault, Long.MAX_VALUE), fault.healed()));
    }

    /** What becomes of a node's process, where no fault told it already. */
    String process(NodeChange step) {
        String node = scene.names.first(step.node());
        if (step.one(RunEvent.Down.class).isPresent()) {
            boolean told = scene.faults.stream().anyMatch(f -> f.nodes().contains(step.node())
                    && f.nature().hits() != FaultNature.Hits.LINKS && Math.abs(f.inEffect() - step.t()) < LONG_STALL);
            return told ? "" : node + "’s process exits.";
        } else if (step.before().up() && step.one(RunEvent.Up.class).isPresent()) {
            return scene.own ? "" : node + " starts answering requests.";
        } else if (!step.before().up() && step.after().up()) {
            long newest = scene.nodes.which(step.t(), Standing::up).stream()
                    .mapToLong(other -> scene.nodes.at(other, step.t()).term()).max().orElse(0);
            boolean first = scene.nodes.of(step.node()).stream()
                    .noneMatch(s -> (s.up() || s.term() > 0) && s.t() < step.t());
            return node + (first ? " starts" : " restarts")
                    + (scene.own && newest > step.after().term() && !first
                            ? " and does not yet know about term " + newest + "."
                            : ".");
        } else if (step.one(RunEvent.Resumed.class).isPresent()) {
            return node + " resumes" + (step.after().leads() ? " and still acts as leader." : ".");
        }
        return step.one(RunEvent.InvariantBroken.class)
                .map(broken -> "The simulator detects an invariant violation at " + scene.names.node(step.node()) + ": "
                        + broken.invariant() + ", " + broken.detail())
                .orElse("");
    }
}
