package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.input.layout.Failure;
import dev.longhaul.chaos.input.layout.Layout;
import dev.longhaul.chaos.tool.advice.Survival.Latency;
import dev.longhaul.chaos.tool.advice.Survival.Outcome;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The answer, the tables and the notes on survival, in the words that the console and the page share. */
record SurvivalText(Survival survival) {
    /**
     * A cell of a table.
     *
     * @param note qualifies the text; may be empty
     * @param figure whether the text is a result, and not a remark in place of one
     */
    record Cell(String text, String note, Optional<Status> status, boolean figure) {
        static Cell of(String text, String note) {
            return new Cell(text, note, Optional.empty(), true);
        }

        static Cell remark(String text) {
            return new Cell(text, "", Optional.empty(), false);
        }
    }

    private Layout layout() {
        return survival.layout();
    }

    /** Returns the answer in one line. */
    String headline() {
        return warnings().isEmpty() || !layout().criticalSites().isEmpty()
                ? new LayoutText(layout()).headline()
                : "A quorum survives the loss of any one site, but the timeouts do not keep writes going";
    }

    private List<ProductFamily> families() {
        return survival.timers().stream().map(Survival.Timers::family).toList();
    }

    /** Returns one sentence for each product family whose timers fail where a quorum remains. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        List<ProductFamily> families = families();
        for (int i = 0; i < families.size(); i++) {
            int family = i;
            if (survival.outcomes().stream().flatMap(outcome -> outcome.downtimes().stream().skip(family).limit(1)
                    .flatMap(Optional::stream).filter(downtime -> outcome.failure().sites().isEmpty()
                            || downtime.median().map(Quantile::beyond).orElse(true)))
                    .findAny().isPresent()) {
                warnings.add("With " + survival.timers().get(i).label() + ", the simulated cluster of "
                        + families.get(i).name()
                        + " does not always keep a leader and serve writes, although it has a quorum.");
            }
        }
        return warnings;
    }

    /** Returns the head, the row without a failure, and a row for each site. */
    List<List<Cell>> sites() {
        return table(survival.siteOutcomes(), "Lost site", Cell.of("Survives", ""));
    }

    /** Returns the head and a row for each link. */
    List<List<Cell>> links() {
        return table(survival.linkOutcomes(), "Lost link", Cell.of("Who can write", "worst case"));
    }

    private List<List<Cell>> table(List<Outcome> outcomes, String lost, Cell verdict) {
        List<Cell> head = new ArrayList<>(List.of(Cell.of(lost, ""), verdict));
        survival.timers().forEach(
                timers -> head.add(Cell.of("Write downtime", timers.family().name() + ": " + timers.label())));
        head.addAll(
                List.of(Cell.of("Write latency", "best leader site"), Cell.of("Write latency", "worst leader site")));
        return Stream.concat(Stream.of(head), outcomes.stream().map(this::row)).toList();
    }

    private List<Cell> row(Outcome outcome) {
        Failure failure = outcome.failure();
        List<Cell> row = new ArrayList<>(List.of(
                Cell.of(failure.sites().isEmpty() ? "No failure" : String.join(" / ", failure.sites()), ""),
                verdict(outcome)));
        if (outcome.downtimes().isEmpty()) {
            families().forEach(
                    family -> row.add(Cell.remark(outcome.survives() ? "not simulated" : "until it returns")));
            Cell latency = Cell.remark(outcome.survives() ? "not simulated" : "no writes");
            row.addAll(List.of(latency, latency));
        } else {
            outcome.downtimes().forEach(downtime -> row.add(downtime.map(SurvivalText::downtime)
                    .orElse(Cell.remark("none"))));
            row.add(latency(outcome.latencies().get(0)));
            row.add(outcome.latencies().size() == 1 ? Cell.remark("same") : latency(outcome.latencies().get(1)));
        }
        return row;
    }

    private Cell verdict(Outcome outcome) {
        if (outcome.failure().sites().isEmpty()) {
            return Cell.remark("-");
        }
        if (outcome.failure().isLink() && outcome.survives()) {
            return Cell.of(writers(outcome.failure()), "");
        }
        String text = outcome.survives() ? "yes" : outcome.failure().isLink() ? "none" : "no";
        return new Cell(text, "", Optional.of(outcome.survives() ? Status.PASS : Status.FAIL), true);
    }

    /** Returns the client sites that can write while a link is down, with the leader at its worst site. */
    private String writers(Failure link) {
        List<String> cutOff = survival.cutOff(link);
        List<String> others = survival.world().clients().stream().distinct().filter(site -> !cutOff.contains(site))
                .toList();
        if (cutOff.isEmpty()) {
            return "all";
        }
        if (others.isEmpty()) {
            return cutOff.size() == 2 ? String.join(" or ", cutOff) : "none";
        }
        if (cutOff.size() == 2) {
            return "all sites but one";
        }
        return others.size() == 1 ? "only " + others.get(0) : "all but " + cutOff.get(0);
    }

    private static Cell downtime(Sample sample) {
        return sample.isEmpty() ? Cell.remark("no stable leader") : Cell.of(Words.middle(sample), interval(sample));
    }

    private static Cell latency(Latency latency) {
        return latency.sample().isEmpty()
                ? Cell.remark("no writes with leader in " + latency.leader())
                : Cell.of(Words.middle(latency.sample()),
                        (interval(latency.sample()) + " leader in " + latency.leader()).strip());
    }

    private static String interval(Sample sample) {
        Quantile median = sample.median().orElseThrow();
        String text = Words.interval(median);
        return text.isEmpty() || median.interval().high() - median.interval().low() <= 0.01 * median.value()
                ? ""
                : "CI " + text;
    }

    /** Returns the answer on links in one sentence; empty if there is no link. */
    String linkSummary() {
        List<Outcome> links = survival.linkOutcomes();
        List<String> critical = links.stream().filter(link -> !link.survives())
                .map(link -> Words.list(link.failure().sites())).toList();
        if (!critical.isEmpty()) {
            return "Losing the link between " + Words.list(critical) + " stops all writes.";
        }
        boolean cuts = links.stream().anyMatch(link -> !survival.cutOff(link.failure()).isEmpty());
        return links.isEmpty()
                ? ""
                : "A quorum survives the loss of any one link"
                        + (cuts ? ", but clients that reach the leader over that link are cut off." : ".");
    }

    /** Names the link whose loss strands the most client sites without an election, and says what they need. */
    Optional<String> linkWarning() {
        return survival.linkOutcomes().stream().filter(Outcome::survives).map(Outcome::failure)
                .filter(link -> !survival.cutOff(link).isEmpty()
                        && !link.sites().containsAll(layout().sitesWithVoters()))
                .max(Comparator.comparingInt(link -> survival.cutOff(link).size()))
                .map(link -> "If the link " + String.join("–", link.sites()) + " fails, clients in "
                        + String.join(" or ", survival.cutOff(link)) + " cannot reach the leader until it returns,"
                        + " unless they try a third site's node and allow forwarding.");
    }

    private Optional<String> tooLarge() {
        return Optional.of("Failures are not simulated for more than " + Survival.MOST_NODES + " nodes.")
                .filter(any -> layout().nodes().size() > Survival.MOST_NODES);
    }

    String siteLegend() {
        return (omitted(Survival.MOST_SITES, layout().sites().size(), "sites") + legend(survival.siteOutcomes()))
                .strip();
    }

    String linkLegend() {
        return (omitted(Survival.MOST_LINKS, Survival.links(layout()).size(), "links")
                + legend(survival.linkOutcomes()))
                .strip();
    }

    private static String omitted(int most, int all, String noun) {
        return all <= most
                ? ""
                : "The table shows " + most + " of " + Numbers.count(all) + " " + noun
                        + ", those that involve the most votes. ";
    }

    /** Returns what the figures of a table are; empty if it has none. */
    private String legend(List<Outcome> outcomes) {
        String failovers = size(outcomes.stream().flatMap(one -> one.downtimes().stream()).flatMap(Optional::stream));
        String writes = size(outcomes.stream().flatMap(one -> one.latencies().stream()).map(Latency::sample));
        if (failovers.isEmpty() && writes.isEmpty()) {
            return "";
        }
        return "All times are simulated. Each time is the median for "
                + "the slowest client site. CI is the 95% confidence interval."
                + (failovers.isEmpty()
                        ? ""
                        : " Each downtime assumes that the leader fails (n = " + failovers + " failovers).")
                + (writes.isEmpty() ? "" : " Each latency is based on " + writes + " writes.");
    }

    private static String size(Stream<Sample> samples) {
        IntSummaryStatistics sizes = samples.mapToInt(Sample::n).filter(n -> n > 0).summaryStatistics();
        return sizes.getCount() == 0
                ? ""
                : Numbers.count(sizes.getMin())
                        + (sizes.getMax() > sizes.getMin() ? " to " + Numbers.count(sizes.getMax()) : "");
    }

    /** Returns what a reader of the link table must know about clients that are cut off; empty if none is. */
    String linkNote() {
        return survival.linkOutcomes().stream().allMatch(link -> survival.cutOff(link.failure()).isEmpty())
                ? ""
                : "If the link between two sites fails while the leader is in one of them, clients in the other site "
                        + "cannot reach the leader. The times in the table exclude these clients."
                        + (layout().sitesWithNodes().size() > 2
                                ? " If the product forwards writes, these clients can still write through a node in a "
                                        + "third site."
                                : "");
    }

    /** Returns how the figures came about, and what a large topology leaves out. */
    List<String> method() {
        List<String> texts = new ArrayList<>(List.of("Write downtime lasts from the failure until every client site "
                + "can write again. Clients that are in the lost site or cannot reach the leader are excluded. If all "
                + "of your clients were in the lost site, downtime is measured with an extra client in the new "
                + "leader's site. A downtime of \"none\" means that the failure causes no failover.",
                "The simulation does not run the products themselves. It runs Longhaul's own Raft node with each "
                        + "product's election timers. A real product may need extra time after an election before it "
                        + "serves writes. Each write latency includes an assumed "
                        + Numbers.duration(FailureSimulation.PROCESSING)
                        + " for disk syncs and processing. Slow disks add more."));
        long clients = survival.world().clients().stream().distinct().count();
        if (clients > Survival.MOST_CLIENTS) {
            texts.add("The simulation has the " + Survival.MOST_CLIENTS + " farthest of " + clients + " client sites.");
        }
        tooLarge().ifPresent(texts::add);
        return texts;
    }
}
