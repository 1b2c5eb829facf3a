package dev.longhaul.chaos.cluster;

import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.raft.ReadKind;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.text.WordList;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/**
 * Adapts the released signatures that take the node's flags as a list of strings.
 *
 * @deprecated use {@link NodeTuning}
 */
@Deprecated
@API(status = API.Status.INTERNAL)
public final class NodeFlags {
    private NodeFlags() {
    }

    /** An argument that only a real node interprets. The node also reports it if it is invalid. */
    private record Verbatim(List<String> arguments) implements NodeParameter {}

    /**
     * Returns the typed form of the flags, in their order.
     *
     * @throws IllegalArgumentException if a flag that Longhaul itself evaluates has an invalid value
     */
    public static NodeTuning parse(List<String> flags) {
        List<NodeParameter> parameters = new ArrayList<>();
        int next = 0;
        while (next < flags.size()) {
            String flag = flags.get(next++);
            Optional<NodeParameter> typed = next < flags.size() ? typed(flag, flags.get(next)) : Optional.empty();
            parameters.add(typed.orElse(new Verbatim(List.of(flag))));
            next += typed.isPresent() ? 1 : 0;
        }
        return new NodeTuning(parameters);
    }

    private static Optional<NodeParameter> typed(String flag, String text) {
        String value = text.strip().toLowerCase(Locale.ROOT);
        try {
            return Optional.ofNullable(switch (flag) {
                case "--reads" -> new NodeParameter.Reads(ReadKind.valueOf(value.toUpperCase(Locale.ROOT)));
                case "--preferred-leaders" -> new NodeParameter.PreferredLeaders(
                        WordList.list(value).stream().map(Integer::valueOf).toList());
                case "--segment-bytes" -> new NodeParameter.SegmentBytes(Long.parseLong(value));
                case "--election-timer" -> new NodeParameter.Timer(ElectionTimer.named(value));
                case NodeOptions.NODE_TIMEOUTS -> new NodeParameter.NodeTimeouts(
                        WordList.list(value).stream().map(entry -> entry.split(":")).collect(
                                Collectors.toMap(entry -> Integer.valueOf(entry[0]), entry -> Timeouts.of(entry[1]))));
                default -> null;
            });
        } catch (IllegalArgumentException | IndexOutOfBoundsException invalid) {
            throw new IllegalArgumentException(
                    flag + " " + text + ": invalid value. See the node reference for the valid values.", invalid);
        }
    }
}
