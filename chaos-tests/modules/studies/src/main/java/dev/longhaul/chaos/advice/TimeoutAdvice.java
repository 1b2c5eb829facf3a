package dev.longhaul.chaos.advice;

import dev.longhaul.chaos.advice.FamilyText.Row;
import dev.longhaul.chaos.advice.ProductFamily.Snippet;
import dev.longhaul.chaos.advice.TunedProduct.Choice;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.RegionPair;
import dev.longhaul.regions.World;
import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.measure.Pauses;
import dev.longhaul.results.report.page.Grid;
import dev.longhaul.results.report.page.Prose;
import dev.longhaul.results.report.page.Section;
import dev.longhaul.results.report.page.Value;
import dev.longhaul.results.report.page.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The election timeouts that {@code longhaul advise} recommends for a topology, for the console and for the page.
 *
 * @param families empty if the layout cannot fail over with any setting, or is too large to simulate
 * @param withSnippets false if the advice on a user's file says what to change
 */
record TimeoutAdvice(World world, List<FamilyAdvice> families, boolean withSnippets) {
    private static final int LEAST_VOTES = 3;
    /** The simulation starts its nodes one by one, and gives up after a minute. */
    private static final int MOST_NODES = 60;

    /** Simulates the settings of every product family. */
    static TimeoutAdvice of(World world, Screening screening, boolean aggressive) {
        return of(world, screening, aggressive, ProductFamily.all(), Optional.empty());
    }

    /** @param own the user's setting, if the only family is their product's */
    static TimeoutAdvice of(World world, Screening screening, boolean aggressive, List<ProductFamily> families,
            Optional<Choice> own) {
        boolean simulated = noFailover(world).isEmpty() && world.nodes().size() <= MOST_NODES;
        return new TimeoutAdvice(world, families.parallelStream().filter(any -> simulated)
                .map(family -> new TimeoutSearch(family, screening, rtt(world), aggressive, own).run()).toList(),
                own.isEmpty());
    }

    List<Snippet> snippets(FamilyText text) {
        return withSnippets ? text.snippets() : List.of();
    }

    /** Non-voters never start an election, so their distance does not bear on the timeouts. */
    private static long rtt(World world) {
        List<Integer> voting = world.votingNodes();
        return world.nodeLinks().stream()
                .filter(link -> voting.contains(link.from().index()) && voting.contains(link.to().index()))
                .mapToLong(world::roundTrip).max().orElse(0);
    }

    private static Optional<String> noFailover(World world) {
        int votes = world.votingNodes().size();
        if (votes < LEAST_VOTES) {
            return Optional.of("with " + Words.count(votes, "voting node", "voting nodes")
                    + ", no quorum remains when the leader fails");
        }
        return world.nodesWith(NodeRole.VOTER).size() == 1
                ? Optional.of("only one node can become leader")
                : Optional.empty();
    }

    private List<String> method() {
        Optional<String> noFailover = noFailover(world);
        if (noFailover.isPresent()) {
            return List.of("No timeout setting can give this layout a failover: " + noFailover.get()
                    + ". Change the layout first, then run 'longhaul advise' again.");
        }
        if (world.nodes().size() > MOST_NODES) {
            return List.of("Timeouts are not simulated for more than " + MOST_NODES + " nodes.");
        }
        List<String> texts = new ArrayList<>(List.of("A setting passes if every leader kill ends in a failover, writes "
                + "resume, no spurious election occurs, and the leader survives a " + Numbers.duration(Pauses.USUAL)
                + " pause. The longest RTT between voting nodes is " + Numbers.duration(rtt(world)) + "."));
        world.nodeLinks().stream().max(Comparator.comparingDouble(this::pingLoss)).filter(link -> pingLoss(link) > 0)
                .ifPresent(link -> texts.add(loss(link)));
        boolean exposed = !world.exposure().disturbances().isEmpty();
        if (exposed) {
            texts.add("A setting also fails if the topology's disturbances cause over one election a day more than "
                    + "with the most tolerant setting.");
        }
        texts.add("Timeouts below yours or the default need a forecast that shows less downtime, or --aggressive.");
        texts.add(Words.SIMULATED_RATES);
        texts.add(OutlookText.legend(exposed));
        List<String> missing = Stream.of(world.jitterShare() == 0 ? "jitter" : "",
                world.episodes().perHour() == 0 ? "latency spikes" : "").filter(name -> !name.isEmpty()).toList();
        if (!missing.isEmpty()) {
            texts.add("This topology has no " + String.join(" and no ", missing)
                    + ", so a real network may cause more elections than the simulation.");
        }
        return texts;
    }

    private double pingLoss(LinkId link) {
        return world.roundTripLoss(new RegionPair(world.region(link.from()), world.region(link.to())));
    }

    private String loss(LinkId worst) {
        return "The simulation includes packet loss of up to " + Numbers.percent(pingLoss(worst))
                + " per round trip, between " + world.region(worst.from()) + " and " + world.region(worst.to())
                + ". Lost packets also delay writes, and no timeout setting changes that.";
    }

    /** One sentence for each product family, or why there is no advice. */
    List<String> answers() {
        return families.isEmpty()
                ? method().subList(0, 1)
                : families.stream().map(family -> new FamilyText(family).recommendation()).toList();
    }

    /** Warns of a count of elections that fits no product family. */
    Optional<String> warning() {
        return Optional.of("The topology's 'observed' count is not used. Name your product in 'observed.system', and"
                + " give timeouts that it supports.")
                .filter(any -> !world.exposure().observed().isEmpty() && !families.isEmpty()
                        && families.stream().allMatch(family -> family.observed().isEmpty()));
    }

    /** Writes the whole advice into a section of the page. */
    void addTo(Section section) {
        warning().ifPresent(text -> section.warning(Prose.of(text)));
        for (FamilyAdvice family : families) {
            FamilyText text = new FamilyText(family);
            section.heading(text.heading()).text(new Prose().strong(text.recommendation()));
            List<String> reasons = text.reasons();
            reasons.forEach(section::text);
            text.warnings().forEach(warning -> section.warning(Prose.of(warning)));
            snippets(text).forEach(snippet -> section.text(snippet.instruction()).code(snippet.text()));
            section.grid(grid(text.rows())).grid(grid(new OutlookText(family)));
            text.findings().stream().filter(finding -> !reasons.contains(finding)).forEach(section::text);
            section.list(text.consequences().stream().map(Prose::of).toList());
            section.note("Sources: " + String.join(", ", text.sources()));
        }
        section.heading("The checks");
        method().forEach(section::text);
    }

    private static Grid grid(List<Row> rows) {
        Grid grid = new Grid(List.of(Value.of("Setting"), Value.of("Median time to leader"),
                Value.of("Spurious elections").note("without disturbances"), Value.of("Checks"))).bars();
        rows.forEach(row -> grid.row(List.of(Value.of(row.name()).note(row.setting()).highlight(row.recommended()),
                Value.median(row.timeToLeader()).note(row.p99()), Value.of(row.elections()),
                Value.of(row.status().label()).status(row.status()))));
        return grid;
    }

    private static Grid grid(OutlookText outlooks) {
        List<List<String>> rows = outlooks.table();
        Grid grid = new Grid(rows.get(0).stream().map(Value::of).toList()).compact();
        for (int i = 1; i < rows.size(); i++) {
            grid.row(Stream.concat(Stream.of(Value.of(rows.get(i).get(0)).highlight(outlooks.isRecommended(i - 1))),
                    rows.get(i).stream().skip(1).map(Value::of)).toList());
        }
        return grid;
    }
}
