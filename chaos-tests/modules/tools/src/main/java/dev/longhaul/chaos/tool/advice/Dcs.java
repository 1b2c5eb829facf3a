package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.cluster.Companion;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.tuning.OtherSettings;
import dev.longhaul.chaos.tool.advice.Statement.Part;
import dev.longhaul.chaos.tool.advice.Statement.Weight;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Words;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The store that holds Patroni's lock. Its members are where a run would put them.
 *
 * @param named whether the user's file names the product
 * @param layout the databases, and a witness for each member without one
 * @param tieBreaker the site of the member that joins an even number of nodes
 * @param hosts how many members the user's file lists
 * @param standbys how many synchronous standbys confirm a write
 * @param timeToLeader of its own simulated failovers with default timeouts; empty if Longhaul cannot simulate them
 */
record Dcs(String product, boolean named, Layout layout, Optional<String> tieBreaker, Optional<Integer> hosts,
        int standbys, boolean failsafe, Sample timeToLeader) {

    /** What the advice reads from Patroni's file besides the timeouts. */
    static final List<String> SETTINGS = List.of("failsafe_mode", "synchronous_mode", "synchronous_node_count");

    private static final String ETCD = "etcd";
    private static final String CONSUL = "Consul";
    private static final long SECOND = 1_000_000_000;
    /** A smaller share of slow failovers gets no warning. */
    private static final double RARE = 0.01;

    static Dcs of(CurrentSettings settings, World world, Function<World, Screening> screenings) {
        Optional<OtherSettings> others = settings.file().map(file -> file.reading().others());
        Optional<String> named = others.flatMap(OtherSettings::lock);
        String product = named.orElse(ETCD);
        Optional<String> tieBreaker = tieBreaker(world);
        Layout layout = tieBreaker.map(Layout.of(world)::withWitness).orElse(Layout.of(world));
        World placed = tieBreaker.map(site -> world.with(List.of(site))).orElse(world);
        World members = placed.withRoles(
                layout.nodes().stream().map(node -> node.role().votes() ? NodeRole.VOTER : node.role()).toList());
        int standbys = others.flatMap(one -> one.given("synchronous_node_count")).filter(n -> n.matches("\\d{1,3}"))
                .map(Integer::parseInt).orElse(1);
        ProductFamily family = product.equals(ETCD) ? new EtcdRules() : new HashicorpRules();
        return new Dcs(product, named.isPresent(), layout, tieBreaker, others.flatMap(OtherSettings::lockMembers),
                settings.system().equals(LeaderRules.PATRONI.system) ? 0 : standbys,
                others.flatMap(one -> one.given("failsafe_mode")).filter("true"::equals).isPresent(),
                List.of(ETCD, CONSUL).contains(product) && TimeoutAdvice.canSimulate(members)
                        ? screenings.apply(members).result(family.defaultChoice()).figures().timeToLeader()
                        : Sample.EMPTY);
    }

    /** A topology with witnesses or non-voters says itself where the votes are. */
    private static Optional<String> tieBreaker(World world) {
        if (world.hasRoles()) {
            return Optional.empty();
        }
        return DescribedSystem.load(LeaderRules.PATRONI.system).beside(world).stream().map(Companion::region)
                .filter(site -> !world.nodes().contains(site)).findFirst();
    }

    private int members() {
        return layout.votes();
    }

    /** @param placed whether the advice has a topology */
    Optional<String> assumption(boolean placed) {
        String places = "one member at each voting node of the topology"
                + tieBreaker.map(site -> ", and a tie-breaker in " + site).orElse("");
        return Optional.of("Longhaul assumes that the DCS" + (named ? " (" + product + ")" : " is etcd, and") + " has "
                + (placed ? places : members() + " members in one site")
                + (timeToLeader.isEmpty() ? "." : ", with default timeouts."))
                .filter(any -> placed || !timeToLeader.isEmpty());
    }

    /** Warns if the user's DCS has another size, because its quorum may then depend on other sites. */
    Optional<String> mismatch() {
        return hosts.filter(count -> count != members()).map(count -> "Your file lists "
                + Words.count(count, "DCS host", "DCS hosts") + ", but the answer on site losses assumes "
                + Words.count(members(), "member", "members") + ". List a site with only a member under 'witnesses',"
                + " and a database without one under 'nonVoters'.");
    }

    /** Returns the sites that can hold the primary and all synchronous standbys. Patroni promotes no other node. */
    List<String> crowdedSites() {
        return layout.sitesWithVoters().stream().filter(site -> standbys > 0 && layout.sitesWithVoters().size() > 1
                && layout.count(site, NodeRole.VOTER) > standbys).toList();
    }

    /** Returns why {@link #crowdedSites} can stop writes, and the cure. */
    Optional<String> crowding() {
        return crowdedSites().stream().map(site -> layout.count(site, NodeRole.VOTER)).max(Integer::compare)
                .map(most -> "The synchronous standby can share the primary's site, and Patroni promotes no other."
                        + " Set synchronous_node_count to " + most + ", so that one is always in another site.");
    }

    /** Patroni divides retry_timeout among the attempts of a request. Empty if the client's rule is unknown. */
    Optional<Long> responseTime(Map<String, Long> values) {
        // Each of two etcd members gets two attempts.
        int attempts = product.equals(CONSUL) ? 3 : members() == 2 ? 4 : Math.max(3, members());
        return Optional.of(Math.max(SECOND, LeaderRules.PATRONI.harmless(values) / attempts))
                .filter(any -> List.of(ETCD, CONSUL).contains(product));
    }

    /** Sentences that follow those on an outage. */
    String tolerance(Map<String, Long> values) {
        return responseTime(values)
                .map(time -> " A DCS that always needs over " + Numbers.duration(time) + " to answer demotes it too.")
                .orElse("")
                + (failsafe ? " With failsafe_mode, it stays as long as it reaches all other Patroni nodes." : "");
    }

    /** Warns if an election in the DCS can demote the primary. */
    List<Statement> caveats(Map<String, Long> now, Map<String, Long> target) {
        if (timeToLeader.isEmpty()) {
            return List.of();
        }
        String failover = product + " replaces its own leader in " + Words.middle(timeToLeader) + " (simulated median)";
        if (failsafe || slowShare(now) <= RARE) {
            return List.of(Statement.of(Part.REASON, failover + ", which the primary survives.").weighing(Weight.LOW));
        }
        String fixes = "Raise retry_timeout and ttl, "
                + (product.equals(CONSUL) ? "lower Consul's raft_multiplier, " : "") + "or turn on failsafe_mode.";
        return List.of(Statement.of(Part.CAVEAT, failover + ". " + Numbers.percent(slowShare(now))
                + " of these failovers outlast retry_timeout, and can demote the primary. " + (slowShare(target) <= RARE
                        ? "The recommended setting outlasts them."
                        : fixes)));
    }

    private double slowShare(Map<String, Long> values) {
        return 1 - timeToLeader.shareUpTo(LeaderRules.PATRONI.harmless(values));
    }
}
