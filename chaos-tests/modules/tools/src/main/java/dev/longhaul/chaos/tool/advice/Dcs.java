package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.input.layout.Layout;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.product.descriptor.LockServers;
import dev.longhaul.chaos.product.tuning.OtherSettings;
import dev.longhaul.chaos.tool.advice.Statement.Part;
import dev.longhaul.chaos.tool.advice.Statement.Weight;
import dev.longhaul.chaos.tool.advice.TunedProduct.Choice;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Words;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The store that holds Patroni's lock.
 *
 * @param named whether the user's file names the product
 * @param servers those in the user's Compose project
 * @param hosts how many members the user's file lists
 * @param databases the topology's own nodes
 * @param standbys how many synchronous standbys confirm a write
 * @param timeToLeader of its own simulated failovers; empty if it has none, or Longhaul cannot simulate them
 */
record Dcs(String product, boolean named, DcsMembers members, Optional<LockServers> servers, Optional<Integer> hosts,
        Layout databases, int standbys, boolean failsafe, Sample timeToLeader) {

    /** What the advice reads from Patroni's file besides the timeouts. */
    static final List<String> SETTINGS = List.of("failsafe_mode", "synchronous_mode", "synchronous_node_count",
            "synchronous_mode_strict", "wal_sender_timeout");

    private static final String ETCD = "etcd";
    private static final String CONSUL = "Consul";
    private static final long SECOND = 1_000_000_000;
    /** A smaller share of slow failovers gets no warning. */
    private static final double RARE = 0.01;

    static Dcs of(CurrentSettings settings, World world, Function<World, Screening> screenings) {
        Optional<OtherSettings> others = settings.file().map(file -> file.reading().others());
        Optional<LockServers> servers = settings.file().flatMap(ConfigurationFile::lockServers);
        Optional<String> named = servers.map(LockServers::product).or(() -> others.flatMap(OtherSettings::lock));
        String product = named.orElse(ETCD);
        Optional<Integer> hosts = others.flatMap(OtherSettings::lockMembers);
        // A project may run only one host's share of the members, and a list may name only some.
        DcsMembers members = DcsMembers.of(world,
                Stream.concat(servers.map(LockServers::members).stream(), hosts.stream()).max(Integer::compare));
        int standbys = others.flatMap(one -> one.given("synchronous_node_count")).filter(n -> n.matches("\\d{1,3}"))
                .map(Integer::parseInt).orElse(1);
        Sample timeToLeader = Sample.EMPTY;
        if (List.of(ETCD, CONSUL).contains(product) && TimeoutAdvice.canSimulate(members.world())) {
            timeToLeader = timeouts(product, servers)
                    .map(choice -> screenings.apply(members.world()).result(choice).figures().timeToLeader())
                    .orElse(Sample.EMPTY);
        }
        return new Dcs(product, named.isPresent(), members, servers, hosts, Layout.of(world),
                settings.system().equals(LeaderRules.PATRONI.system) ? 0 : standbys,
                others.flatMap(one -> one.given("failsafe_mode")).filter("true"::equals).isPresent(), timeToLeader);
    }

    private static ProductFamily family(String product) {
        return product.equals(ETCD) ? new EtcdRules() : new HashicorpRules();
    }

    /** Empty if the project sets them in a way that Longhaul cannot read. */
    private static Optional<Choice> timeouts(String product, Optional<LockServers> servers) {
        if (servers.isEmpty()) {
            return Optional.of(family(product).defaultChoice());
        }
        return servers.get().timeouts().map(own -> family(product).choice(own.range()));
    }

    Layout layout() {
        return members.layout();
    }

    /** @param placed whether the advice has a topology */
    Optional<String> assumption(boolean placed) {
        if (!placed && timeToLeader.isEmpty()) {
            return Optional.empty();
        }
        String size = Words.count(members.count(), "member", "members");
        String places = size + " in one site";
        if (placed && members.unknown()) {
            places = size;
        } else if (placed && members.apart()) {
            places = size + ": " + Words.list(layout().sitesWithNodes().stream()
                    .map(site -> layout().votes(site) + " in " + site).toList());
        } else if (placed) {
            places = "one member at each voting node of the topology"
                    + members.tieBreaker().map(site -> ", and a tie-breaker in " + site).orElse("");
        }
        boolean usual = timeouts(product, servers).equals(Optional.of(family(product).defaultChoice()));
        String timeouts = usual ? ", with default timeouts." : ", with the project's timeouts.";
        boolean given = members.basis() == DcsMembers.Basis.GIVEN;
        boolean uncounted = named && !given && servers.isEmpty() && hosts.isEmpty() && !product.contains("Kubernetes");
        String start = members.apart() && !given ? evidence() + ". " : "";
        if (given && hosts.isPresent() && hosts.get() != members.count()) {
            start = "Your file lists " + Words.count(hosts.get(), "DCS host", "DCS hosts") + ", but 'sites' has "
                    + members.count() + ". ";
        }
        return Optional.of(start + "Longhaul assumes that the DCS"
                + (named ? " (" + product + ")" : " is etcd, and") + " has " + places
                + (timeToLeader.isEmpty() ? "." : timeouts)
                + (uncounted ? " Your file does not show how many members it has." : ""));
    }

    private boolean isCountedInProject() {
        return servers.filter(own -> own.members() == members.count()).isPresent();
    }

    /** What in the user's files gives the number of members. */
    private String evidence() {
        if (!isCountedInProject()) {
            return "Your file lists " + Words.count(members.count(), "DCS host", "DCS hosts");
        }
        return (servers.orElseThrow().count() == members.count() ? "Your project has " : "Your project configures ")
                + Words.count(members.count(), product + " server", product + " servers");
    }

    /** Returns what a lost member costs, if the user's files show that the DCS can spare none. */
    Optional<String> fragility() {
        boolean fromFiles = members.basis() != DcsMembers.Basis.GIVEN && (servers.isPresent() || hosts.isPresent());
        if (members.count() > 2 || !fromFiles) {
            return Optional.empty();
        }
        String loss = members.count() == 1 ? "Its loss" : "The loss of either";
        return Optional.of(evidence() + ". " + loss + (failsafe
                ? " ends the quorum. failsafe_mode keeps the primary while it reaches all other nodes, but"
                : " demotes the primary, unless failsafe_mode is on, and")
                + " no failover is possible without it. Run three members"
                + (isCountedInProject() ? "." : ", or list all that you have."));
    }

    /** Returns the answer on site losses, if it cannot name the sites. It has no period. */
    Optional<String> headline() {
        if (members.unknown()) {
            return Optional.of("Where are the DCS's " + members.count() + " members? Site losses depend on it. List the"
                    + " site of each in the topology, as 'sites: {" + DcsMembers.KIND + ": [...]}'");
        }
        List<String> critical = layout().criticalSites();
        if (!members.guessed() || critical.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(members.count() == 1
                ? "Writes stop if the site of the DCS's only server is lost"
                : "Writes stop if a site with " + layout().votes(critical.getFirst()) + " of the DCS's "
                        + members.count() + " members is lost");
    }

    /** Returns the site that has every database, if the DCS is placed by itself and would survive its loss. */
    Optional<String> onlyDatabaseSite() {
        List<String> sites = databases.sitesWithVoters();
        if (sites.size() > 1 || layout().criticalSites().contains(sites.getFirst())) {
            return Optional.empty();
        }
        return Optional.of(sites.getFirst());
    }

    /** Returns the sites that can hold the primary and all synchronous standbys. Patroni promotes no other node. */
    List<String> crowdedSites() {
        return databases.crowdedSites(standbys);
    }

    /** Returns why {@link #crowdedSites} can stop writes, and the cure. */
    Optional<String> crowding() {
        return crowdedSites().stream().map(site -> databases.count(site, NodeRole.VOTER)).max(Integer::compare)
                .map(most -> "The synchronous standby can share the primary's site, and Patroni promotes no other."
                        + " Set synchronous_node_count to " + most + ", so that one is always in another site.");
    }

    /** Patroni divides retry_timeout among the attempts of a request. Empty if the client's rule is unknown. */
    Optional<Long> responseTime(Map<String, Long> values) {
        // Each of two etcd members gets two attempts.
        int attempts = product.equals(CONSUL) ? 3 : members.count() == 2 ? 4 : Math.max(3, members.count());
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
