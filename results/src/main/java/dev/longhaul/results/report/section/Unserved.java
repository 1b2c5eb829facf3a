package dev.longhaul.results.report.section;

import dev.longhaul.results.decision.Choice;
import dev.longhaul.results.decision.Interruptions;
import dev.longhaul.results.decision.Interruptions.OfNodes;
import dev.longhaul.results.record.TrialKind;
import java.util.Optional;
import org.apiguardian.api.API;

/** How long clients could not write, and not read, after a failure: of every system, whether somebody leads in it or not. */
@API(status = API.Status.INTERNAL)
public final class Unserved {
    private Unserved() {
    }

    /**
     * "without node 1 in eu, the worst of 3": which of the nodes that were hit one after the other the times of a choice are of, where nobody leads. That
     * may be another one for reads.
     */
    public static Optional<String> without(Choice choice, TrialKind fault) {
        Interruptions all = choice.interruptions();
        Optional<String> writes = all.worst(fault, true).map(worst -> lost(worst.nodes()));
        Optional<String> reads = all.worst(fault, false).map(worst -> lost(worst.nodes()));
        String told = writes.isEmpty() || reads.isEmpty() || writes.equals(reads)
                ? writes.or(() -> reads).orElse("")
                : writes.get() + ", for reads " + reads.get();
        return choice.cell().leaderless() && !told.isEmpty()
                ? Optional.of("without " + told + among(all, fault))
                : Optional.empty();
    }

    /** ", the worst of 3": how many were hit in this way, one after the other. */
    public static String among(Interruptions all, TrialKind fault) {
        int tried = all.tried(fault);
        return tried == 1 ? ", the only one tried" : ", the worst of " + tried;
    }

    /** "node 1 in eu-west-1", "eu-west-1". */
    public static String lost(OfNodes hit) {
        String nodes = hit.nodes().size() == 1 ? "node " + hit.nodes().get(0) : hit.nodes().size() + " nodes";
        return hit.fault() == TrialKind.REGION_LOSS
                ? hit.region()
                : nodes + " in " + hit.region() + (hit.fault() == TrialKind.CUT_OFF ? ", cut off" : "");
    }
}
