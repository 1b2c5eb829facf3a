package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.SystemChoice;
import dev.longhaul.chaos.product.descriptor.NodeTiming;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.Timing;
import dev.longhaul.chaos.product.tuning.Tuning;
import dev.longhaul.regions.World;
import dev.longhaul.results.page.text.CureText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Timeouts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Asks {@code advise} about the timeouts of a study's candidates. The study tests them as they are, but must not
 * recommend them where {@code advise} would change them.
 */
public final class StudyAdvice {
    /** The default seed of {@code advise}, so that both give the same answer. */
    private static final long SEED = 1;

    private StudyAdvice() {
    }

    /** Records the advice for the run's pages, and prints it if it differs from a candidate's own timeouts. */
    public static void addTo(RunConfig run, Consumer<String> console) {
        if (run.find(Settings.STUDY).isEmpty() || run.worlds().size() != 1) {
            return;
        }
        World topology = run.worlds().getFirst();
        boolean hasEvidence = !topology.exposure().disturbances().isEmpty()
                || !topology.exposure().observed().isEmpty();
        for (SystemChoice candidate : run.systems()) {
            if (candidate.running().isEmpty() || candidate.packaging().placesNodes()
                    || candidate.timeouts().size() != 1) {
                continue;
            }
            World sites = candidate.place(topology);
            Timeouts timeouts = candidate.nodeTimeouts(candidate.timeouts().getFirst());
            // The simulation takes some seconds, and only these two can move the advice away from a shipped setting.
            if (!hasEvidence && !run.isCurrent(new Cell(sites.name(), candidate.name(), timeouts, "all"))) {
                continue;
            }
            Map<String, String> changes = changes(candidate.running().get().descriptor(), timeouts, sites);
            if (!changes.isEmpty()) {
                run.advise(candidate.name(), changes);
                console.accept(candidate.running().get().descriptor().title() + ": " + CureText.advice(changes));
            }
        }
    }

    private static Map<String, String> changes(SystemDescriptor product, Timeouts timeouts, World sites) {
        Optional<Tuning> tuning = product.timing().flatMap(Timing::settings).map(NodeTiming::tuning);
        Optional<String> system = tuning.flatMap(CurrentSettings::systemOf);
        if (system.isEmpty()) {
            return Map.of();
        }
        Map<String, Long> values = NodeTiming.values(product, timeouts);
        tuning.get().switches().forEach(values::remove);
        CurrentSettings settings = new CurrentSettings(tuning.get(), system.get(), Optional.empty(), values);
        AdviceRequest request = new AdviceRequest(Optional.of(settings), List.of(sites), " --regions " + sites.name(),
                SEED, false, List.of(), _ -> List.of());
        Map<String, String> changes = new LinkedHashMap<>();
        for (Recommendation advice : AdviceReport.of(request).topologies.getFirst().recommendations()) {
            advice.result().values().forEach((name, value) -> {
                if (!advice.changes().isEmpty() && !value.equals(values.get(name))) {
                    changes.put(name, value.toString());
                }
            });
        }
        return changes;
    }
}
