package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.run.WriteLatency;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.tolerance.Tolerance;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.VendorQuestions;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.HandoverText;
import dev.longhaul.results.page.text.LinkText;
import dev.longhaul.results.page.text.ProbeText;
import dev.longhaul.results.page.text.TimelineText;
import dev.longhaul.results.record.DisturbanceKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What can still go wrong with the favorite candidates, and what to do about it. The gravest comes first. */
final class Risks {
    private static final int MOST = 3;
    /** A leader that slows writes by this factor is worth moving. */
    private static final int MUCH_SLOWER = 2;

    private record Risk(Product product, String text) {}

    private final Facts facts;
    private final Candidates candidates;

    Risks(Candidates candidates) {
        this.candidates = candidates;
        facts = candidates.facts();
    }

    /** Each favorite gets its gravest risk before any gets a second. */
    List<Prose> gravest() {
        List<Product> favorites = candidates.favorites();
        List<List<String>> observed = favorites.stream().map(this::observed).toList();
        List<Risk> risks = inTurns(favorites, observed);
        int unlisted = Math.max(0, risks.size() - MOST);
        risks.addAll(inTurns(favorites, favorites.stream().map(this::inherent).toList()));
        Set<String> stated = new HashSet<>();
        List<Prose> lines = new ArrayList<>();
        risks.stream().filter(risk -> stated.add(risk.text)).limit(MOST).forEach(risk -> lines.add(
                favorites.size() == 1 ? Prose.of(risk.text) : candidates.line(risk.product, risk.text)));
        if (unlisted > 0) {
            lines.getLast().text(" The ").link("full report", PageFiles.REPORT)
                    .text(" has " + Words.count(unlisted, "more warning.", "more warnings."));
        }
        return lines;
    }

    private static List<Risk> inTurns(List<Product> products, List<List<String>> risks) {
        List<Risk> all = new ArrayList<>();
        int longest = risks.stream().mapToInt(List::size).max().orElse(0);
        for (int rank = 0; rank < longest; rank++) {
            for (int product = 0; product < products.size(); product++) {
                if (rank < risks.get(product).size()) {
                    all.add(new Risk(products.get(product), risks.get(product).get(rank)));
                }
            }
        }
        return all;
    }

    /** Returns the surprises of the trials. The gravest question follows the first, whatever its subject. */
    private List<String> observed(Product product) {
        TimelineText timeline = new TimelineText(facts, product.cell());
        List<String> all = Stream
                .concat(HandoverText.of(facts, product.cell()), timeline.cautionsWithoutName())
                .collect(Collectors.toCollection(ArrayList::new));
        List<String> questions = VendorQuestions.of(facts, product.cell());
        if (!all.isEmpty() && !questions.isEmpty()) {
            all.set(0, all.getFirst() + " Also ask the vendor: " + questions.getFirst());
        }
        return all;
    }

    private List<String> inherent(Product product) {
        if (!product.assessment().passes()) {
            return splitBrain(product).stream().toList();
        }
        return Stream
                .of(splitBrain(product), leaderRegion(product), linkCut(product), silences(product),
                        loadBalancer(product))
                .flatMap(Optional::stream).toList();
    }

    private static Optional<String> splitBrain(Product product) {
        FigureSet.TwoLeaders two = product.figures().twoLeaders();
        if (two.served().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("Split-brain: an old leader served beside its successor for " + Words.longest(two.served())
                + ". Ask the vendor how to fence it.");
    }

    private static Optional<String> leaderRegion(Product product) {
        // The routes are sorted by latency, so each leader keeps its slowest one.
        Map<String, Long> slowestRoute = new LinkedHashMap<>();
        product.figures().writeLatencies().stream().filter(WriteLatency::led)
                .forEach(route -> slowestRoute.put(route.leader(), route.latency().median().orElseThrow().value()));
        if (slowestRoute.isEmpty()) {
            return Optional.empty();
        }
        Map.Entry<String, Long> best = Collections.min(slowestRoute.entrySet(), Map.Entry.comparingByValue());
        Map.Entry<String, Long> worst = Collections.max(slowestRoute.entrySet(), Map.Entry.comparingByValue());
        if (worst.getValue() < MUCH_SLOWER * best.getValue()) {
            return Optional.empty();
        }
        return Optional.of("A leader in " + worst.getKey() + " slows the slowest site’s writes from "
                + Numbers.duration(best.getValue())
                + " to " + Numbers.duration(worst.getValue()) + ". If a failover leaves it there, move it to "
                + best.getKey()
                + ".");
    }

    private static Optional<String> linkCut(Product product) {
        return LinkText.risk(product.figures().result().targets().covered());
    }

    private Optional<String> silences(Product product) {
        FigureSet figures = product.figures();
        if (figures.result().leaderless() || figures.forecast().isPresent()
                || facts.header().existingCluster(product.cell())) {
            return Optional.empty();
        }
        String advice = " Count your silences with 'longhaul record'.";
        Optional<Tolerance> found = figures.tolerances().get(DisturbanceKind.SILENCE);
        if (found.isEmpty()) {
            return Optional.of("No trial measured which network silences cause an election." + advice);
        }
        if (found.get().estimate().beyond()) {
            return Optional.empty();
        }
        return Optional.of("A network silence of over " + Numbers.duration(found.get().low())
                + " can cause an election, and so an outage." + advice);
    }

    private Optional<String> loadBalancer(Product product) {
        if (ProbeText.loadBalancer(facts, List.of(product.cell())).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("The clients used no load balancer. Its health checks can lengthen outages.");
    }
}
