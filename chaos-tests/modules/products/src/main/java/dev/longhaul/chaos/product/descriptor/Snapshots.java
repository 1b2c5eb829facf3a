package dev.longhaul.chaos.product.descriptor;

import com.fasterxml.jackson.core.JsonPointer;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The procedures that move a product's data: the key {@code snapshots} of a descriptor.
 *
 * @param applied asks a node for the index of its last applied log entry
 * @param index the place of that index in the response
 * @param installed matches the log line of a node that has installed a snapshot from the leader
 */
public record Snapshots(Ask applied, JsonPointer index, Optional<Pattern> installed, Optional<CatchUp> catchUp,
        Optional<Replace> replace, Optional<Restore> restore) {

    static final String KEY = "snapshots";
    /** The variable for {@link CatchUp#text()} in a node's files. */
    public static final String SHORT_LOG = "shortLog";
    /** The variable for the path of the backup in {@link Restore#prepare()}. */
    public static final String BACKUP = "backup";

    /**
     * How a node comes to need a snapshot.
     *
     * @param writes how many writes it has to miss
     * @param pause nanoseconds after these writes until the other nodes have truncated their logs
     * @param arguments appended to the nodes' command to shorten the log
     * @param text does the same in a file
     */
    public record CatchUp(int writes, long pause, List<Template> arguments, String text) {}

    /**
     * How an empty node replaces a lost one. Requests have the variables of that node.
     *
     * @param target is sent to the node before it is lost, to keep its id
     * @param before are sent to the leader before the empty node starts
     * @param arguments appended to the empty node's command
     * @param after are sent to the leader when the node has caught up
     */
    public record Replace(Optional<SetUpStep> target, List<SetUpStep> before, List<Template> arguments,
            List<SetUpStep> after) {}

    /**
     * How a backup is taken and restored.
     *
     * @param backup is sent to the leader, and the response is the backup
     * @param chunks if the response is a stream of JSON objects, the place of the base64 data in each
     * @param prepare a command that writes each node's data directory before the node starts
     * @param before are sent when the nodes run
     * @param upload is sent to the first voter, with the backup as its body
     * @param after are sent last
     */
    public record Restore(Ask backup, Optional<JsonPointer> chunks, List<Template> prepare, List<SetUpStep> before,
            Optional<Ask> upload, List<SetUpStep> after) {}

    Stream<Ask> asks() {
        Stream<SetUpStep> steps = Stream.concat(
                replace.stream().flatMap(one -> Stream.of(one.target().stream().toList(), one.before(), one.after())),
                restore.stream().flatMap(one -> Stream.of(one.before(), one.after()))).flatMap(List::stream);
        return Stream.of(Stream.of(applied), steps.map(SetUpStep::ask), restore.stream().map(Restore::backup),
                restore.flatMap(Restore::upload).stream()).flatMap(asks -> asks);
    }
}
