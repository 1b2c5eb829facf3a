package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.Traits;
import dev.longhaul.chaos.plan.Budget;
import dev.longhaul.chaos.plan.Phase;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Sharding;
import dev.longhaul.chaos.runner.console.Progress;
import dev.longhaul.chaos.runner.console.TrialWords;
import dev.longhaul.chaos.runner.host.HostMonitor;
import dev.longhaul.results.page.document.TerminalText;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Shard;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes the plan of a run without opening a backend. */
public record PlanText(RunConfig config) {
    /** Returns the trials of each configuration, and their expected duration on this host. */
    public String whole() {
        Plan plan = Plan.of(config);
        if (plan.endless()) {
            return "Plan: fault schedules for " + Progress.roughly(config.budget()) + " in "
                    + TrialWords.count(plan.cells().size(), "configuration");
        }
        boolean simulated = config.backend().equals(Backend.SIMULATED);
        List<String> lines = new ArrayList<>();
        plan.worlds().forEach(world -> world.cells().forEach(cell -> lines.addAll(lines(cell))));
        config.settings().entrySet().stream().filter(setting -> setting.getKey().startsWith(Settings.OBJECTIVE_PREFIX))
                .map(setting -> setting.getKey().substring(Settings.OBJECTIVE_PREFIX.length()) + " "
                        + setting.getValue())
                .reduce((first, next) -> first + ", " + next).ifPresent(text -> lines.add("Objectives: " + text));
        int trials = plan.cells().stream().mapToInt(cell -> TrialWords.total(cell.trials())).sum();
        lines.add("Plan: " + TrialWords.count(trials, "trial") + " in "
                + TrialWords.count(plan.cells().size(), "configuration")
                + (simulated
                        ? ", in simulated time"
                        : ", about " + Progress.roughly(duration(plan)) + " on an idle host"));
        if (config.budget() != RunConfig.NO_BUDGET && !simulated) {
            lines.addAll(budget());
        }
        return String.join(System.lineSeparator(), lines);
    }

    private List<String> lines(Plan.CellPlan cell) {
        boolean named = config.find(Settings.STUDY).isPresent() && cell.system().option().isPresent();
        List<String> lines = new ArrayList<>();
        lines.add(named ? cell.system().described().orElseThrow().descriptor().title() : cell.cell().label());
        cell.trials().forEach((kind, n) -> lines.add(String.format(Locale.ROOT, "%5d  %s", n, name(kind, cell))));
        cell.never().forEach(left -> lines.add("       no " + name(left.kind(), cell) + ": " + left.why()));
        return lines;
    }

    private static String name(TrialKind kind, Plan.CellPlan cell) {
        Traits traits = cell.system().traits();
        return traits.faultsServices() ? Words.ofServices(kind) : Words.kind(kind, traits.leaderless());
    }

    private long duration(Plan plan) {
        boolean sideBySide = config.installation().isEmpty()
                && config.systems().stream().allMatch(system -> system.packaging().sideBySide());
        return Phase.real(plan).stream()
                .mapToLong(phase -> phase.duration(sideBySide ? HostMonitor.workers(phase, Optional.empty()) : 1))
                .sum();
    }

    /** Returns what the time budget leaves out, and a warning for each product that it leaves without a verdict. */
    List<String> budget() {
        return Stream.concat(Stream.of(budgetLine(config.budget() / 1_000_000_000L)),
                untestedTargets().map(TerminalText::paragraph)).toList();
    }

    private String budgetLine(long seconds) {
        Plan whole = Plan.unlimited(config);
        int shards = config.find(Settings.SHARD).map(Shard::count).orElse(1);
        int dropped = Sharding.trials(whole) - Sharding.trials(Budget.fit(whole, config.budget(), shards));
        return "Time budget: " + seconds + " s" + (dropped == 0
                ? "."
                : ", which leaves out " + dropped + " of " + Sharding.trials(whole) + " trials. All of them need about "
                        + Progress.roughly(whole.length() / shards) + ".");
    }

    /** A product gets no provisional pass until it has survived each required fault. */
    private Stream<String> untestedTargets() {
        int shards = config.find(Settings.SHARD).map(Shard::count).orElse(1);
        Plan whole = Plan.unlimited(config);
        return Budget.withoutVerdict(whole, config.budget(), shards).stream()
                .map(cell -> "Warning: the time budget is too short for a verdict on " + cell.system()
                        + ", which needs faults on each region and role. Use -Dbudget="
                        + (whole.length() / shards / 60_000_000_000L + 1) + "m, or remove -Dbudget.");
    }
}
