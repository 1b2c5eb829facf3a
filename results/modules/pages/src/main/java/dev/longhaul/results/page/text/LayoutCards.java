package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.SiteRtts;
import dev.longhaul.results.page.chart.LayoutSketch;
import dev.longhaul.results.page.document.Html;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.CompanionRecord;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.ServiceInstance;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A row of small diagrams, which show where the processes of each configuration ran. */
public final class LayoutCards {
    /** With more configurations, those with the same layout share a diagram. */
    private static final int PER_ROW = 4;

    /** @param layout the note without the settings, which configurations of one product have in common */
    private record Card(String name, String note, String layout, boolean recommended, LayoutSketch sketch) {
        Card join(Card other) {
            String common = layout.equals(other.layout) ? layout : "";
            return new Card(name + ", " + other.name, common, common, false, sketch);
        }
    }

    private final Facts facts;
    private final List<Card> cards = new ArrayList<>();

    public LayoutCards(Facts facts) {
        this.facts = facts;
    }

    public void add(Cell cell, String name, boolean recommended) {
        ProductTerms terms = new ProductTerms(facts, cell);
        String note = facts.products() ? terms.deployment() : "";
        String layout = facts.products() ? terms.layout() : "";
        facts.world(cell.world()).ifPresent(topology -> cards
                .add(new Card(name, note.equals(name) ? "" : note, layout, recommended, sketch(cell, topology))));
    }

    /** Returns a layout in words: "1 node, etcd each in dc1 and dc2; etcd in site3". */
    public static String text(Facts facts, Cell cell) {
        RunHeader.WorldRecord topology = facts.world(cell.world()).orElseThrow();
        LayoutCards cards = new LayoutCards(facts);
        Map<String, List<String>> sites = new LinkedHashMap<>();
        for (String site : ServiceInstance.of(facts.header(), topology, cell).stream().map(ServiceInstance::region)
                .distinct().toList()) {
            List<String> contents = cards.contents(cell, topology, site);
            String text = facts.header().services(cell).isEmpty()
                    ? String.join(", ", contents)
                    : Words.count(contents.size(), "service", "services");
            sites.computeIfAbsent(text, _ -> new ArrayList<>()).add(site);
        }
        return sites.entrySet().stream()
                .map(one -> one.getKey() + (one.getValue().size() == 1 ? " in " : " each in ")
                        + Words.list(one.getValue()))
                .collect(Collectors.joining("; "));
    }

    private LayoutSketch sketch(Cell cell, RunHeader.WorldRecord topology) {
        SiteRtts rtts = new SiteRtts(topology);
        List<String> sites = Stream.concat(rtts.sites().stream(),
                ServiceInstance.of(facts.header(), topology, cell).stream().map(ServiceInstance::region)).distinct()
                .toList();
        return new LayoutSketch(
                sites.stream().map(site -> new LayoutSketch.Site(site, contents(cell, topology, site))).toList(),
                IntStream.range(0, sites.size()).boxed().flatMap(from -> IntStream.range(from + 1, sites.size())
                        .mapToObj(to -> new LayoutSketch.Link(from, to, rtts.between(sites.get(from), sites.get(to)))))
                        .filter(link -> link.rtt() > 0 && !facts.header().existingCluster(cell)).toList());
    }

    private List<String> contents(Cell cell, RunHeader.WorldRecord topology, String site) {
        List<String> services = facts.header().services(cell);
        IntStream nodes = IntStream.range(0, topology.nodes().size())
                .filter(node -> topology.nodes().get(node).equals(site));
        if (!services.isEmpty()) {
            return nodes.mapToObj(services::get).toList();
        }
        List<String> contents = new ArrayList<>();
        counts(nodes.mapToObj(node -> topology.mayLead(node) ? "node" : topology.votes(node) ? "witness" : "non-voter"))
                .forEach((role, n) -> contents.add(Words.count(n, role, role + (role.endsWith("s") ? "es" : "s"))));
        counts(facts.header().system(cell).stream().flatMap(system -> CompanionRecord.of(system, topology).stream())
                .filter(one -> one.region().equals(site)).map(CompanionRecord::name))
                .forEach((name, n) -> contents.add(n == 1 ? name : n + " × " + name));
        return contents;
    }

    private static Map<String, Long> counts(Stream<String> names) {
        return names.collect(Collectors.groupingBy(name -> name, LinkedHashMap::new, Collectors.counting()));
    }

    public boolean isEmpty() {
        return cards.isEmpty();
    }

    public void html(Html html) {
        Collection<Card> shown = cards.size() <= PER_ROW
                ? cards
                : cards.stream().collect(Collectors.toMap(Card::sketch, card -> card, Card::join, LinkedHashMap::new))
                        .values();
        html.open("div", "class", "cards");
        int number = 0;
        for (Card card : shown) {
            html.open("div", "class", card.recommended ? "pick" : "").open("p").add("b", card.name).raw(" ")
                    .add("small", card.note).close("p").raw(card.sketch.svg("layout-" + number++)).close("div");
        }
        html.close("div");
    }
}
