package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.cluster.Installation.Place;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;

/**
 * Which node of an installation a text names. Nodes call each other by addresses of their own choice: that of the file with its port, its host where one
 * node alone has it, or the node's name.
 */
final class PlaceNames implements ToIntFunction<String> {
    private static final int NONE = -1;

    private final List<Place> nodes;

    PlaceNames(List<Place> nodes) {
        this.nodes = List.copyOf(nodes);
    }

    @Override
    public int applyAsInt(String text) {
        List<Function<Place, List<String>>> ways = List.of(
                node -> hosts(node).stream().map(host -> host + ":" + node.address().getPort()).toList(),
                PlaceNames::hosts, node -> List.of(node.name()));
        return ways.stream().mapToInt(way -> only(text, way)).filter(node -> node != NONE).findFirst().orElse(NONE);
    }

    private static List<String> hosts(Place node) {
        return List.of(node.address().getHostString(), node.address().getAddress().getHostAddress());
    }

    /** The one node of which a word is in the text. */
    private int only(String text, Function<Place, List<String>> words) {
        int found = NONE;
        for (int node = 0; node < nodes.size(); node++) {
            if (words.apply(nodes.get(node)).stream().anyMatch(word -> isIn(text, word))) {
                if (found != NONE) {
                    return NONE;
                }
                found = node;
            }
        }
        return found;
    }

    private static boolean isIn(String text, String word) {
        return Pattern.compile("(?<![\\w.-])" + Pattern.quote(word) + "(?![\\w-])", Pattern.CASE_INSENSITIVE)
                .matcher(text).find();
    }
}
