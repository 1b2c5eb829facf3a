package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.input.layout.Layout;
import dev.longhaul.chaos.input.layout.Layout.Node;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.results.page.document.Words;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A change after which a cluster survives the loss of any one site. That takes a cap on the votes of each site, more
 * than twice as many votes in all, and voters in two sites.
 */
final class Proposal {
    private static final List<String> NEW_SITES = List.of("a second site", "a third site");
    private static final int LEAST_SITES = 3;

    private final Layout before;
    private final List<String> sites;
    private final List<Node> nodes;
    /** How many nodes each step applies to. */
    private final Map<Step, Integer> steps = new LinkedHashMap<>();

    private record Step(String verb, String noun, String place) {
        String text(int count) {
            return verb + " " + Words.count(count, noun, noun + ("witness".equals(noun) ? "es" : "s")) + " " + place;
        }
    }

    private Proposal(Layout before, int cap) {
        this.before = before;
        sites = new ArrayList<>(before.sites());
        nodes = new ArrayList<>(before.nodes());
        while (sites.size() < LEAST_SITES) {
            sites.add(unused(NEW_SITES.get(sites.size() - 1)));
        }
        Deque<Node> spare = takeVotesAbove(cap);
        while (after().votes() <= 2 * cap) {
            addVote(siteForNextVote(cap), spare);
        }
        spare.forEach(node -> step("remove", noun(node), "from " + node.site()));
        if (after().sitesWithVoters().size() < 2) {
            replaceWitness();
        }
    }

    /**
     * Returns the change that touches the fewest nodes, and then one that moves and removes none, if that differs. A
     * layout that survives needs no change.
     */
    static List<Proposal> of(Layout layout) {
        if (layout.criticalSites().isEmpty()) {
            return List.of();
        }
        int largest = layout.sites().stream().mapToInt(layout::votes).max().orElseThrow();
        // Of two changes of the same size, the first leaves the cluster more votes.
        List<Proposal> all = IntStream.range(0, largest).mapToObj(less -> new Proposal(layout, largest - less))
                .toList();
        Proposal smallest = all.stream().min(Comparator.comparingInt(Proposal::size)).orElseThrow();
        return smallest == all.get(0) ? List.of(smallest) : List.of(smallest, all.get(0));
    }

    private String unused(String name) {
        return sites.contains(name) ? unused(name + " (new)") : name;
    }

    private Deque<Node> takeVotesAbove(int cap) {
        Deque<Node> taken = new ArrayDeque<>();
        for (String site : sites) {
            for (int votes = before.votes(site); votes > cap; votes--) {
                Node node = new Node(site, after().count(site, NodeRole.WITNESS) > 0
                        ? NodeRole.WITNESS
                        : NodeRole.VOTER);
                nodes.remove(node);
                taken.add(node);
            }
        }
        return taken;
    }

    /** Uses no more sites than it must: the three that come first by votes, then by nodes, or all that have votes. */
    private String siteForNextVote(int cap) {
        Layout now = after();
        long used = Math.max(LEAST_SITES, sites.stream().filter(site -> now.votes(site) > 0).count());
        return sites.stream().sorted(Comparator.comparing(site -> now.votes(site) == 0)).limit(used)
                .filter(site -> now.votes(site) < cap)
                .min(Comparator.comparing((String site) -> now.votes(site) > 0)
                        .thenComparing(site -> now.count(site, NodeRole.NON_VOTER) == 0).thenComparing(now::votes))
                .orElseThrow();
    }

    private void addVote(String site, Deque<Node> spare) {
        NodeRole role = NodeRole.VOTER;
        if (nodes.remove(new Node(site, NodeRole.NON_VOTER))) {
            step("promote", "non-voter", "in " + site);
        } else if (spare.isEmpty()) {
            step("add", "voter", "in " + site);
        } else {
            Node moved = spare.remove();
            role = moved.role();
            step("move", noun(moved), "from " + moved.site() + " to " + site);
        }
        nodes.add(new Node(site, role));
    }

    private void replaceWitness() {
        List<String> withVoters = after().sitesWithVoters();
        Node witness = nodes.stream()
                .filter(node -> node.role() == NodeRole.WITNESS && !withVoters.contains(node.site())).findFirst()
                .orElseThrow();
        nodes.set(nodes.indexOf(witness), new Node(witness.site(), NodeRole.VOTER));
        step("replace", "witness", "in " + witness.site() + " with a voter");
    }

    private void step(String verb, String noun, String place) {
        steps.merge(new Step(verb, noun, place), 1, Integer::sum);
    }

    private static String noun(Node node) {
        return node.role() == NodeRole.WITNESS ? "witness" : "voter";
    }

    Layout after() {
        return new Layout(sites, nodes);
    }

    /** Returns the number of nodes that change. */
    int size() {
        return steps.values().stream().mapToInt(Integer::intValue).sum();
    }

    boolean needsNewSite() {
        return sites.size() > before.sites().size();
    }

    /** Whether the change gives a third site a single vote, which then need not be a full voter. */
    boolean allowsWitness() {
        Layout after = after();
        return after.sitesWithVoters().size() > 2 && sites.stream()
                .anyMatch(site -> !before.sitesWithNodes().contains(site) && after.votes(site) == 1);
    }

    /** Returns, for example, "move 1 voter from main to a third site (votes: 2+2+1)". */
    String text() {
        Layout after = after();
        return Words.list(steps.entrySet().stream().map(step -> step.getKey().text(step.getValue())).toList())
                + " (votes: " + String.join("+", sites.stream().map(after::votes).filter(votes -> votes > 0)
                        .map(String::valueOf).toList())
                + ")";
    }
}
