package dev.longhaul.chaos.cluster;

import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.raft.ReadKind;
import dev.longhaul.results.record.Timeouts;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** One optional setting of the built-in node, with its value. */
public interface NodeParameter {
    /** Returns the setting as command-line arguments. */
    List<String> arguments();

    /** How nodes serve reads. */
    record Reads(ReadKind kind) implements NodeParameter {
        @Override
        public List<String> arguments() {
            return List.of("--reads", kind.text());
        }
    }

    /** The IDs of the nodes that take over leadership whenever they are up to date. */
    record PreferredLeaders(List<Integer> nodes) implements NodeParameter {
        public PreferredLeaders {
            nodes = List.copyOf(nodes);
        }

        @Override
        public List<String> arguments() {
            return List.of("--preferred-leaders", nodes.stream().map(String::valueOf).collect(Collectors.joining(",")));
        }
    }

    /** The size of a log segment. */
    record SegmentBytes(long bytes) implements NodeParameter {
        @Override
        public List<String> arguments() {
            return List.of("--segment-bytes", Long.toString(bytes));
        }
    }

    /** What restarts a follower's election timer. */
    record Timer(ElectionTimer timer) implements NodeParameter {
        @Override
        public List<String> arguments() {
            return List.of("--election-timer", timer.text());
        }
    }

    /** Election timeouts by node ID. No node receives these arguments: {@link NodeOptions#of} resolves them first. */
    record NodeTimeouts(Map<Integer, Timeouts> byNode) implements NodeParameter {
        public NodeTimeouts {
            byNode = Collections.unmodifiableMap(new TreeMap<>(byNode));
        }

        @Override
        public List<String> arguments() {
            return List.of(NodeOptions.NODE_TIMEOUTS, byNode.entrySet().stream()
                    .map(node -> node.getKey() + ":" + node.getValue().label()).collect(Collectors.joining(",")));
        }
    }
}
