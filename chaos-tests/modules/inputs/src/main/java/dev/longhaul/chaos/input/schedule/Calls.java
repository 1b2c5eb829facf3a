package dev.longhaul.chaos.input.schedule;

import dev.longhaul.chaos.input.schedule.Action.Verb;
import dev.longhaul.text.yaml.Fields;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Resolves the procedures that steps call, and visits all steps before the first one changes anything. */
public final class Calls {

    public static final String STEP_DOWN = "step-down";
    public static final String JOIN = "join";
    private static final int MAX_DEPTH = 5;
    private static final int MAX_STEPS = 10_000;
    private static final Set<Verb> AIMED = Set.of(Verb.STOP, Verb.CLEAN_RESTART, Verb.REPLACE, Verb.REQUEST,
            Verb.RUN);

    private final Function<String, Optional<Fields>> definitions;
    private final Placement placement;
    private final Map<String, Optional<Procedure>> named = new HashMap<>();
    private final Deque<String> callers = new ArrayDeque<>();
    private int checked;

    public Calls(Function<String, Optional<Fields>> definitions, Placement placement) {
        this.definitions = definitions;
        this.placement = placement;
    }

    private static Optional<String> name(Action action) {
        return switch (action.verb()) {
            case STEP_DOWN -> Optional.of(STEP_DOWN);
            case REPLACE -> Optional.of(JOIN);
            default -> action.text("name");
        };
    }

    /** Returns the procedure of the descriptor that a step runs. */
    public Optional<Procedure> of(Action action) {
        return name(action).flatMap(key -> named.computeIfAbsent(key,
                any -> definitions.apply(key).map(this::read)));
    }

    Procedure read(Fields definition) {
        return Procedure.read(definition, placement);
    }

    /**
     * Checks the targets and calls of a procedure, and of all that it calls.
     *
     * @param outer the default targets that the caller gives the steps
     * @param visitor gets each step in order, with its own targets or else the caller's
     */
    public void check(Procedure procedure, List<String> outer, BiConsumer<Action, List<String>> visitor) {
        for (Action action : procedure.actions()) {
            Fields step = action.fields();
            List<String> targets = action.targets().isEmpty() ? outer : action.targets();
            if (callers.size() > MAX_DEPTH || ++checked > MAX_STEPS) {
                throw action.error("procedures may call each other " + MAX_DEPTH + " levels deep, with " + MAX_STEPS
                        + " steps in all. Use fewer calls.");
            }
            if (targets.isEmpty() && AIMED.contains(action.verb())) {
                throw action.error("'" + action.verb().word() + "' needs a target. Add one, such as 'leader'.");
            }
            visitor.accept(action, targets);
            if (action.verb() == Verb.PROCEDURE && of(action).isEmpty() && !action.isSet("optional")) {
                throw step.error("name", "the system has no procedure with this name. Add it under 'procedures'.");
            }
            of(action).ifPresent(called -> {
                String name = name(action).orElseThrow();
                if (callers.contains(name)) {
                    throw action.error("the procedure '" + name + "' calls itself (" + String.join(" > ", callers)
                            + " > " + name + "). Remove the recursion.");
                }
                callers.addLast(name);
                check(called, targets.isEmpty() && action.verb() == Verb.STEP_DOWN ? List.of("leader") : targets,
                        visitor);
                callers.removeLast();
            });
        }
    }
}
