package dev.longhaul.chaos.input.schedule;

import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.ProfileException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One step of a {@link Procedure}.
 *
 * @param at the earliest start, in nanoseconds since the start of its list
 * @param targets each in the form of {@link Target#text()}, or one of {@link #GROUPS}; none for the verb's default
 * @param lasts the key {@code for}, or 0
 * @param limit how long the step may wait, in nanoseconds
 * @param fields the step as written. Requests and configuration are read only against a cluster's variables.
 */
public record Action(Verb verb, long at, List<String> targets, long lasts, long limit, Optional<Schedule.Step> fault,
        Fields fields) {

    public static final String FOLLOWERS = "followers";
    /** The first voter that no fault has hit. */
    public static final String SURVIVOR = "survivor";
    /** Every node but the survivor. */
    public static final String OTHERS = "others";
    public static final String IMAGE = "image";
    static final List<String> GROUPS = List.of(FOLLOWERS, SURVIVOR, OTHERS);
    /** The keys that change how a node is configured. */
    static final String CONFIGURATION = "arguments environment files change wipe";
    static final String REQUEST = "ask to headers body status text has where same sizes keep";

    /** What a step does, and which keys it takes besides those of every step. */
    public enum Verb {
        STOP("target grace for"),
        START("target image " + CONFIGURATION),
        CLEAN_RESTART("target grace within image " + CONFIGURATION),
        REPLACE("target grace within image for"),
        STEP_DOWN("target within for"),
        REQUEST("target within " + Action.REQUEST),
        RUN("target within run prints"),
        WAIT("target within until for run prints health " + Action.REQUEST),
        HEAL(""),
        HELM_UPGRADE("release chart version values within"),
        PROCEDURE("target name image optional"),
        /** Any fault of a schedule. */
        FAULT("");

        private final String keys;

        Verb(String keys) {
            this.keys = keys;
        }

        List<String> keys() {
            return List.of(("at do fault step unplanned " + keys).split(" "));
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        static List<String> words() {
            return Stream.of(values()).filter(verb -> verb != FAULT).map(Verb::word).toList();
        }
    }

    public Optional<String> text(String key) {
        return Optional.of(key).filter(fields::has).map(fields::text);
    }

    /** Returns an error at the key that names this step's verb or fault. */
    public ProfileException error(String message) {
        return fields.error(fields.has(Procedure.DO) ? Procedure.DO : "fault", message);
    }

    public boolean isSet(String flag) {
        return fields.has(flag) && fields.word(flag, List.of("yes", "true", "no", "false")).matches("yes|true");
    }

    public boolean reconfigures() {
        return Stream.of(CONFIGURATION.split(" ")).anyMatch(fields::has);
    }

    /** Whether the step has a request or a command. */
    public boolean asks() {
        return fields.has("ask") || fields.has("run");
    }

    public boolean awaitsLeader() {
        return fields.has("until") && fields.word("until", List.of("healthy", "leader")).equals("leader");
    }

    /** Describes the step without its arguments, which may hold secrets. */
    public String describe(String nodes) {
        return text("step").map(own -> own + (nodes.isEmpty() ? "" : ": " + nodes)).orElseGet(() -> switch (verb) {
            case STOP -> "stop " + nodes;
            case START -> "start " + nodes;
            case CLEAN_RESTART -> "restart " + nodes + " cleanly";
            case REPLACE -> "replace " + nodes + " with a new instance";
            case STEP_DOWN -> "hand over leadership from " + nodes;
            case REQUEST -> "send a request for " + nodes;
            case RUN -> "run a command on " + nodes;
            case WAIT -> lasts > 0
                    ? "wait " + Numbers.duration(lasts)
                    : awaitsLeader()
                            ? "wait for a leader"
                            : "wait for " + (asks() ? "a condition on " : "the health of ") + nodes;
            case HELM_UPGRADE ->
                "upgrade the release" + text("release").map(name -> " " + name).orElse("") + " with Helm";
            case HEAL -> "heal all faults";
            case PROCEDURE -> "follow the procedure '" + fields.text("name") + "' for " + nodes;
            case FAULT -> fields.text("fault").replace('_', ' ') + (nodes.isEmpty() ? "" : ": " + nodes);
        });
    }
}
