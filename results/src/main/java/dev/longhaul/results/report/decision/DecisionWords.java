package dev.longhaul.results.report.decision;

import dev.longhaul.results.decision.Assessment;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import org.apiguardian.api.API;

/** LEGACY. */
@API(status = API.Status.INTERNAL)
public final class DecisionWords {
    public static final List<TrialKind> LOSSES = Assessment.FAULTS;

    private DecisionWords() {
    }

    public static String typical(Sample sample) {
        return Answer.typical(sample);
    }
}
