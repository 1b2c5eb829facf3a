package dev.longhaul.chaos.trial.procedure;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.NodeControl;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.schedule.Action;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.Reason;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The nodes as an operator sees them: which ones a target means, whether they are healthy, and who is to blame. */
final class Members {

    static final String EXITED = " exited with ";

    private final Cluster cluster;
    private final NodeControl control;
    private final Supplier<Collection<Effect>> faults;
    private final boolean followersReport;
    private final boolean hasLeader;
    private final Set<Integer> reconfigured;
    private final Set<Integer> crashedEarlier = new HashSet<>();
    private Optional<Integer> survivor = Optional.empty();

    /** @param faults the active ones */
    Members(Cluster cluster, NodeControl control, Supplier<Collection<Effect>> faults) {
        this.cluster = cluster;
        this.control = control;
        this.faults = faults;
        reconfigured = control.reconfigured();
        everyNode().filter(node -> control.crash(node).isPresent()).forEach(crashedEarlier::add);
        ClusterView view = cluster.view();
        followersReport = view.enough() > 1 || !view.isLeaderless() && view.allFollow();
        hasLeader = !view.isLeaderless() || !view.leaders().isEmpty();
    }

    Stream<Integer> all() {
        return control.requests().members().stream();
    }

    Stream<Integer> everyNode() {
        return IntStream.range(0, cluster.world().nodes().size()).boxed();
    }

    String names(List<Integer> nodes) {
        return nodes.stream().map(control.requests()::name).collect(Collectors.joining(", "));
    }

    Optional<Integer> leader() {
        ClusterView view = cluster.view();
        Stream<Integer> claims = view.isLeaderless()
                ? view.leaders().stream()
                : view.recognisedLeader().stream().boxed();
        return claims.filter(node -> !isTakenOut(node)).max(Comparator.comparingLong(node -> view.node(node).term()));
    }

    boolean isLeader(int node) {
        return leader().equals(Optional.of(node));
    }

    /** Whether the procedure itself keeps a node from working. */
    boolean isTakenOut(int node) {
        return control.isStopped(node) || faults.get().stream().anyMatch(effect -> effect.nodes().contains(node)
                && effect.fault().kind().nature().takesTheLeader()
                && (effect.fault().kind().nature().leader() != FaultNature.Leader.ENDS
                        || effect.fault().kind().nature().onLinks()
                        || !control.hasProcess(node) && control.crash(node).isEmpty()));
    }

    /** Returns the running nodes other than the leader, the voters first. */
    List<Integer> followers() {
        int leader = leader().orElseThrow(
                () -> StepFailure.mistake(
                        Reason.own("no node is known to be the leader. Wait for one first, or name the node")));
        return all().filter(node -> node != leader && control.hasProcess(node) && !isTakenOut(node))
                .sorted(Comparator.comparing(node -> cluster.world().roles().get(node) != NodeRole.VOTER)).toList();
    }

    List<Integer> resolve(String word) {
        if (word.equals(Action.SURVIVOR) || word.equals(Action.OTHERS)) {
            survivor = survivor.or(() -> all().filter(node -> control.hasProcess(node) && !isTakenOut(node)
                    && cluster.world().roles().get(node) == NodeRole.VOTER).findFirst());
        }
        List<Integer> nodes = (switch (word) {
            case Action.FOLLOWERS -> followers().stream();
            case Action.SURVIVOR -> survivor.stream();
            case Action.OTHERS -> survivor.stream().flatMap(one -> all().filter(node -> !node.equals(one)));
            default -> resolve(Target.parse(word).orElseThrow());
        }).toList();
        if (nodes.isEmpty()) {
            throw StepFailure.mistake(Reason.own("no node matches the target '" + word + "'"));
        }
        return nodes;
    }

    private Stream<Integer> resolve(Target target) {
        if (target instanceof Target.Node node) {
            return Stream.of(node.id());
        }
        if (target instanceof Target.Region region) {
            return everyNode().filter(node -> cluster.world().nodes().get(node).equals(region.name()));
        }
        return target.equals(Target.LEADER)
                ? leader().stream()
                : target.equals(Target.FOLLOWER) ? followers().stream().limit(1) : all();
    }

    void started(int node, boolean withNewConfiguration) {
        crashedEarlier.remove(node);
        if (withNewConfiguration) {
            reconfigured.add(node);
        }
    }

    /** A later start must not hide a crash. After a fault, a schedule may expect one, but not on a new image. */
    void requireNoCrash(boolean afterFault) {
        List<Integer> crashed = everyNode()
                .filter(node -> control.crash(node).isPresent() && !crashedEarlier.contains(node)
                        && !isHit(node) && (!afterFault || control.change(node).image().isPresent()))
                .toList();
        if (!crashed.isEmpty()) {
            throw blame(crashed, problem(crashed).orElseThrow());
        }
    }

    private boolean isHit(int node) {
        return faults.get().stream().anyMatch(effect -> effect.nodes().contains(node)
                && effect.fault().kind().nature().hits() != FaultNature.Hits.PROCESS);
    }

    boolean anyCrashed(List<Integer> nodes) {
        return nodes.stream().anyMatch(node -> control.crash(node).isPresent());
    }

    /** Returns what keeps these nodes, or the cluster's leader, from being healthy. */
    Optional<Reason> problem(List<Integer> nodes) {
        ClusterView view = cluster.view();
        Optional<Reason> problem = nodes.stream().flatMap(node -> control.crash(node).map(Reason.own(EXITED)::then)
                .or(() -> Optional.of(Reason.own(" was not ready"))
                        .filter(any -> !view.node(node).up() || view.node(node).paused()))
                .map(Reason.own(names(List.of(node)))::then).stream()).findFirst()
                .or(() -> Optional.of(Reason.own("the cluster had no leader"))
                        .filter(any -> hasLeader && leader().isEmpty()))
                .or(() -> nodes.stream().filter(node -> followersReport && view.node(node).leader() != view.leader())
                        .findFirst().map(node -> Reason.own(names(List.of(node)) + " did not follow the leader")))
                .or(() -> nodes.isEmpty() || !faults.get().isEmpty() ? Optional.empty() : cluster.awaitHealthy(0));
        if (problem.isEmpty()) {
            nodes.forEach(reconfigured::remove);
        }
        return problem;
    }

    /** A wait that fails is a finding unless the procedure itself explains it. */
    StepFailure blame(List<Integer> nodes, Reason problem) {
        List<Integer> out = everyNode().filter(node -> isTakenOut(node) || isHit(node)).toList();
        long voters = all().filter(cluster.world().votingNodes()::contains).count();
        long left = all().filter(cluster.world().votingNodes()::contains).filter(node -> !out.contains(node)).count();
        long needed = cluster.view().isLeaderless() ? voters / 2 + 1 : cluster.view().enough();
        if (nodes.stream().anyMatch(out::contains) || left < needed && !anyCrashed(nodes)) {
            return StepFailure
                    .mistake(problem
                            .then(Reason.own(". Earlier steps still keep these nodes out of service: " + names(out))));
        }
        if (!reconfigured.isEmpty()) {
            return StepFailure
                    .mistake(problem
                            .then(Reason.own(". Check the new configuration of " + names(List.copyOf(reconfigured)))));
        }
        // A shell exits with one of these if an image lacks the program.
        return new StepFailure(!problem.text().matches("(?s)\\S+ exited with status 12[67]\\b.*"), problem);
    }
}
