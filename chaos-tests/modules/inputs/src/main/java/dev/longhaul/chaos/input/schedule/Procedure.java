package dev.longhaul.chaos.input.schedule;

import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** A list of operator steps and faults that run in order. Keys: {@code docs/reference/procedures.md}. */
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
    private static final List<String> TARGETS = List.of("leader", "follower", Action.FOLLOWERS, Action.SURVIVOR,
            Action.OTHERS, "all");
    /** For each verb, the other words that operators use for it. */
    private static final Map<String, String> MEANT = Map.of("clean_restart",
            ".*r[es]{1,2}t[ar]{1,2}t.*|reboot|reload|upgrade",
            "stop", "shutdown|halt|drain", "wait", "sleep|await|delay", "run", "exec|execute|command|shell",
            "step_down",
            "transfer.*|switchover|failover|handover", "request", "ask|http|get|put|post", "procedure", "call");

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
        Action.Verb verb = verb(step);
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
        Stream.of("step", "name").forEach(action::text);
        Stream.of("unplanned", "optional", "wipe", "health").forEach(action::isSet);
        if (action.text(Action.IMAGE).filter(image -> !image.matches(ImageNames.VALID)).isPresent()) {
            throw step.error(Action.IMAGE, "invalid image name. Use a name such as openbao/openbao:2.7.2.");
        }
        return action;
    }

    /** The nearest spelling of "restart" is "start", which would restart nothing. */
    private static Action.Verb verb(Fields step) {
        String key = step.has(DO) ? DO : FAULT;
        String written = step.text(key);
        String word = written.toLowerCase(Locale.ROOT).replaceAll("[-_ ]", "");
        if (Action.Verb.words().stream().noneMatch(verb -> verb.replace("_", "").equals(word))) {
            Stream<String> meant = MEANT.entrySet().stream().filter(entry -> word.matches(entry.getValue()))
                    .map(entry -> "; did you mean '" + entry.getKey() + "'?");
            Stream.concat(meant, ScheduleReader.form(written).map(form -> ". It is a fault, so write 'fault: " + written
                    + "'").stream()).findFirst().ifPresent(hint -> {
                        throw step.error(key, step.value(key).place(), "unknown value '" + written + "'" + hint
                                + " (valid values: " + String.join(", ", Action.Verb.words()) + ")");
                    });
        }
        return Action.Verb.valueOf(step.word(key, Action.Verb.words()).toUpperCase(Locale.ROOT));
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
        String valid = String.join(", ", TARGETS) + ", node N, region NAME"
                + (reader.hasServices() ? ", service NAME" : "");
        return words.stream().map(word -> {
            String spelled = ScheduleReader.spelled(word);
            if (spelled.matches("(client|between|from|minority|majority|quorum)\\b.*")) {
                throw step.errorAt(key, word,
                        "an operator step cannot have this target (valid targets: " + valid + ")");
            }
            if (Action.GROUPS.contains(spelled)) {
                return spelled;
            }
            Target target = reader.target(step, word, FaultForm.ALL.get("kill"),
                    Nearest.hint(spelled, TARGETS) + " (valid targets: " + valid + ")");
            if (reader.isSupporting(target)) {
                throw step.errorAt(key, word, "an operator step acts on nodes, but this target has only supporting"
                        + " processes. Use a fault, such as 'fault: restart'.");
            }
            return target.text();
        }).toList();
    }

    public boolean isEmpty() {
        return actions.isEmpty();
    }

    List<Schedule.Step> faults() {
        return actions.stream().flatMap(action -> action.fault().stream()).toList();
    }

    /**
     * Returns the nanoseconds that the times in the steps add up to.
     *
     * @param called the time that a step spends in a procedure that it calls
     * @throws dev.longhaul.text.yaml.ProfileException at the first step that ends after the limit of a schedule
     */
    public long requireLength(ToLongFunction<Action> called, int nodes) {
        long now = 0;
        long end = 0;
        for (Action action : actions) {
            now = Math.max(now, action.fault().map(Schedule.Step::latest).orElse(action.at()))
                    + called.applyAsLong(action) + action.fault().map(step -> (nodes - 1) * step.each()).orElse(0L);
            end = Math.max(end, now + Math.max(0, action.fault().map(Schedule.Step::lasts).orElse(action.lasts())));
            // The 'for' of a stop or a fault runs during the next steps.
            now += action.verb() == Action.Verb.STOP ? 0 : action.lasts();
            if (end > ScheduleReader.LONGEST) {
                throw action.error(ScheduleReader.TOO_LONG);
            }
        }
        return end;
    }

    /** Estimates the nanoseconds that the steps take, for planning. */
    public long estimate() {
        return actions.stream().mapToLong(Action::at).max().orElse(0) + actions.stream()
                .mapToLong(action -> action.lasts() + (action.verb() == Action.Verb.PROCEDURE ? GRACE : 2000 * MILLI))
                .sum();
    }
}
