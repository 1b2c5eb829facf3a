package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.Traits;
import dev.longhaul.chaos.plan.Phase;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Priorities;
import dev.longhaul.chaos.plan.Sharding;
import dev.longhaul.chaos.runner.console.Progress;
import dev.longhaul.chaos.runner.console.TrialWords;
import dev.longhaul.chaos.runner.host.HostMonitor;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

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
        plan.worlds().forEach(world -> world.cells().forEach(cell -> lines.addAll(lines(cell, world.world()))));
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
        if (!simulated) {
            lines.addAll(milestones(plan, this::duration));
        }
        return String.join(System.lineSeparator(), lines);
    }

    private List<String> lines(Plan.CellPlan cell, World topology) {
        boolean named = config.find(Settings.STUDY).isPresent() && cell.system().option().isPresent();
        List<String> lines = new ArrayList<>();
        lines.add(named ? cell.system().described().orElseThrow().descriptor().title() : cell.cell().label());
        if (!cell.system().isBuiltIn()) {
            lines.addAll(processes(cell.system().instances(topology)));
        }
        cell.trials().forEach((kind, n) -> lines.add(String.format(Locale.ROOT, "%5d  %s", n, name(kind, cell))));
        if (!cell.distances().isEmpty()) {
            lines.add("       writes and a leader partition at RTTs of "
                    + Words.list(cell.distances().stream().map(rtt -> Long.toString(rtt / 1_000_000)).toList())
                    + " ms");
        }
        cell.never().forEach(left -> lines.add("       no " + name(left.kind(), cell) + ": " + left.why()));
        return lines;
    }

    /** Returns a line for each site, such as "in dc1: 2 nodes, etcd". */
    private static List<String> processes(List<ServiceInstance> all) {
        Map<String, Map<String, Integer>> bySite = new LinkedHashMap<>();
        for (ServiceInstance process : all) {
            bySite.computeIfAbsent(process.region(), _ -> new LinkedHashMap<>()).merge(process.kind(), 1, Integer::sum);
        }
        List<String> lines = new ArrayList<>();
        bySite.forEach((site, kinds) -> lines.add("       in " + site + ": " + kinds.entrySet().stream()
                .map(kind -> counted(kind.getKey(), kind.getValue())).collect(Collectors.joining(", "))));
        return lines;
    }

    private static String counted(String kind, int count) {
        if (kind.equals(ServiceInstance.NODE)) {
            return TrialWords.count(count, "node");
        }
        return count == 1 ? kind : count + " " + kind;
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

    /** Returns when a plan's rounds should end, and its deadline. */
    List<String> milestones(Plan plan, ToLongFunction<Plan> duration) {
        List<String> lines = new ArrayList<>();
        Plan products = new Plan(plan.worlds().stream().map(world -> new Plan.WorldPlan(world.world(),
                world.cells().stream().filter(cell -> !cell.cell().yardstick()).toList())).toList());
        Plan first = products.upTo(Priorities.FIRST_RESULT);
        if (Sharding.trials(first) > 0) {
            lines.add("Expected: a site loss for each candidate after " + Progress.roughly(duration.applyAsLong(first))
                    + ", a verdict after " + Progress.roughly(duration.applyAsLong(products.upTo(Priorities.VERDICT))));
        }
        if (config.budget() != RunConfig.NO_BUDGET) {
            lines.add(
                    "Time budget: " + Numbers.duration(config.budget()) + ". The run stops then, and skips the rest.");
        }
        return lines;
    }
}
