package dev.longhaul.chaos.procedure;

import dev.longhaul.chaos.cluster.NodeControl;
import dev.longhaul.chaos.schedule.Action;
import dev.longhaul.chaos.schedule.Action.Verb;
import dev.longhaul.chaos.schedule.Placement;
import dev.longhaul.chaos.schedule.Procedure;
import dev.longhaul.regions.Fields;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks a procedure and all that it calls against a cluster, before the first step changes anything. */
final class Calls {

    static final String STEP_DOWN = "step-down";
    private static final int MAX_DEPTH = 5;
    private static final int MAX_STEPS = 10_000;
    private static final Set<Verb> AIMED = Set.of(Verb.STOP, Verb.CLEAN_RESTART, Verb.REQUEST, Verb.RUN);

    private final NodeControl control;
    private final Placement placement;
    private final Map<String, Optional<Procedure>> named = new HashMap<>();
    private int checked;

    Calls(NodeControl control, Placement placement) {
        this.control = control;
        this.placement = placement;
    }

    /** Returns the procedure of the descriptor that a step runs. */
    Optional<Procedure> of(Action action) {
        Optional<String> name = action.verb() == Verb.STEP_DOWN ? Optional.of(STEP_DOWN) : action.text("name");
        return name.flatMap(key -> named.computeIfAbsent(key,
                any -> control.requests().procedure(key).map(fields -> Procedure.read(fields, placement))));
    }

    /** @param aimed whether the caller gives the steps a default target */
    void check(Procedure procedure, boolean aimed, int depth) {
        for (Action action : procedure.actions()) {
            Fields step = action.fields();
            boolean hasTarget = aimed || !action.targets().isEmpty();
            if (depth > MAX_DEPTH || ++checked > MAX_STEPS) {
                throw step.error(step.keys().get(0), "procedures call each other too often. Remove the recursion.");
            }
            if (!hasTarget && AIMED.contains(action.verb())) {
                throw step.error(step.keys().get(0),
                        "'" + action.verb().word() + "' needs a target. Add one, such as 'leader'.");
            }
            if (action.verb() == Verb.PROCEDURE && of(action).isEmpty() && !action.isSet("optional")) {
                throw step.error("name", "the system has no procedure with this name. Add it under 'procedures'.");
            }
            control.requests().check(step);
            action.text(Action.IMAGE).ifPresent(control::pull);
            of(action).ifPresent(called -> check(called, hasTarget || action.verb() == Verb.STEP_DOWN, depth + 1));
        }
    }
}
