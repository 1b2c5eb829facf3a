package dev.longhaul.results.page.section;

import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.RunNotes;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.LinkKind;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Confidence;
import dev.longhaul.results.verdict.Ranking;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A configuration that a test record assesses. */
public record Subject(Facts facts, Assessment assessment, String topology, String name) {
    /** Returns the products of a run, or the built-in node if the run has no products. */
    public static List<Subject> of(Facts facts) {
        List<Ranking> rankings = facts.evaluation().rankings();
        ChoiceNames names = new ChoiceNames(facts.header());
        return rankings.stream()
                .flatMap(ranking -> (facts.products() ? ranking.products() : ranking.references()).stream()
                        .map(one -> new Subject(facts, one, ranking.topology(), names.of(one.cell())
                                + (rankings.size() > 1 ? " in " + ranking.topology() : ""))))
                .toList();
    }

    /** Returns the kind of evidence that a run gives: "emulated network with a TCP proxy". */
    public static String evidence(RunHeader run) {
        return switch (run.backendDescription().kind()) {
            case SIMULATED -> "simulation";
            case EXISTING -> "existing cluster";
            case EMULATED -> "emulated network with " + switch (LinkKind.of(run).orElseThrow()) {
                case PACKETS -> "latency added to each IP packet";
                case NONE -> "direct connections between nodes";
                default -> "a TCP proxy";
            };
        };
    }

    public Cell cell() {
        return assessment.cell();
    }

    /** Returns "leader kill", or "node kill" for a system without a leader. */
    public String kind(TrialKind kind) {
        return Words.kind(kind, facts.header(), cell());
    }

    /** Returns "RTO, leader kill". */
    public String objective(Confidence.Claim claim) {
        return switch (claim.objective()) {
            case RTO -> "RTO, " + kind(claim.kinds().get(0));
            case RPO -> "RPO";
            default -> "Revocation";
        };
    }

    String id(Check check) {
        return topology + "/" + system() + "/" + check.name();
    }

    /** Returns the system's name without the part of a sysctl variant, such as {@code +tcp_retries2=5}. */
    String system() {
        String system = cell().system();
        for (String sysctl : facts.header().system(cell()).map(SystemRecord::sysctls).orElse(Map.of()).keySet()) {
            system = system.replaceAll("\\+" + Pattern.quote(sysctl.replaceFirst(".*:", "")) + "=[^+]*", "");
        }
        return system;
    }

    String evidence() {
        return evidence(facts.header().of(cell()));
    }

    String conditions() {
        return Stream.of(evidence(), facts.world(cell().world()).map(RunNotes::roundTrips).orElse(""))
                .filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
    }
}
