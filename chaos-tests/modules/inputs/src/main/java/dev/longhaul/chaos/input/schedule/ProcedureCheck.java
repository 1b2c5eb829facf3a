package dev.longhaul.chaos.input.schedule;

import dev.longhaul.chaos.cluster.OperatorRequests;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.schedule.Action.Verb;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.cluster.StepRules;
import dev.longhaul.regions.World;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the mistakes in operator steps that need no cluster. Each is a {@link ProfileException} with its place. */
public final class ProcedureCheck {
    public static final String UNSUPPORTED = "operator steps need a product that Longhaul starts itself";

    private static final int MAX_NODES = 101;
    /** The targets that mean running nodes, and need a known leader. */
    private static final List<String> BY_ROLE = List.of(Target.LEADER.text(), Target.FOLLOWER.text(), Action.FOLLOWERS);

    private final DescribedSystem system;
    private final Map<String, Fields> definitions;
    private final StepRules rules;
    private final Calls calls;
    /** The region of each node; empty if the topology is unknown. */
    private final List<String> regions;
    private final List<Action> visited = new ArrayList<>();
    /** The nodes that an earlier step has certainly stopped. */
    private final Set<Integer> stopped = new HashSet<>();
    private boolean allRunning;

    private ProcedureCheck(DescribedSystem system, Optional<World> world) {
        this.system = system;
        definitions = system.descriptor().procedures().named();
        rules = new StepRules(system.descriptor());
        regions = world.map(World::nodes).orElse(List.of());
        List<String> services = system.descriptor().packaging().services();
        calls = new Calls(name -> Optional.ofNullable(definitions.get(name)),
                new Placement(world.stream().toList(), List.of(services.isEmpty()
                        ? IntStream.range(0, world.isPresent() ? regions.size() : MAX_NODES)
                                .mapToObj(node -> "n" + node).toList()
                        : services)));
    }

    /**
     * Checks a schedule's steps for a new cluster, and returns them with those of all procedures that they call.
     *
     * @param world with the system's nodes in it
     */
    public static List<Action> of(Procedure procedure, DescribedSystem system, World world) {
        ProcedureCheck check = new ProcedureCheck(system, Optional.of(world));
        check.allRunning = true;
        check.calls.check(procedure, List.of(), check::visit);
        procedure.requireLength(check::calledLength, check.regions.size());
        return check.visited;
    }

    /** Returns the first mistake in each of a system's procedures, whoever calls it. */
    public static List<String> warnings(DescribedSystem system) {
        List<String> warnings = new ArrayList<>();
        for (Fields definition : system.descriptor().procedures().named().values()) {
            ProcedureCheck check = new ProcedureCheck(system, Optional.empty());
            // Another procedure may run first, and keep a secret for this one.
            check.definitions.values().stream().filter(one -> one.has("steps"))
                    .flatMap(one -> kept(one.value("steps"))).forEach(check.rules::promise);
            try {
                Procedure procedure = check.calls.read(definition);
                check.calls.check(procedure, List.of(Action.SURVIVOR), check::visit);
                procedure.requireLength(check::calledLength, 1);
            } catch (ProfileException wrong) {
                warnings.add("a procedure cannot run: " + wrong.getMessage());
            }
        }
        return warnings.stream().distinct().toList();
    }

    private static Stream<String> kept(Yaml steps) {
        return (steps instanceof Yaml.Sequence list ? list.items().stream() : Stream.<Yaml>empty())
                .flatMap(step -> step instanceof Yaml.Mapping keys
                        && keys.fields().get("keep") instanceof Yaml.Mapping keep
                                ? keep.fields().keySet().stream()
                                : Stream.empty());
    }

    /** Returns the error for a step that calls a procedure which the system lacks. */
    public static Optional<ProfileException> missing(Action action, DescribedSystem system) {
        Set<String> names = system.descriptor().procedures().named().keySet();
        return action.text("name").filter(name -> !action.isSet("optional") && !names.contains(name))
                .map(name -> action.fields().error("name", system.name() + " has no procedure '" + name + "'"
                        + Nearest.hint(name, names) + (names.isEmpty()
                                ? ". Add it under 'procedures'."
                                : " (valid procedures: " + String.join(", ", names) + ")")));
    }

    private void visit(Action action, List<String> targets) {
        visited.add(action);
        missing(action, system).ifPresent(wrong -> {
            throw wrong;
        });
        action.fault().map(step -> step.fault().kind()).filter(kind -> !system.supports().contains(kind))
                .ifPresent(kind -> {
                    throw action.error(system.name() + " does not support " + kind.text() + ". Choose another fault.");
                });
        if (action.verb() == Verb.REPLACE && system.descriptor().packaging().placesNodes()) {
            throw action.error(OperatorRequests.FIXED_IDENTITY + ".");
        }
        checkLeader(action, targets);
        List<Integer> nodes = targets.stream().flatMap(this::certainNodes).distinct().toList();
        checkState(action, nodes);
        rules.check(action.fields(), nodes);
        if (action.verb() == Verb.HELM_UPGRADE) {
            rules.checkUpgrade(action.fields());
        }
    }

    private void checkLeader(Action action, List<String> targets) {
        boolean stepsDown = action.verb() == Verb.STEP_DOWN;
        if (!rules.knowsLeader() && (stepsDown && targets.isEmpty() || Stream
                .concat(action.targets().stream(), Procedure.recipient(action).stream()).anyMatch(BY_ROLE::contains))) {
            throw action.error("this step needs a leader, but " + system.name() + " declares none. Name the nodes"
                    + (system.descriptor().packaging().placesNodes() ? ", or add the key 'leader' to its file." : "."));
        }
        if (stepsDown && rules.knowsLeader() && calls.of(action).isEmpty()
                && system.descriptor().procedures().transfer().isEmpty()) {
            throw action.error(system.name() + " has no way to hand over leadership. Add a procedure named '"
                    + Calls.STEP_DOWN + "'.");
        }
    }

    private void checkState(Action action, List<Integer> nodes) {
        if (action.verb() == Verb.START && !action.targets().isEmpty()
                && (allRunning || BY_ROLE.containsAll(action.targets()))) {
            throw action.fields().error("target", "this target is already running. Use 'clean_restart', or stop it"
                    + " first. Without a target, 'start' starts every node that is down.");
        }
        boolean needsProcess = action.asks()
                ? Procedure.recipient(action).isEmpty()
                : action.verb() == Verb.WAIT && action.lasts() == 0 && !action.awaitsLeader();
        if (needsProcess && nodes.stream().anyMatch(stopped::contains)) {
            throw action.error("an earlier step has stopped this step's target. Add a 'start' step before this one.");
        }
        // Even a request or a command can end a process.
        allRunning &= action.verb() != Verb.STOP && action.verb() != Verb.FAULT && !action.asks();
        if (action.verb() == Verb.STOP && action.lasts() == 0) {
            stopped.addAll(nodes);
        } else if (Set.of(Verb.STOP, Verb.START, Verb.CLEAN_RESTART, Verb.REPLACE).contains(action.verb())) {
            stopped.clear();
        }
    }

    private List<Integer> members() {
        return system.descriptor().packaging().members(regions.size());
    }

    /** The nodes that a target means whatever the state of the cluster. */
    private Stream<Integer> certainNodes(String word) {
        Target target = Target.parse(word).orElse(Target.LEADER);
        if (target instanceof Target.Region region) {
            return IntStream.range(0, regions.size()).boxed().filter(node -> regions.get(node).equals(region.name()));
        }
        return target instanceof Target.Node node
                ? Stream.of(node.id()).filter(id -> id < regions.size())
                : target instanceof Target.All ? members().stream() : Stream.empty();
    }

    /** The nanoseconds that a step spends in the procedure that it calls, for all of its own targets. */
    private long calledLength(Action action) {
        long others = members().size() - 1L;
        long times = action.targets().stream().mapToLong(word -> word.equals(Action.FOLLOWERS)
                || word.equals(Action.OTHERS) ? others : certainNodes(word).count()).sum();
        long calling = action.verb() == Verb.STEP_DOWN ? 1 : Math.max(1, Math.min(times, regions.size()));
        long furtherPauses = action.verb() == Verb.REPLACE ? (calling - 1) * action.lasts() : 0;
        return calls.of(action).map(called -> called.requireLength(this::calledLength, regions.size())).orElse(0L)
                * calling + furtherPauses;
    }
}
