package dev.longhaul.chaos.tool.advice;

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
 * The store that holds Patroni's lock. Its members are taken to be at the topology's voting nodes.
 *
 * @param named whether the user's file names the product
 * @param timeToLeader of its own simulated failovers with default timeouts; empty if Longhaul cannot simulate them
 */
record Dcs(String product, boolean named, int members, boolean failsafe, Sample timeToLeader) {
    private static final String ETCD = "etcd";
    private static final String CONSUL = "Consul";
    private static final long SECOND = 1_000_000_000;
    /** A smaller share of slow failovers gets no warning. */
    private static final double RARE = 0.01;

    static Dcs of(CurrentSettings settings, World world, Function<World, Screening> screenings) {
        Optional<OtherSettings> others = settings.file().map(file -> file.reading().others());
        Optional<String> named = others.flatMap(OtherSettings::lock);
        String product = named.orElse(ETCD);
        World members = world.withRoles(
                world.roles().stream().map(role -> role.votes() ? NodeRole.VOTER : role).toList());
        ProductFamily family = product.equals(ETCD) ? new EtcdRules() : new HashicorpRules();
        return new Dcs(product, named.isPresent(), world.votingNodes().size(),
                others.flatMap(one -> one.given("failsafe_mode")).filter("true"::equals).isPresent(),
                List.of(ETCD, CONSUL).contains(product) && TimeoutAdvice.canSimulate(members)
                        ? screenings.apply(members).result(family.defaultChoice()).figures().timeToLeader()
                        : Sample.EMPTY);
    }

    /** @param placed whether the advice has a topology */
    Optional<String> assumption(boolean placed) {
        return Optional.of("Longhaul assumes that the DCS" + (named ? " (" + product + ")" : " is etcd, and") + " has "
                + (placed ? "one member at each voting node of the topology" : members + " members in one site")
                + (timeToLeader.isEmpty() ? "." : ", with default timeouts."))
                .filter(any -> placed || !timeToLeader.isEmpty());
    }

    /** Patroni divides retry_timeout among the attempts of a request. Empty if the client's rule is unknown. */
    Optional<Long> responseTime(Map<String, Long> values) {
        // Each of two etcd members gets two attempts.
        int attempts = product.equals(CONSUL) ? 3 : members == 2 ? 4 : Math.max(3, members);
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
