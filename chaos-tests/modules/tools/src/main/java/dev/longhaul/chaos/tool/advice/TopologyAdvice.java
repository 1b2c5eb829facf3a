package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.layout.Layout;
import dev.longhaul.chaos.input.layout.SitePlan;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.tool.advice.TunedProduct.Choice;
import dev.longhaul.regions.Exposure;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The advice for one topology.
 *
 * @param given as the user wrote it
 * @param world the same, with only such roles as the product has
 * @param missingRoles those of the topology that the product's nodes cannot have in a run
 * @param simulation empty if the product has none
 * @param recommendations one for each product; none if no timeouts can help
 * @param usesCount whether the topology's count of elections fits a product
 */
record TopologyAdvice(World given, World world, boolean example, List<NodeRole> missingRoles,
        Optional<Simulation> simulation, Optional<Dcs> dcs, List<Recommendation> recommendations, boolean usesCount) {
    /** The failures are simulated with the timeouts that the advice leads to. */
    record Simulation(TimeoutAdvice timeouts, Survival survival) {}

    /** How much to simulate. */
    record Effort(Function<World, Screening> screenings, int failovers) {}

    static TopologyAdvice of(AdviceRequest request, World written, Effort effort) {
        World given = request.settings().map(own -> placed(own, written)).orElse(written);
        List<NodeRole> missing = request.settings().map(own -> Stream.of(own.system()))
                .orElseGet(() -> request.families().stream().map(family -> family.systems().get(0)))
                .flatMap(system -> DescribedSystem.load(system).missingRoles(given).stream()).distinct().toList();
        Optional<LeaderRules> rules = request.settings().filter(any -> request.families().isEmpty())
                .map(LeaderRules::of);
        World world = missing.contains(NodeRole.WITNESS) && rules.filter(LeaderRules::hasWitnesses).isEmpty()
                ? given.withRoles(given.roles().stream().map(role -> role.votes() ? NodeRole.VOTER : role).toList())
                : given;
        if (rules.isPresent()) {
            CurrentSettings settings = request.settings().orElseThrow();
            Optional<Dcs> dcs = rules.filter(LeaderRules.PATRONI::equals)
                    .map(any -> Dcs.of(settings, world, effort.screenings()));
            Arithmetic arithmetic = new Arithmetic(settings, world, dcs);
            return new TopologyAdvice(given, world, given.builtIn(), missing, Optional.empty(), dcs,
                    List.of(arithmetic.recommendation()), arithmetic.usesCount());
        }
        Simulation simulation = simulate(request, world, effort);
        List<FamilyAdvice> families = simulation.timeouts().families();
        return new TopologyAdvice(given, world, given.builtIn(), missing, Optional.of(simulation), Optional.empty(),
                families.stream().map(family -> FamilyAnswer.of(family, request.settings())).toList(),
                families.stream().anyMatch(family -> family.observed().isPresent()));
    }

    /** Applies the topology's {@code sites} to the user's product, and keeps those of no process for a remark. */
    private static World placed(CurrentSettings settings, World topology) {
        if (topology.processes().isEmpty()) {
            return topology;
        }
        SystemDescriptor system = DescribedSystem.load(settings.system()).descriptor();
        try {
            World placed = SitePlan.NONE.place(system, system.name(), withoutOthersNonVoters(system, topology));
            return placed.withProcesses(topology.name(), placed.processes());
        } catch (IllegalArgumentException impossible) {
            throw new BadChoice("regions", topology.name(), impossible.getMessage());
        }
    }

    /** If a product without non-voters has its own sites, the topology's are another's, such as OpenBao on Patroni. */
    private static World withoutOthersNonVoters(SystemDescriptor system, World topology) {
        if (system.nodeRoles().containsKey(NodeRole.NON_VOTER) || !topology.processes().has(system.nodes().name())) {
            return topology;
        }
        return topology.withRoles(topology.roles().stream().map(role -> role.votes() ? role : NodeRole.VOTER).toList());
    }

    private static Simulation simulate(AdviceRequest request, World world, Effort effort) {
        Optional<Choice> own = request.settings().map(settings -> request.families().get(0)
                .choice(settings.tuning().timeouts(settings.corrected(), List.of()).range()));
        TimeoutAdvice timeouts = TimeoutAdvice.of(world, effort.screenings().apply(world), request.aggressive(),
                request.families(), own)
                .naming(request.settings().map(CurrentSettings::name).orElse(FamilyAdvice.YOURS));
        List<Survival.Timers> timers = timeouts.families().isEmpty()
                ? request.families().stream()
                        .map(family -> new Survival.Timers(family, own.orElseGet(family::defaultChoice))).toList()
                : timeouts.families().stream().map(advice -> new Survival.Timers(advice.family(),
                        advice.recommended().orElseGet(advice::current).choice())).toList();
        return new Simulation(timeouts, Survival.of(world, request.seed(), timers, effort.failovers()));
    }

    /** Returns the topology's keys with rates that the advice uses, although nobody measured them. */
    List<String> assumedRates() {
        Exposure exposure = world.exposure();
        List<String> keys = new ArrayList<>();
        if (recommendations.isEmpty() || exposure.disturbances().isEmpty()) {
            return keys;
        }
        if (!exposure.disturbances().stream().allMatch(Exposure.Series::measured)) {
            keys.add("disturbances");
        }
        if (simulation.isPresent() && !exposure.failures().stream().allMatch(Exposure.FailureRate::measured)) {
            keys.add("failures");
        }
        return keys;
    }

    /** Returns the roles for which a run would refuse the topology. It takes a witness as a member of the DCS. */
    List<NodeRole> refusedRoles() {
        return missingRoles.stream().filter(role -> role != NodeRole.WITNESS || dcs.isEmpty()).toList();
    }

    Layout layout() {
        return dcs.map(Dcs::layout).orElseGet(() -> Layout.of(world));
    }

    /** Returns the number of nodes, with a DCS member that has a place of its own in the topology. */
    int nodes() {
        return hasDcsApart() ? world.nodes().size() : layout().nodes().size();
    }

    private boolean hasDcsApart() {
        return dcs.filter(one -> one.members().apart()).isPresent();
    }

    /** Returns the size of the cluster and of its quorum. */
    String summary() {
        LayoutText votes = new LayoutText(layout());
        return hasDcsApart() ? new LayoutText(Layout.of(world)).size() + ", DCS " + votes.quorum() : votes.summary();
    }

    /** Returns the sites whose loss can stop writes. */
    List<String> criticalSites() {
        Set<String> sites = new LinkedHashSet<>(layout().criticalSites());
        dcs.flatMap(Dcs::onlyDatabaseSite).ifPresent(sites::add);
        dcs.ifPresent(one -> sites.addAll(one.crowdedSites()));
        return List.copyOf(sites);
    }

    /** Whether the user has to say where the DCS is, before there can be an answer on site losses. */
    boolean lacksDcsSites() {
        return dcs.isPresent() && dcs.get().members().unknown();
    }

    /** Returns the answer on site losses in one line, without a period. */
    String headline(Optional<CurrentSettings> settings) {
        if (lacksDcsSites()) {
            return dcs.flatMap(Dcs::headline).orElseThrow();
        }
        List<String> critical = layout().criticalSites();
        if (dcs.flatMap(Dcs::onlyDatabaseSite).isPresent()) {
            return "Writes stop if " + String.join(" or ", criticalSites()) + " is lost. All databases are in "
                    + dcs.flatMap(Dcs::onlyDatabaseSite).get();
        }
        if (simulation.isEmpty() && LeaderRules.of(settings.orElseThrow()) == LeaderRules.SENTINEL
                && !critical.isEmpty()) {
            // A primary keeps serving without its Sentinels.
            return "No failover is possible if " + String.join(" or ", critical) + " is lost";
        }
        if (critical.isEmpty() && !criticalSites().isEmpty()) {
            return "Writes can stop until an operator acts if " + String.join(" or ", criticalSites()) + " is lost";
        }
        return simulation.map(one -> new SurvivalText(one.survival()).headline()).or(() -> dcs.flatMap(Dcs::headline))
                .orElseGet(() -> new LayoutText(layout()).headline());
    }
}
