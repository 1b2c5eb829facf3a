package dev.longhaul.chaos.schedule;

import dev.longhaul.chaos.engine.ImageNames;
import dev.longhaul.regions.Fields;
import dev.longhaul.regions.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** A list of operator steps and faults that run in order. Keys: {@code docs/reference/procedures.md}. */
@API(status = API.Status.INTERNAL)
public record Procedure(List<Action> actions) {

    public static final Procedure NONE = new Procedure(List.of());
    static final String DO = "do";
    static final List<String> KEYS = Stream.concat(ScheduleReader.STEP.stream(),
            Stream.of(Action.Verb.values()).flatMap(verb -> verb.keys().stream())).distinct().toList();
    private static final String FAULT = "fault";
    private static final String FOR = "for";
    private static final long MILLI = 1_000_000;
    private static final long GRACE = 30_000 * MILLI;
    private static final long PATIENCE = 120_000 * MILLI;
    private static final long MAX_LIMIT = 3_600_000 * MILLI;
    private static final int MAX_TARGETS = 100;

    /** Reads one entry under a descriptor's {@code procedures}. */
    public static Procedure read(Fields definition, Placement placement) {
        return read(definition.list("steps", 1, ScheduleReader.MOST_STEPS, KEYS),
                ScheduleReader.of(definition, placement));
    }

    static Procedure read(List<Fields> steps, ScheduleReader reader) {
        List<Action> actions = new ArrayList<>();
        long latest = 0;
        for (Fields step : steps) {
            Action action = isOperatorStep(step) ? operatorStep(step, reader) : fault(step, reader.orderedStep(step));
            if (step.has("at") && action.at() < latest) {
                throw step.error("at", "a schedule with operator steps runs from top to bottom, but an earlier step has"
                        + " a later time. Move this step up.");
            }
            latest = Math.max(latest, action.at());
            actions.add(action);
        }
        return new Procedure(List.copyOf(actions));
    }

    static boolean isOperatorStep(Fields step) {
        return step.has(DO) || step.has(FAULT)
                && Action.Verb.words().contains(step.text(FAULT).toLowerCase(Locale.ROOT).replace('-', '_'));
    }

    private static Action fault(Fields fields, Schedule.Step step) {
        return new Action(Action.Verb.FAULT, step.earliest(), List.of(), 0, 0, Optional.of(step), fields);
    }

    private static Action operatorStep(Fields step, ScheduleReader reader) {
        Action.Verb verb = Action.Verb
                .valueOf(step.word(step.has(DO) ? DO : FAULT, Action.Verb.words()).toUpperCase(Locale.ROOT));
        step.keys().stream().filter(key -> !verb.keys().contains(key)).findFirst().ifPresent(key -> {
            throw step.error(key,
                    "'" + verb.word() + "' does not take this key. It takes " + String.join(", ", verb.keys()) + ".");
        });
        atMostOne(step, DO, FAULT);
        atMostOne(step, "until", FOR, "ask", "run");
        requireWith(step, "ask", Action.REQUEST.split(" "));
        requireWith(step, "run", "prints");
        Optional.ofNullable(
                Map.of(Action.Verb.REQUEST, "ask", Action.Verb.RUN, "run", Action.Verb.PROCEDURE, "name").get(verb))
                .ifPresent(step::value);
        Action action = new Action(verb, time(step, "at", 0, ScheduleReader.LONGEST, 0), targets(step, reader),
                time(step, FOR, MILLI, ScheduleReader.LONGEST, 0), time(step, "within", MILLI, MAX_LIMIT, PATIENCE),
                Optional.empty(), step);
        // These throw if a value is invalid.
        grace(action);
        recipient(action);
        action.awaitsLeader();
        Stream.of("unplanned", "optional", "wipe", "health").forEach(action::isSet);
        if (action.text(Action.IMAGE).filter(image -> !image.matches(ImageNames.VALID)).isPresent()) {
            throw step.error(Action.IMAGE, "invalid image name. Use a name such as openbao/openbao:2.7.2.");
        }
        return action;
    }

    /** Returns the time between a step's stop signal and its kill. */
    public static Duration grace(Action action) {
        return Duration.ofNanos(time(action.fields(), "grace", 1000 * MILLI, MAX_LIMIT, GRACE));
    }

    /** Returns the target that receives a step's request in place of the step's own. */
    public static Optional<String> recipient(Action action) {
        return action.text("to").map(any -> action.fields().word("to", List.of("leader", Action.SURVIVOR)));
    }

    private static void atMostOne(Fields step, String... keys) {
        List<String> given = Stream.of(keys).filter(step::has).toList();
        if (given.size() > 1) {
            throw step.error(given.get(1), "this step already has '" + given.get(0) + "'. Use two steps.");
        }
    }

    private static void requireWith(Fields step, String needed, String... keys) {
        Stream.of(keys).filter(key -> step.has(key) && !step.has(needed)).findFirst().ifPresent(key -> {
            throw step.error(key,
                    "this key applies only to a step with '" + needed + "'. Add that, or remove this key.");
        });
    }

    private static long time(Fields step, String key, long min, long max, long otherwise) {
        return step.has(key) ? step.duration(key, min, max) : otherwise;
    }

    private static List<String> targets(Fields step, ScheduleReader reader) {
        String key = ScheduleReader.TARGET;
        if (!step.has(key)) {
            return List.of();
        }
        List<String> words = step.value(key) instanceof Yaml.Sequence
                ? step.texts(key, 1, MAX_TARGETS)
                : List.of(step.text(key));
        return words.stream().map(word -> {
            if (word.matches("(?i)(the )?(client|between|from|minority|majority)\\b.*")) {
                throw step.errorAt(key, word, "an operator step cannot have this target. Use leader, follower, all, "
                        + String.join(", ", Action.GROUPS) + ", node N, region NAME or service NAME.");
            }
            return Action.GROUPS.contains(word) ? word : reader.target(step, word, FaultForm.ALL.get("kill")).text();
        }).toList();
    }

    public boolean isEmpty() {
        return actions.isEmpty();
    }

    List<Schedule.Step> faults() {
        return actions.stream().flatMap(action -> action.fault().stream()).toList();
    }

    /** Returns the names of the descriptor's procedures that this one needs. */
    public List<String> calls() {
        return actions.stream().filter(action -> action.verb() == Action.Verb.PROCEDURE && !action.isSet("optional"))
                .map(action -> action.fields().text("name")).toList();
    }

    /** Estimates the nanoseconds that the steps take, for planning. */
    public long estimate() {
        return actions.stream().mapToLong(Action::at).max().orElse(0) + actions.stream()
                .mapToLong(action -> action.lasts() + (action.verb() == Action.Verb.PROCEDURE ? GRACE : 2000 * MILLI))
                .sum();
    }
}
