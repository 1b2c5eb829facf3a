package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.downtime.Downtime;
import dev.longhaul.results.figure.run.FailedPart;
import dev.longhaul.results.figure.run.FailedParts;
import dev.longhaul.results.figure.run.LinkCut;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.page.text.ProbeText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.CriterionResult.Outcome;
import dev.longhaul.results.verdict.JudgedOutage;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The outages that the RTO judged in one configuration, in words. */
final class Failures {
    /** A site that waited less than this, and less than half as long as the worst one, kept working. */
    private static final long NOTABLE = 1_000_000_000;

    private final Facts facts;
    private final Assessment assessment;
    private final FailedParts parts;

    Failures(Facts facts, Cell cell) {
        this.facts = facts;
        assessment = facts.evaluation().assessment(cell);
        parts = new FailedParts(facts.analysis.run(), assessment.figures().result());
    }

    static String label(FailedPart part) {
        return switch (part.kind()) {
            case SITE -> "site " + part.name();
            case LINK -> "link " + part.name();
            case LEADER -> "leader";
            case FOLLOWER -> "follower";
            case ROLE -> part.name();
        };
    }

    /** Returns those with a figure. A wait that was mostly Longhaul's own lateness has none. */
    List<JudgedOutage> outages() {
        return assessment.confidence().outages().stream().filter(outage -> !outage.time().isEmpty()).toList();
    }

    /** Returns the mark of an outage that fails the candidate, or missed the RTO or may have; otherwise null. */
    Status status(JudgedOutage outage) {
        boolean singlePoint = assessment.status() == Status.FAIL && assessment.figures().result().targets().lasting()
                .stream().anyMatch(row -> row.trial().equals(outage.trial()));
        if (singlePoint) {
            return Status.FAIL;
        }
        return outage.outcome() == Outcome.MET ? null : ObjectiveText.symbol(outage.outcome());
    }

    List<FailedPart> parts() {
        return parts.all();
    }

    /** Returns the parts that are processes, other than nodes with a leader. */
    List<FailedPart> processes() {
        return Stream.concat(parts().stream(), outages().stream().flatMap(outage -> parts(outage).stream()))
                .filter(part -> part.kind() == FailedPart.Kind.ROLE).distinct().toList();
    }

    /** Returns its processes by the label of their role, or by their name if that shows no role. */
    Map<String, List<FailedPart>> byRole() {
        Map<String, List<FailedPart>> roles = new LinkedHashMap<>();
        boolean hasLedNodes = facts.header().services(assessment.cell()).isEmpty()
                && !assessment.figures().result().leaderless();
        if (hasLedNodes) {
            roles.put(ProcessRole.SERVER.label, new ArrayList<>(List.of(FailedPart.LEADER, FailedPart.FOLLOWER)));
        }
        List<FailedPart> processes = processes();
        List<String> names = processes.stream().map(FailedPart::name).toList();
        for (FailedPart process : processes) {
            String role = ProcessRole.of(process.name(), names).map(known -> known.label)
                    .orElse(ProcessRole.stem(process.name()));
            roles.computeIfAbsent(role, _ -> new ArrayList<>()).add(process);
        }
        return roles;
    }

    List<FailedPart> partsOf(String role) {
        return byRole().getOrDefault(role, List.of());
    }

    FailedParts.Gap gap(FailedPart part) {
        return parts.gap(part);
    }

    /** Returns the trial behind an outage, if it cut a link. */
    Optional<LinkCut> cut(JudgedOutage outage) {
        return assessment.figures().result().targets().covered().cuts().stream()
                .filter(cut -> cut.row().trial().equals(outage.trial())).findFirst();
    }

    List<FailedPart> parts(JudgedOutage outage) {
        return parts.of(outage.trial());
    }

    /** Among outages within the RTO, one that lasts until an operator acts is the worst. */
    Optional<JudgedOutage> worst(List<JudgedOutage> outages) {
        Comparator<JudgedOutage> byOperator = Comparator
                .comparing(outage -> outage.outcome() != Outcome.MET || needsOperator(outage));
        return outages.stream().max(byOperator.thenComparing(JudgedOutage.SEVERITY));
    }

    /** Returns the longest of some outages, if the worst one is shorter and only worst because its end is unknown. */
    Optional<JudgedOutage> longerThanUndecided(JudgedOutage worst, List<JudgedOutage> outages) {
        if (worst.outcome() != Outcome.UNDECIDED) {
            return Optional.empty();
        }
        return outages.stream().filter(other -> other.time().longest() > worst.time().longest())
                .max(Comparator.comparingLong(other -> other.time().longest()));
    }

    private boolean needsOperator(JudgedOutage outage) {
        return facts.analysis.run().steps().stream().anyMatch(step -> step.trial().equals(outage.trial())
                && step.needed() && step.purpose() == ManualStep.Purpose.RECOVERY)
                && outage.kind() != TrialKind.SCHEDULE;
    }

    /** Returns "12.4 s", "over 64 s", "operator + 2 s" or "no outage". */
    String time(JudgedOutage outage) {
        if (outage.time().longest() == 0) {
            return "no outage";
        }
        return (needsOperator(outage) ? FigureText.OPERATOR : "") + Words.longest(outage.time());
    }

    /** Returns what failed: "site dc1" or "leader kill". */
    String name(JudgedOutage outage) {
        List<FailedPart> hit = parts(outage);
        if (hit.isEmpty()) {
            return outage.trial().isEmpty() ? "no fault" : facts.kind(outage.kind(), assessment.cell());
        }
        if (hit.getFirst().kind() == FailedPart.Kind.LINK) {
            return label(hit.getFirst()) + " cut";
        }
        boolean isolated = facts.analysis.run().faults().stream()
                .anyMatch(fault -> fault.trial().equals(outage.trial()) && fault.kind().equals("cut_off"));
        return label(hit.getFirst()) + (isolated ? " cut off" : " down");
    }

    /** Returns what the time alone does not say, or nothing. */
    String qualifier(JudgedOutage outage) {
        List<String> notes = new ArrayList<>();
        outage.otherRequests().ifPresent(failing -> notes.add(ProbeText.requests(failing.kind())));
        boolean ended = outage.time().censoredCount() == 0;
        if (outage.outcome() == Outcome.UNDECIDED && ended) {
            notes.add("at most " + Numbers.duration(outage.upper()));
        }
        if (outage.discarded()) {
            notes.add("discarded trial");
        }
        return String.join(", ", notes);
    }

    /** Returns the sites whose clients could not work, if the clients of some healthy site could. */
    String affected(JudgedOutage outage) {
        Optional<Downtime> trial = assessment.figures().disruptions().trials().stream()
                .filter(one -> one.trial().trial().equals(outage.trial())).findFirst();
        if (trial.isEmpty() || outage.time().longest() == 0 || facts.header().existingCluster(assessment.cell())) {
            return "";
        }
        long least = Math.min(NOTABLE, outage.time().longest() / 2);
        List<String> waiting = trial.get().regions().stream()
                .filter(region -> region.connected().filter(wait -> wait.most() > least).isPresent())
                .map(Downtime.Region::client).distinct().toList();
        List<String> spared = facts.world(assessment.cell().world()).orElseThrow().clients().stream().distinct()
                .filter(site -> !waiting.contains(site)).toList();
        if (waiting.isEmpty() || spared.isEmpty()) {
            return "";
        }
        boolean onlyFailedSite = spared.size() == 1
                && parts(outage).contains(new FailedPart(FailedPart.Kind.SITE, spared.getFirst()));
        return onlyFailedSite ? "" : "clients in " + String.join(", ", waiting);
    }
}
