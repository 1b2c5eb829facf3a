package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.run.TestedFault;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.verdict.FaultResult;

/** The words for a fault that a candidate missed, and for its result. */
public final class MissText {
    private MissText() {
    }

    /** Returns "cut of the link dc1–dc2" or "kill of the leader". */
    public static String fault(TestedFault fault) {
        return switch (fault.target()) {
            case LINK -> "cut of the link " + String.join("–", fault.names());
            case LEADER -> ServiceText.kind(fault.kind()) + " of the leader";
            case SITE, PROCESS -> ServiceText.kind(fault.kind()) + " of " + fault.names().getFirst();
        };
    }

    /** Returns the longest outage and any lost writes: "over 70.2 s" or "12 s, 3 writes lost". */
    public static String result(FaultResult result) {
        String outage = result.downtime() == 0
                ? "0 s"
                : (result.lowerBound() ? "over " : "") + Numbers.duration(result.downtime());
        return outage + (result.lostWrites() == 0
                ? ""
                : ", " + Words.count(result.lostWrites(), "write", "writes") + " lost");
    }
}
