package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.cause.Explanation;
import dev.longhaul.results.figure.cause.OutageCause;
import dev.longhaul.results.figure.cause.Phase;
import dev.longhaul.results.figure.statistics.Numbers;
import java.util.ArrayList;
import java.util.List;

/** The words for the cause and the phases of an outage. They name no trial and no property. */
public final class CauseText {
    private CauseText() {
    }

    /** Returns a short name for a table: "Commits waited for a replica". */
    public static String label(OutageCause cause) {
        return switch (cause) {
            case LAYOUT -> "The layout did not survive";
            case ELECTION -> "Failure detection and election";
            case LEASE -> "Leader lease too short for the RTT";
            case REPLICA -> "Commits waited for a replica";
            case ROUTING -> "No path to the leader";
            case STALE_ROUTE -> "Health checks or stale connections";
            case OVERLOAD -> "Overload";
            case OPERATOR -> "An operator had to act";
            case UNKNOWN -> "Unknown";
        };
    }

    /** Returns a clause with each cause that needs a cure, the main one first. */
    public static String cause(Explanation outage) {
        List<String> clauses = new ArrayList<>(outage.causes().stream().map(CauseText::clause).toList());
        if (clauses.isEmpty()) {
            return "the cause is unknown";
        }
        if (!outage.main().known()) {
            return "the main cause is unknown, but " + String.join(", and ", clauses);
        }
        return String.join(", and ", clauses);
    }

    private static String clause(Phase phase) {
        String site = phase.site();
        String process = phase.process();
        return switch (phase.cause()) {
            case LAYOUT -> (process.isEmpty()
                    ? "no quorum was connected"
                    : "too little of " + role(process)
                            + " was left")
                    + (site.isEmpty() ? "" : " without " + site);
            case ELECTION -> (process.isEmpty() ? "the cluster" : role(process))
                    + " had to detect the failure and elect a leader";
            case LEASE -> "each new leader stepped down, because its lease was too short for the RTT to a quorum";
            case REPLICA -> "commits waited for the replica in " + site;
            case ROUTING -> site + " had no path to the leader";
            case STALE_ROUTE -> "requests from " + site + " still took their old route";
            case OVERLOAD -> "requests arrived faster than they were served";
            case OPERATOR -> "an operator had to act";
            case UNKNOWN -> "the cause is unknown";
        };
    }

    /** The services etcd1, etcd2 and etcd3 are all "etcd". */
    static String role(String process) {
        return process.replaceFirst("(?<=[a-zA-Z])[-_]?\\d+$", "");
    }

    /** Returns "20 s to detect, 2 s to promote, 3 s until clients switched". */
    public static String phases(Explanation outage) {
        List<String> parts = new ArrayList<>();
        for (Phase phase : outage.phases()) {
            String bound = phase.untilHeal() ? "over " : "";
            parts.add(bound + Numbers.duration(phase.nanos()) + " " + activity(phase));
        }
        return String.join(", ", parts);
    }

    private static String activity(Phase phase) {
        return switch (phase.stage()) {
            case DETECTION -> "to detect";
            case VOTE -> "to elect";
            case PROMOTION -> "to promote";
            case RESUMPTION -> "until a request got through";
            case AFTER_HEAL -> "after the heal";
            case WHOLE -> switch (phase.cause()) {
                case LAYOUT -> "without a quorum";
                case ELECTION -> "to detect and elect";
                case LEASE -> "of leaders stepping down";
                case REPLICA -> "waiting for a replica";
                case ROUTING -> "without a path to the leader";
                case STALE_ROUTE -> "until clients switched";
                case OVERLOAD -> "in a growing queue";
                case OPERATOR -> "for an operator";
                case UNKNOWN -> "unexplained";
            };
        };
    }

    /** Returns the cause and the phases as sentences. */
    public static String sentences(Explanation outage) {
        if (outage.phases().stream().noneMatch(Phase::known) && outage.others().isEmpty()) {
            return "The record does not show the cause.";
        }
        return "Cause: " + cause(outage) + ". Phases: " + phases(outage) + ".";
    }
}
