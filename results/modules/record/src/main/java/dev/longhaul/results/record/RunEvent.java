package dev.longhaul.results.record;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * What happened to a node, stamped at the moment it happened. Role, leader, term, first commit, being active and refused pre-vote come from the
 * node itself; down, up, paused, resumed and clock offset from the harness (a dead node reports nothing).
 */
public sealed interface RunEvent extends RunLine {
    /** {@link #node()} of a stall that belongs to no node. */
    int NO_NODE = -1;
    /** {@link LeaderChanged#leader()} when none is known. */
    int NO_LEADER = -1;

    /** The node's id, or {@link #NO_NODE}. */
    int node();

    /** The node took a role; {@code term} is its term after the change. */
    record RoleChanged(long t, String cluster, String trial, int node, Role role, long term) implements RunEvent {}

    /** The node recognises {@code leader} in {@code term}; {@link #NO_LEADER}: none. */
    record LeaderChanged(long t, String cluster, String trial, int node, int leader, long term) implements RunEvent {}

    /** The node's term rose. */
    record TermChanged(long t, String cluster, String trial, int node, long term) implements RunEvent {}

    /** The node saw the first entry of {@code term} committed. */
    record FirstCommit(long t, String cluster, String trial, int node, long term, long index) implements RunEvent {}

    /** The node serves writes from now on, or no more. Of systems in which a leader has more to do before it does. */
    record ActiveChanged(long t, String cluster, String trial, int node, boolean active) implements RunEvent {}

    /** The node refused a pre-vote of {@code candidate} for {@code term}. */
    record PreVoteRefused(long t, String cluster, String trial, int node, int candidate,
            long term) implements RunEvent {}

    /**
     * A process was late or busy for {@code length} ns from {@code t}: noise of the machine.
     *
     * @param where wakeup, step, write, fsync (node), links (link server), harness, host, backlog, crowding
     */
    record Stall(long t, String cluster, String trial, int node, long length, String where) implements RunEvent {
        /** The {@code where} of a period in which other programs or clusters saturated the host's CPUs. */
        public static final String HOST = "host";
        /** The {@code where} of a period without idle CPU time, which the cluster itself may have caused. */
        public static final String BACKLOG = "backlog";
        /** The {@code where} of any second of saturation beside other clusters. It delays only short timers. */
        public static final String CROWDING = "crowding";

        /** Returns whether this is more than {@link #CROWDING}, and can delay a timer of any length. */
        public boolean delaysTimers() {
            return !where.equals(CROWDING);
        }

        /** Returns whether Longhaul's own process or its proxy stalled. */
        public boolean ofLonghaul() {
            return where.equals("harness") || where.equals("links");
        }
    }

    /** The node's process ended, by a kill or by itself. */
    record Down(long t, String cluster, String trial, int node) implements RunEvent {}

    /** The node's process answers its first request. */
    record Up(long t, String cluster, String trial, int node) implements RunEvent {}

    /**
     * The node's process ended without a kill. If a restart policy starts it again, there is no {@link Down}.
     *
     * @param status such as "status 1"
     * @param error the line of its output that most likely says why, without secrets; may be empty
     */
    record Exited(long t, String cluster, String trial, int node, String status, String error) implements RunEvent {}

    /**
     * A Compose service works again after a restart. Its {@link Up} says only that its container has started.
     *
     * @param serves whether it answered a client's read; otherwise it is only known to keep running
     */
    record Recovered(long t, String cluster, String trial, int node, boolean serves) implements RunEvent {}

    /** The state of a Kubernetes resource. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes({@JsonSubTypes.Type(value = Resource.Pod.class, name = "pod"),
            @JsonSubTypes.Type(value = Resource.Service.class, name = "service"),
            @JsonSubTypes.Type(value = Resource.Endpoints.class, name = "endpoints")})
    sealed interface Resource {
        /** A pod on a worker. A terminating pod is not ready. */
        record Pod(String name, String worker, boolean ready) implements Resource {}

        /** The Service to which the clients connect. */
        record Service(String name, boolean publishesUnready) implements Resource {}

        /** The pods to which any Service leads. */
        record Endpoints(String service, List<String> pods) implements Resource {}

        /** Returns this with each name edited, as in hiding secrets. */
        default Resource map(UnaryOperator<String> edit) {
            return switch (this) {
                case Pod pod -> new Pod(edit.apply(pod.name), edit.apply(pod.worker), pod.ready);
                case Service service -> new Service(edit.apply(service.name), service.publishesUnready);
                case Endpoints ends -> new Endpoints(edit.apply(ends.service), ends.pods.stream().map(edit).toList());
            };
        }
    }

    /**
     * What a system has reported about its cluster as a whole. No figure depends on it.
     *
     * @param ownWords see {@link Reason}
     * @param resources what the text says about Kubernetes; code reads these, and never the text
     */
    record Note(long t, String cluster, String trial, int node, Kind kind, String text, String ownWords,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Resource> resources) implements RunEvent {
        /** Starts an input note that pages never collapse. */
        public static final String DIFFERENCE = "The test differs from your configuration: ";

        /** Where a note is shown. {@code longhaul up} prints all kinds. */
        public enum Kind {
            /** On the timeline. */
            CHANGE,
            /** Beside the system's figures. */
            FACT,
            /** At the top of each page. */
            WARNING,
            /** In no report, because it applies only while the cluster runs. */
            ACCESS,
            /** The cluster failed before its descriptor was confirmed. {@link RunReader#read} skips its events. */
            UNCONFIRMED,
            /** At the top of each page. It concerns the run's inputs, and belongs to no cluster. */
            INPUT
        }

        public Note(long t, String cluster, String trial, Kind kind, Reason text, List<Resource> resources) {
            this(t, cluster, trial, NO_NODE, kind, text.text(), text.ownWords(), resources);
        }

        /** A note as older releases recorded it: the rest follows from their wording. */
        public Note(long t, String cluster, String trial, int node, Kind kind, String text) {
            this(t, cluster, trial, node, kind, text, OlderReasons.ownWords(text), OlderSystems.resources(text));
        }

        /** Returns a warning about a doubtful input. It precedes the first cluster, so it quotes no product. */
        public static Note input(String text) {
            return new Note(0, "", "", Kind.INPUT, Reason.own(text), List.of());
        }

        public Reason reason() {
            return new Reason(text, ownWords);
        }
    }

    /** The node's process was stopped with SIGSTOP: it still counts as what it was. */
    record Paused(long t, String cluster, String trial, int node) implements RunEvent {}

    /** The node's process was continued. */
    record Resumed(long t, String cluster, String trial, int node) implements RunEvent {}

    /**
     * An invariant that the simulator watches from inside did not hold; the cluster goes no further.
     *
     * @param invariant its name
     * @param detail for a person
     */
    record InvariantBroken(long t, String cluster, String trial, int node, String invariant,
            String detail) implements RunEvent {}

    /**
     * The clock of the node's kernel, which is not the harness's, was held against the harness's. It changes nothing at the node; stamps of
     * the node's own events have the offset taken off already.
     *
     * @param offset the node's clock less the harness's at one moment, ns
     * @param error the true offset is no further from {@code offset} than this, ns: half the round trip of the quickest probe
     */
    record ClockOffset(long t, String cluster, String trial, int node, long offset, long error) implements RunEvent {
        public ClockOffset {
            if (error < 0) {
                throw new IllegalArgumentException(
                        "the error of a clock offset is " + error + " ns; it must be 0 or more");
            }
        }
    }
}
