package dev.longhaul.chaos.cluster.existing;

import dev.longhaul.chaos.cluster.Aim;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.Installation;
import dev.longhaul.chaos.cluster.Journal;
import dev.longhaul.chaos.cluster.Operator;
import dev.longhaul.chaos.cluster.Runbook;
import dev.longhaul.chaos.cluster.Step;
import dev.longhaul.chaos.cluster.aim.Roles;
import dev.longhaul.chaos.cluster.existing.StatusPoll.Contact;
import dev.longhaul.chaos.cluster.real.Steps;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.ManualStep.Purpose;
import dev.longhaul.results.record.Reason;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Faults of an installation, brought about and taken away by its runbooks. When one struck is known by the answers of the nodes that it hits: where
 * they fall silent, between the last answer and the first that did not come; else from the beginning of the runbook to its end.
 */
final class RunbookFaults {
    /** A node that is gone has missed an answer by then. */
    private static final long SILENT_WITHIN = 3_000_000_000L;
    private static final long UP_WITHIN = 90_000_000_000L;

    private final World world;
    private final Installation installation;
    private final Operator operator;
    private final LongSupplier now;
    private final Journal journal;
    private final IntFunction<Contact> contacts;
    private final Roles roles;
    private final Steps steps;
    /** Whom those hit that have begun and are not healed. */
    private final Map<FaultKind, List<Integer>> lasting = new LinkedHashMap<>();
    private ClusterView aimedAt;

    RunbookFaults(String cluster, World world, Installation installation, Operator operator, LongSupplier now,
            Journal journal, IntFunction<Contact> contacts, RandomGenerator random) {
        this.world = world;
        this.installation = installation;
        this.operator = operator;
        this.now = now;
        this.journal = journal;
        this.contacts = contacts;
        roles = new Roles(world, random);
        steps = new Steps(cluster, now, journal);
        aimedAt = journal.view();
    }

    ClusterView aimedAt() {
        return aimedAt;
    }

    Effect begin(Fault fault) {
        long planned = now.getAsLong();
        aimedAt = journal.view();
        if (fault.target() instanceof Target.Between) {
            return Effect.none(fault, List.of(), planned,
                    Reason.own("the runbooks of an existing cluster act on nodes, not on"
                            + " the links between two sites"));
        }
        Aim aim = roles.aim(fault, aimedAt);
        FaultKind kind = fault.kind();
        if (aim.hitsNobody() || !installation.runbooks().containsKey(kind)) {
            return Effect.none(fault, aim.nodes(), planned, Reason.own(aim.hitsNobody()
                    ? aim.missing()
                    : "the existing cluster's file has no runbook for the fault '" + kind.text() + "'"));
        }
        List<Integer> hit = aim.nodes();
        lasting(kind, hit);
        long begun = now.getAsLong();
        Optional<Reason> undone = take(kind, Purpose.FAULT, hit);
        long done = now.getAsLong();
        boolean silent = undone.isEmpty() && journal.await(done + SILENT_WITHIN,
                view -> hit.stream().noneMatch(node -> view.node(node).up()));
        if (undone.isPresent() || !silent && kind != FaultKind.CUT_OFF) {
            take(kind, Purpose.HEALING, hit);
            over(kind);
            return Effect.none(fault, hit, planned,
                    undone.orElse(Reason.own(names(hit) + " kept responding after the fault")));
        }
        List<Contact> last = hit.stream().map(contacts::apply).toList();
        return silent && last.stream().allMatch(contact -> contact.since() >= begun)
                ? new Effect(fault, hit, planned, last.stream().mapToLong(Contact::answered).min().orElseThrow(),
                        last.stream().mapToLong(Contact::since).max().orElseThrow(), 0, 0,
                        names(hit) + " stopped responding")
                : new Effect(fault, hit, planned, begun, done, 0, 0, "the runbook was executed");
    }

    Effect end(Effect effect) {
        if (!effect.tookEffect() || effect.healed() != 0) {
            return effect;
        }
        FaultKind kind = effect.fault().kind();
        long begun = now.getAsLong();
        Optional<Reason> undone = take(kind, Purpose.HEALING, effect.nodes());
        long done = now.getAsLong();
        boolean up = undone.isEmpty() && journal.await(done + UP_WITHIN,
                view -> effect.nodes().stream().allMatch(node -> view.node(node).up()));
        if (!up) {
            return effect.healed(begun, 0,
                    undone.map(Reason::text).orElse(names(effect.nodes()) + " did not respond in time after the"
                            + " fault was healed"));
        }
        over(kind);
        return effect.healed(byHand(kind) ? returned(effect.nodes(), begun, done) : begun, now.getAsLong(),
                "the nodes respond again");
    }

    /** By hand it begins when somebody gets to it, and is told a little later: the first answer may come before that. */
    private long returned(List<Integer> nodes, long begun, long done) {
        return nodes.stream().mapToLong(node -> contacts.apply(node).since()).filter(since -> since > begun)
                .reduce(done, Math::min);
    }

    private boolean byHand(FaultKind kind) {
        return installation.runbooks().get(kind).of(Purpose.HEALING).stream()
                .anyMatch(action -> action.command().isEmpty());
    }

    /** Does what the runbook says; what was not done, and why, or empty. */
    Optional<Reason> take(FaultKind kind, Purpose purpose, List<Integer> hit) {
        Runbook runbook = installation.runbooks().get(kind);
        List<Step> actions = runbook == null
                ? List.of()
                : runbook.of(purpose).stream().map(action -> operator.step(action,
                        action.text().replace(Runbook.HIT, names(hit)), environment(hit))).toList();
        return steps.take(actions, purpose);
    }

    private String names(List<Integer> hit) {
        return hit.stream().map(installation.nodes()::get).map(node -> node.name() + " (" + node.region() + ")")
                .collect(Collectors.joining(", "));
    }

    private Map<String, String> environment(List<Integer> hit) {
        return Map.of("LONGHAUL_NODE", joined(hit, Installation.Place::name),
                "LONGHAUL_ADDRESS", joined(hit, Installation.Place::text),
                "LONGHAUL_REGION", hit.stream().map(world.nodes()::get).distinct().collect(Collectors.joining(" ")));
    }

    private String joined(List<Integer> hit, Function<Installation.Place, String> part) {
        return hit.stream().map(installation.nodes()::get).map(part).collect(Collectors.joining(" "));
    }

    private synchronized void lasting(FaultKind kind, List<Integer> hit) {
        lasting.put(kind, hit);
    }

    private synchronized void over(FaultKind kind) {
        lasting.remove(kind);
    }

    private synchronized Map<FaultKind, List<Integer>> left() {
        return new LinkedHashMap<>(lasting);
    }

    /** Takes away what lasts, at the end of a run that was broken off; nobody is waited for. */
    void endAll() {
        left().forEach((kind, hit) -> {
            if (byHand(kind)) {
                installation.runbooks().get(kind).of(Purpose.HEALING)
                        .forEach(action -> operator.remind(action.text().replace(Runbook.HIT, names(hit))));
            } else {
                take(kind, Purpose.HEALING, hit);
            }
            over(kind);
        });
    }
}
