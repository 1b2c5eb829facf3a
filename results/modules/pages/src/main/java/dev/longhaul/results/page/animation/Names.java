package dev.longhaul.results.page.animation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/** What nodes and regions are called in a sentence: by their city or country where a cloud's region has one, else as the world calls them. */
final class Names {
    /** As AWS and Azure name their regions' places. */
    private static final Map<String, String> PLACES = Map.ofEntries(Map.entry("us-east-1", "Virginia"),
            Map.entry("us-east-2", "Ohio"), Map.entry("us-west-1", "California"), Map.entry("us-west-2", "Oregon"),
            Map.entry("ca-central-1", "Montreal"), Map.entry("sa-east-1", "São Paulo"),
            Map.entry("eu-west-1", "Ireland"), Map.entry("eu-west-2", "London"), Map.entry("eu-west-3", "Paris"),
            Map.entry("eu-central-1", "Frankfurt"), Map.entry("eu-north-1", "Stockholm"),
            Map.entry("eu-south-1", "Milan"), Map.entry("ap-south-1", "Mumbai"),
            Map.entry("ap-northeast-1", "Tokyo"), Map.entry("ap-northeast-2", "Seoul"),
            Map.entry("ap-northeast-3", "Osaka"), Map.entry("ap-southeast-1", "Singapore"),
            Map.entry("ap-southeast-2", "Sydney"), Map.entry("ap-east-1", "Hong Kong"),
            Map.entry("af-south-1", "Cape Town"), Map.entry("me-south-1", "Bahrain"));

    private final List<String> regions;
    private final List<String> services;

    /** @param services the name of each node of a Compose project; otherwise empty */
    Names(List<String> regions, List<String> services) {
        this.regions = regions;
        this.services = services;
    }

    static String place(String region) {
        return PLACES.getOrDefault(region, region);
    }

    /** The place where it stands alone there, else its number with it. */
    String node(int node) {
        if (node < 0 || node >= regions.size()) {
            return "node " + node;
        }
        if (!services.isEmpty()) {
            return services.get(node);
        }
        String region = regions.get(node);
        return Collections.frequency(regions, region) == 1
                ? place(region)
                : new LinkedHashSet<>(regions).size() == 1 ? "node " + node : place(region) + "’s node " + node;
    }

    /** The same as the first word of a sentence. */
    String first(int node) {
        return capital(node(node));
    }

    String all(List<Integer> nodes) {
        return list(nodes.stream().map(this::node).toList());
    }

    static String capital(String text) {
        return text.startsWith("node ") ? "N" + text.substring(1) : text;
    }

    static String list(List<String> words) {
        if (words.size() < 2) {
            return String.join("", words);
        }
        List<String> most = new ArrayList<>(words.subList(0, words.size() - 1));
        return String.join(", ", most) + " and " + words.get(words.size() - 1);
    }
}
