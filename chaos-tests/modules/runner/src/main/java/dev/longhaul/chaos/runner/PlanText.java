package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.input.Quorums;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.Traits;
import dev.longhaul.chaos.input.layout.Layout;
import dev.longhaul.chaos.input.layout.SiteLosses;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Retest;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.descriptor.NodeTiming;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.runner.console.Progress;
import dev.longhaul.chaos.runner.console.TrialWords;
import dev.longhaul.chaos.runner.host.HostMonitor;
import dev.longhaul.chaos.runner.merge.EarlierTrials;
import dev.longhaul.chaos.scheduler.Capacity;
import dev.longhaul.chaos.scheduler.Configuration;
import dev.longhaul.chaos.scheduler.Estimate;
import dev.longhaul.chaos.scheduler.Race;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.chaos.workload.Mix;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.MissText;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.SystemRecord.Setting;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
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
        StartingPoint start = StartingPoint.of(config, plan,
                simulated ? Capacity.SIMULATED : Capacity.of(plan, HostMonitor.localSize()),
                config.find(Settings.ADD).map(EarlierTrials::read), List.of());
        List<String> lines = new ArrayList<>();
        start.scheduler().race().configurations().forEach(one -> lines.addAll(lines(one, start)));
        load(plan).ifPresent(lines::add);
        config.settings().entrySet().stream().filter(setting -> setting.getKey().startsWith(Settings.OBJECTIVE_PREFIX))
                .map(setting -> setting.getKey().substring(Settings.OBJECTIVE_PREFIX.length()) + " "
                        + setting.getValue())
                .reduce((first, next) -> first + ", " + next).ifPresent(text -> lines.add("Objectives: " + text));
        lines.addAll(summary(start, simulated ? ", in simulated time" : "", " on an idle host"));
        return String.join(System.lineSeparator(), lines);
    }

    /** Names the load if it has logins, because the objective gives only its sum. */
    private Optional<String> load(Plan plan) {
        Mix mix = config.workload().mix();
        if (mix.loginShare() == 0) {
            return Optional.empty();
        }
        double total = config.workload().rate() * config.worlds().getFirst().clients().size();
        String text = "Load: " + Numbers.rough(total * (1 - mix.writeShare())) + " reads, "
                + Numbers.rough(total * (mix.writeShare() - mix.loginShare())) + " writes and "
                + Numbers.rough(total * mix.loginShare()) + " logins a second";
        List<String> without = plan.cells().stream().flatMap(cell -> cell.system().running().stream())
                .map(DescribedSystem::descriptor).filter(system -> system.login().isEmpty())
                .map(SystemDescriptor::title).distinct().toList();
        return Optional.of(without.isEmpty()
                ? text
                : text + ". Without a login in its file, a write replaces each: " + Words.list(without));
    }

    private List<String> lines(Configuration configuration, StartingPoint start) {
        Plan.CellPlan cell = configuration.plan();
        World topology = configuration.topology();
        boolean stopped = start.scheduler().race().hasStopped(configuration);
        boolean named = config.find(Settings.STUDY).isPresent() && cell.system().option().isPresent();
        List<String> lines = new ArrayList<>();
        lines.add(named ? title(cell.system().described().orElseThrow().descriptor()) : cell.cell().label());
        if (!cell.system().isBuiltIn()) {
            lines.addAll(processes(cell.system().instances(topology), topology));
            Quorums.siteLosses(cell.system(), topology, cell.cell().timeouts())
                    .ifPresent(losses -> lines.addAll(siteLosses(losses)));
            lines.addAll(settings(cell.system().described().orElseThrow().descriptor(), cell.cell().timeouts()));
        }
        start.trials(configuration)
                .forEach((kind, n) -> lines.add(String.format(Locale.ROOT, "%5d  %s", n, name(kind, cell))));
        Retest retest = new Retest(cell, topology);
        configuration.agenda().wanted().stream().flatMap(step -> retest.missOf(step).stream()).distinct()
                .forEach(miss -> lines.add("       first, to retest: " + MissText.fault(miss.fault())));
        if (stopped) {
            lines.add("       ruled out, so its other trials get only spare capacity");
        } else if (configuration.agenda().wanted().stream().anyMatch(step -> step.is(Stage.DISTANCE))) {
            lines.add("       writes and a leader partition at RTTs of "
                    + Words.list(cell.distances().stream().map(rtt -> Long.toString(rtt / 1_000_000)).toList())
                    + " ms");
        }
        cell.never().forEach(left -> lines.add("       no " + name(left.kind(), cell) + ": " + left.why()));
        return lines;
    }

    private static String title(SystemDescriptor system) {
        boolean hasVersion = !system.packaging().placesNodes();
        return system.title() + (hasVersion ? " (" + system.nodes().name() + " " + system.version() + ")" : "");
    }

    /** Returns a line for each site, such as "in dc1: 2 nodes, etcd". */
    private static List<String> processes(List<ServiceInstance> all, World topology) {
        Map<String, Map<String, Integer>> bySite = new LinkedHashMap<>();
        for (ServiceInstance process : all) {
            NodeRole role = process.isSupporting() ? NodeRole.VOTER : topology.roles().get(process.node().getAsInt());
            String kind = role == NodeRole.VOTER ? process.kind() : role.text();
            bySite.computeIfAbsent(process.region(), _ -> new LinkedHashMap<>()).merge(kind, 1, Integer::sum);
        }
        List<String> lines = new ArrayList<>();
        bySite.forEach((site, kinds) -> lines.add("       in " + site + ": " + kinds.entrySet().stream()
                .map(kind -> counted(kind.getKey(), kind.getValue())).collect(Collectors.joining(", "))));
        return lines;
    }

    /** Returns a line for each process with a value that a study chose, or that is not the vendor's default. */
    private static List<String> settings(SystemDescriptor system, Timeouts timeouts) {
        Map<String, List<String>> byProcess = new LinkedHashMap<>();
        for (Setting setting : NodeTiming.listed(system, timeouts)) {
            boolean differs = !setting.isDefault() && setting.source() != Setting.Source.TESTBED;
            if (differs || setting.source() == Setting.Source.STUDY) {
                byProcess.computeIfAbsent(setting.process(), _ -> new ArrayList<>())
                        .add(setting.name() + "=" + setting.value());
            }
        }
        List<String> lines = new ArrayList<>();
        byProcess.forEach((process, values) -> lines.add("       " + process + " has " + String.join(", ", values)));
        return lines;
    }

    private static List<String> siteLosses(SiteLosses losses) {
        List<String> lines = new ArrayList<>();
        losses.fatal().forEach(loss -> lines.add(fatal(loss)));
        if (losses.manual()) {
            lines.add("a failover to another site needs an operator");
        } else if (losses.fatal().isEmpty() && losses.hasQuorum()) {
            lines.add("keeps a quorum after the loss of any one site");
        }
        return lines.stream().map(line -> "       " + line).toList();
    }

    private static String fatal(SiteLosses.Loss loss) {
        Layout layout = loss.layout();
        String site = loss.site();
        return switch (loss.why()) {
            case NO_PROCESS_LEFT -> "cannot survive the loss of " + site + ": no other site has " + loss.kind();
            case NO_QUORUM -> "cannot survive the loss of " + site + ": " + loss.kind() + " keeps "
                    + (layout.votes() - layout.votes(site)) + " of " + TrialWords.count(layout.votes(), "vote")
                    + ", and needs " + layout.quorum();
            case NO_SYNCHRONOUS_STANDBY -> "may not survive the loss of " + site + ": it can hold the primary and"
                    + " every synchronous standby. Set synchronous_node_count to " + layout.votes(site);
        };
    }

    private static String counted(String kind, int count) {
        if (kind.equals(ServiceInstance.NODE) || kind.equals(NodeRole.NON_VOTER.text())) {
            return TrialWords.count(count, kind);
        }
        return count == 1 ? kind : count + " " + kind;
    }

    private static String name(TrialKind kind, Plan.CellPlan cell) {
        Traits traits = cell.system().traits();
        return traits.faultsServices() ? Words.ofServices(kind) : Words.kind(kind, traits.leaderless());
    }

    /**
     * Returns the number of trials, when the tiers should end, and the deadline.
     *
     * @param place follows the number of configurations
     * @param condition follows the duration
     */
    List<String> summary(StartingPoint start, String place, String condition) {
        Race race = start.scheduler().race();
        int trials = race.trialsLeft();
        String plan = "Plan: " + TrialWords.count(trials, start.continues() ? "missing trial" : "trial") + " in "
                + TrialWords.count(race.configurations().size(), "configuration") + place;
        if (start.scheduler().capacity().simulated()) {
            return List.of(plan);
        }
        Estimate estimate = start.estimate();
        List<String> lines = new ArrayList<>(
                List.of(plan + ", about " + Progress.roughly(estimate.whole()) + condition));
        boolean mayStop = race.configurations().stream().filter(one -> one.plan().isCandidate()).count() > 1
                && config.trials().isEmpty() && config.find(Settings.SHARD).isEmpty();
        if (estimate.firstRetest() > 0) {
            lines.add("Retest: the faults that the baseline missed run first. The first result is expected after "
                    + Progress.roughly(estimate.firstRetest()) + ".");
        }
        if (estimate.siteLosses() > 0 || start.continues() && race.awaitsVerdictsOfProducts()) {
            String siteLosses = "a site loss for each candidate after " + Progress.roughly(estimate.siteLosses());
            lines.add("Expected: " + (estimate.siteLosses() > 0 ? siteLosses + ", " : "") + "a verdict after "
                    + Progress.roughly(estimate.verdicts()) + (mayStop ? ", or sooner if one is ruled out" : ""));
        }
        if (config.budget() != RunConfig.NO_BUDGET) {
            lines.add(
                    "Time budget: " + Numbers.duration(config.budget()) + ". The run stops then, and skips the rest.");
        }
        return lines;
    }
}
