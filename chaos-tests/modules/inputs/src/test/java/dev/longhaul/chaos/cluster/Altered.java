package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.results.record.Reason;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;

/** A cluster on which faults come about otherwise than they do in virtual time, where each is punctual and certain. */
public interface Altered {
    /** Instead of {@link Cluster#apply}. */
    default Effect apply(Cluster cluster, Fault fault) {
        return cluster.apply(fault);
    }

    /** Instead of {@link Cluster#heal}. */
    default Effect heal(Cluster cluster, Effect effect) {
        return cluster.heal(effect);
    }

    /** Instead of {@link Cluster#handOver}. */
    default boolean handOver(Cluster cluster, int node) {
        return cluster.handOver(node);
    }

    /** Instead of {@link Cluster#notVotingYet}. */
    default List<Integer> notVotingYet(Cluster cluster) {
        return cluster.notVotingYet();
    }

    /** Instead of {@link Cluster#lastWords}. */
    default Reason lastWords(int node) {
        return Reason.NONE;
    }

    /** Instead of {@link Cluster#awaitHealthy}. */
    default Optional<Reason> awaitHealthy(Cluster cluster, long deadline) {
        return cluster.awaitHealthy(deadline);
    }

    /** Instead of {@link Cluster#placement}. */
    default Optional<CompanionPlacement> placement(Cluster cluster) {
        return Optional.empty();
    }

    /** Instead of {@link Cluster#awaitSteady}. */
    default boolean awaitSteady(Cluster cluster) {
        return cluster.awaitSteady();
    }

    default boolean lacksSpare(Cluster cluster) {
        return false;
    }

    /** In effect at a moment that is known to within {@code smear} ns only. */
    static Effect late(Cluster cluster, Fault fault, long smear) {
        Effect effect = cluster.apply(fault);
        cluster.advanceTo(effect.firstCall() + smear);
        return new Effect(fault, effect.nodes(), effect.planned(), effect.firstCall(), effect.firstCall() + smear, 0, 0,
                effect.proof());
    }

    /** The cluster with these faults. */
    default Cluster of(Cluster cluster) {
        return (Cluster) Proxy.newProxyInstance(Cluster.class.getClassLoader(), new Class<?>[]{Cluster.class},
                (proxy, method, arguments) -> {
                    try {
                        return switch (method.getName()) {
                            case "apply" -> apply(cluster, (Fault) arguments[0]);
                            case "heal" -> heal(cluster, (Effect) arguments[0]);
                            case "handOver" -> handOver(cluster, (int) arguments[0]);
                            case "notVotingYet" -> notVotingYet(cluster);
                            case "lastWords" -> lastWords((int) arguments[0]);
                            case "awaitHealthy" -> awaitHealthy(cluster, (long) arguments[0]);
                            case "lacksSpare" -> lacksSpare(cluster);
                            case "placement" -> placement(cluster);
                            case "awaitSteady" -> awaitSteady(cluster);
                            default -> method.invoke(cluster, arguments);
                        };
                    } catch (InvocationTargetException failed) {
                        throw failed.getCause();
                    }
                });
    }
}
