package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.Aim;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.Journal;
import dev.longhaul.chaos.cluster.aim.BentNode;
import dev.longhaul.chaos.cluster.aim.LastingFaults;
import dev.longhaul.chaos.cluster.aim.Roles;
import dev.longhaul.chaos.cluster.runtime.NodeProcess;
import dev.longhaul.chaos.cluster.runtime.NodeProcess.Death;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunEvent.Paused;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Carries faults out on the processes of one cluster, and hands those on links on. Used by the trial's thread alone. */
final class Injector {
    private record Killed(ClusterNode node, Life life) {}

    private final String cluster;
    private final long origin;
    private final Journal journal;
    private final List<ClusterNode> nodes;
    private final TrafficCount traffic;
    private final Roles roles;
    private final LinkFaults linkFaults;
    private final NodeFaults nodeFaults;
    private final LastingFaults pauses = new LastingFaults();
    private ClusterView aimedAt;

    Injector(String cluster, long origin, Journal journal, List<ClusterNode> nodes, TrafficCount traffic, Roles roles,
            LinkFaults linkFaults, NodeFaults nodeFaults) {
        this.cluster = cluster;
        this.origin = origin;
        this.journal = journal;
        this.nodes = nodes;
        this.traffic = traffic;
        this.roles = roles;
        this.linkFaults = linkFaults;
        this.nodeFaults = nodeFaults;
        this.aimedAt = journal.view();
    }

    private long now() {
        return System.nanoTime() - origin;
    }

    /** The nodes when the latest fault was aimed at them. */
    ClusterView aimedAt() {
        return aimedAt;
    }

    Aim aim(Fault fault) {
        aimedAt = journal.view();
        return roles.aim(fault, aimedAt);
    }

    /** Carries a fault out on whom it hits now. */
    Effect apply(Fault fault, long planned) {
        Aim aim = aim(fault);
        if (aim.hitsNobody()) {
            return Effect.none(fault, aim.nodes(), planned, Reason.own(aim.missing()));
        }
        List<Integer> targets = aim.nodes();
        if (fault instanceof Fault.Kill || fault instanceof Fault.KillAll) {
            return kill(fault, targets, planned);
        }
        if (fault instanceof Fault.Restart) {
            return restart(fault, targets, planned);
        }
        if (fault instanceof Fault.Pause) {
            return pause(fault, targets, planned);
        }
        if (BentNode.bends(fault)) {
            return nodeFaults.begin(fault, targets, planned);
        }
        if (fault instanceof Fault.PowerCut) {
            return powerCut(fault, targets, planned);
        }
        Effect strained = linkFaults.begin(fault, aim, planned);
        return fault instanceof Fault.RegionLoss && strained.tookEffect() && !targets.isEmpty()
                ? andKill(strained)
                : strained;
    }

    /** For everybody outside, the region is lost as soon as it is cut off. */
    private Effect andKill(Effect cut) {
        Effect killed = kill(cut.fault(), cut.nodes(), cut.planned());
        return new Effect(cut.fault(), cut.nodes(), cut.planned(), cut.firstCall(), cut.inEffect(), 0, 0,
                cut.proof() + ", then " + killed.proof());
    }

    private Effect kill(Fault fault, List<Integer> targets, long planned) {
        for (int id : targets) {
            traffic.read(id, nodes.get(id).rest());
        }
        List<Killed> killed = new ArrayList<>();
        for (int id : targets) {
            ClusterNode node = nodes.get(id);
            node.life().ifPresent(life -> {
                life.kill();
                killed.add(new Killed(node, life));
            });
        }
        if (killed.isEmpty()) {
            return Effect.none(fault, targets, planned, Reason.own("no target process was running"));
        }
        List<Death> deaths = new ArrayList<>();
        List<String> proofs = new ArrayList<>();
        for (Killed one : killed) {
            Death death = one.life().awaitDeath();
            dead(one.node(), one.life(), death);
            deaths.add(death);
            proofs.add(proof(one.life().body(), death));
        }
        return ended(fault, killed.stream().map(one -> one.node().id()).toList(), planned, deaths, proofs);
    }

    private void dead(ClusterNode node, Life life, Death death) {
        node.dead(life, death.dead());
        traffic.lifeOver(node.id());
        pauses.endAll(node.id());
    }

    private static String proof(NodeProcess body, Death death) {
        return body.killsAtOnce()
                ? String.format(Locale.ROOT, "%s exited with %s %.2f ms after SIGKILL", body.name(), body.end(),
                        (death.seen() - death.dead()) / 1e6)
                : String.format(Locale.ROOT, "%s exited with %s within %.2f ms after it was last seen alive",
                        body.name(),
                        body.end(), (death.dead() - death.lastAlive()) / 1e6);
    }

    private Effect powerCut(Fault fault, List<Integer> targets, long planned) {
        List<Integer> hit = new ArrayList<>();
        List<Death> deaths = new ArrayList<>();
        List<String> proofs = new ArrayList<>();
        for (int id : targets) {
            ClusterNode node = nodes.get(id);
            traffic.read(id, node.rest());
            node.life().ifPresent(life -> {
                Optional<Death> cut = journal.view().node(id).paused()
                        ? Optional.empty()
                        : life.end(() -> nodeFaults.cutPower(id));
                Death death = cut.orElseGet(() -> killed(life));
                dead(node, life, death);
                hit.add(id);
                deaths.add(death);
                proofs.add(cut.isPresent()
                        ? life.body().name() + " exited with " + life.body().end() + ": " + node.printed("power cut")
                        : proof(life.body(), death) + " (killed because it did not execute the power cut)");
            });
        }
        return deaths.isEmpty()
                ? Effect.none(fault, targets, planned, Reason.own("no target process was running"))
                : ended(fault, hit, planned, deaths, proofs);
    }

    /** All that it wrote stays, which a power cut may leave, too. */
    private static Death killed(Life life) {
        life.kill();
        return life.awaitDeath();
    }

    private Effect ended(Fault fault, List<Integer> hit, long planned, List<Death> deaths, List<String> proofs) {
        return new Effect(fault, hit, planned,
                deaths.stream().mapToLong(Death::lastAlive).min().getAsLong() - origin,
                deaths.stream().mapToLong(Death::dead).max().getAsLong() - origin, 0, 0, String.join(", ", proofs));
    }

    /** A node that does not run has said its last word about what it sent. */
    void lifeOver(int id) {
        traffic.lifeOver(id);
    }

    private Effect restart(Fault fault, List<Integer> targets, long planned) {
        List<Integer> down = targets.stream().filter(id -> nodes.get(id).life().isEmpty()).toList();
        if (down.isEmpty()) {
            return Effect.none(fault, targets, planned, Reason.own("the target is already running"));
        }
        long begun = now();
        down.forEach(id -> nodes.get(id).start());
        return new Effect(fault, down, planned, begun, now(), 0, 0, "start requested");
    }

    private Effect pause(Fault fault, List<Integer> targets, long planned) {
        long begun = now();
        long inEffect = 0;
        List<Integer> hit = new ArrayList<>();
        List<String> proofs = new ArrayList<>();
        for (int id : targets) {
            Optional<Life> life = nodes.get(id).life();
            if (life.isPresent() && stands(id, life.get())) {
                inEffect = now();
                hit.add(id);
                pauses.begin(id, fault, begun);
                proofs.add(life.get().body().name() + " is paused");
            } else {
                proofs.add(life.isPresent()
                        ? life.get().body().name() + " did not pause"
                        : "no target process was"
                                + " running");
            }
        }
        String proof = String.join(", ", proofs);
        return inEffect == 0
                ? Effect.none(fault, targets, planned, Reason.own(proof))
                : new Effect(fault, hit, planned, begun, inEffect, 0, 0, proof);
    }

    /** Stops a process, unless it stands still already; whether it does now. */
    private boolean stands(int id, Life life) {
        if (journal.view().node(id).paused()) {
            return true;
        }
        boolean stopped = life.body().pause();
        if (stopped) {
            journal.publish(new Paused(now(), cluster, journal.trial(), id));
        }
        return stopped;
    }

    /** To be called when a pause ends on a node that it hit; whether another one lasts there. */
    boolean pausedStill(int id, Effect ended) {
        pauses.end(id, ended);
        return !pauses.on(id).isEmpty();
    }

    /** Ends every process that is left. */
    void killRest() {
        nodes.forEach(ClusterNode::closing);
        linkFaults.abandon();
        // A cluster whose start has failed may not have all of its nodes.
        kill(new Fault.KillAll(), nodes.stream().filter(node -> node.life().isPresent()).map(ClusterNode::id).toList(),
                now());
    }
}
