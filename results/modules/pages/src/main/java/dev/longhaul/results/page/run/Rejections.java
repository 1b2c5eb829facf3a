package dev.longhaul.results.page.run;

import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.text.WhyNot;
import dev.longhaul.results.record.EarlierVariant;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Why each candidate is not recommended: a table of the outages with a known cause, and a list of other reasons. */
record Rejections(Candidates candidates) {
    void write(Section section) {
        Grid outages = Grid.plain("Candidate", "Fault", "Cause", "Cure (untested)").styled("consequences");
        List<Prose> others = new ArrayList<>();
        for (Product product : candidates.all()) {
            Optional<String> reason = candidates.reason(product);
            // The table of the retest has a candidate's results before its change.
            if (reason.isEmpty() || EarlierVariant.isFormerCandidate(product.cell().system())) {
                continue;
            }
            Optional<WhyNot> outage = WhyNot.of(candidates.facts(), product.cell());
            boolean explained = outage.isPresent() && outage.get().explained();
            if (explained) {
                outages.row(Stream.of(product.name(), outage.get().fault(), outage.get().cause(), outage.get().cure())
                        .map(Value::of).toList());
            }
            // Any other verdict, such as one for lost data, has a reason beyond that outage.
            if (!explained || product.status() != Status.MISSES_OBJECTIVE) {
                others.add(candidates.line(product, reason.get()));
            }
        }
        if (!outages.isEmpty() || !others.isEmpty()) {
            section.heading(candidates.reasonsHeading()).grid(outages).list(others);
        }
    }
}
