package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.cluster.NodeParameter.NodeTimeouts;
import dev.longhaul.chaos.cluster.NodeParameter.PreferredLeaders;
import dev.longhaul.chaos.cluster.NodeParameter.Timer;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.results.record.Timeouts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The optional settings of the built-in node that the user chose. The node uses its defaults for all others. */
public record NodeTuning(List<NodeParameter> parameters) {
    public static final NodeTuning NONE = new NodeTuning(List.of());

    public NodeTuning {
        parameters = List.copyOf(parameters);
    }

    /** Returns the parameter of a type, if the user chose one. */
    public <P extends NodeParameter> Optional<P> find(Class<P> type) {
        return parameters.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    public NodeTuning without(Predicate<NodeParameter> unwanted) {
        return new NodeTuning(parameters.stream().filter(unwanted.negate()).toList());
    }

    public ElectionTimer timer() {
        return find(Timer.class).map(Timer::timer).orElse(ElectionTimer.RESET);
    }

    public List<Integer> preferredLeaders() {
        return find(PreferredLeaders.class).map(PreferredLeaders::nodes).orElse(List.of());
    }

    public Map<Integer, Timeouts> nodeTimeouts() {
        return find(NodeTimeouts.class).map(NodeTimeouts::byNode).orElse(Map.of());
    }

    /** Returns the arguments for a node's process. The report also uses them to name the node's variant. */
    public List<String> arguments() {
        return parameters.stream().flatMap(parameter -> parameter.arguments().stream()).toList();
    }
}
