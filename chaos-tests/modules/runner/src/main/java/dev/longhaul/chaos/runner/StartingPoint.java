package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.runner.merge.EarlierTrials;
import dev.longhaul.chaos.scheduler.Capacity;
import dev.longhaul.chaos.scheduler.Configuration;
import dev.longhaul.chaos.scheduler.Estimate;
import dev.longhaul.chaos.scheduler.Result;
import dev.longhaul.chaos.scheduler.Scheduler;
import dev.longhaul.chaos.trial.LoadSearch;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.text.UnfinishedRun;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Measurement.SustainedLoad;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SkipCause;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.safety.Safety;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The scheduler with which a run begins. With {@code -Dadd}, it wants only the trials that the earlier run lacks. If
 * none is missing and no configuration is new or changed, it wants the whole plan again.
 *
 * @param continues whether the earlier trials count toward the plan
 */
record StartingPoint(Scheduler scheduler, boolean continues) {
    private static final Set<SkipCause> MADE_UP = EnumSet.of(SkipCause.NO_TIME, SkipCause.ABORTED, SkipCause.HOST_BUSY,
            SkipCause.RULED_OUT);

    /** @param systems the records of the run's systems; none before its backend is open */
    static StartingPoint of(RunConfig config, Plan plan, Capacity capacity, Optional<EarlierTrials> earlier,
            List<SystemRecord> systems) {
        Scheduler whole = new Scheduler(plan, capacity, Long.MAX_VALUE);
        if (earlier.isEmpty()) {
            return new StartingPoint(whole, false);
        }
        Run stored = earlier.get().run();
        Run run = stored.withHeader(stored.header().withObjectives(config.objectives()));
        Analysis analysis = Analysis.of(run, Safety.quick(run));
        Map<Cell, Cell> pooled = new HashMap<>();
        for (Configuration configuration : whole.race().configurations()) {
            earlier.get().pooledWith(configuration.plan(), config, systems).ifPresent(before -> {
                pooled.put(configuration.plan().cell(), before);
                inherit(configuration, analysis, before);
            });
        }
        Scheduler rest = whole.copy(Long.MAX_VALUE);
        boolean lacksTrials = false;
        for (Configuration configuration : rest.race().configurations()) {
            Optional<Cell> before = Optional.ofNullable(pooled.get(configuration.plan().cell()));
            before.ifPresent(cell -> configuration.continueAfter(analysis, cell));
            lacksTrials |= before.isEmpty() || wasCutShort(run.header(), before.get());
        }
        boolean continues = config.get(Settings.UNTIL_CONFIDENT)
                || lacksTrials && !pooled.isEmpty() && rest.race().hasWork() && !plan.endless();
        return new StartingPoint(continues ? rest : whole, continues);
    }

    /** Pooled trials need the same load. The earlier trials can rule a candidate out, by today's objectives. */
    private static void inherit(Configuration configuration, Analysis earlier, Cell before) {
        if (earlier.isRuledOut(before)) {
            configuration.accept(new Result.RuledOut());
        }
        List<SustainedLoad> loads = earlier.run().measurements().stream().filter(SustainedLoad.class::isInstance)
                .map(SustainedLoad.class::cast).filter(one -> one.cell().equals(before)).toList();
        Optional<SustainedLoad> load = loads.stream().max(Comparator.comparingLong(SustainedLoad::t));
        // A run that stopped after its retests still lacks the load check.
        boolean unchecked = load.isPresent() && loads.stream().noneMatch(SustainedLoad::isSearch);
        boolean hadLoad = load.isPresent() || earlier.run().trials().stream()
                .anyMatch(trial -> trial.cell().equals(before) && trial.cause().finished());
        if (hadLoad && !unchecked && LoadSearch.isNeeded(configuration.load())) {
            configuration.settleLoad(load);
        }
    }

    private static boolean wasCutShort(RunHeader run, Cell cell) {
        return UnfinishedRun.status(run).isPresent() || run.cells().stream().filter(one -> one.cell().equals(cell))
                .flatMap(one -> one.leftOut().stream()).anyMatch(skipped -> MADE_UP.contains(skipped.cause()));
    }

    /** Returns how many trials of each kind a configuration will run, other than on spare capacity. */
    Map<TrialKind, Integer> trials(Configuration configuration) {
        Map<TrialKind, Integer> counts = new EnumMap<>(TrialKind.class);
        scheduler.race().trialsLeft(configuration).forEach(step -> counts.merge(step.kind(), 1, Integer::sum));
        return counts;
    }

    Estimate estimate() {
        return Estimate.of(scheduler, 0, Long.MAX_VALUE);
    }
}
