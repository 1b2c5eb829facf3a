package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.tool.advice.FamilyText.Row;
import dev.longhaul.chaos.tool.advice.TunedProduct.Choice;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.RegionPair;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.run.Pauses;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The election timeouts that {@code longhaul advise} recommends for a topology, with their details for the page.
 *
 * @param families empty if the layout cannot fail over with any setting, or is too large to simulate
 */
record TimeoutAdvice(World world, List<FamilyAdvice> families) {
    private static final int LEAST_VOTES = 3;
    /** The simulation starts its nodes one by one, and gives up after a minute. */
    private static final int MOST_NODES = 60;

    /** @param own the user's setting, if the only family is their product's */
    static TimeoutAdvice of(World world, Screening screening, boolean aggressive, List<ProductFamily> families,
            Optional<Choice> own) {
        return new TimeoutAdvice(world, families.parallelStream().filter(any -> canSimulate(world))
                .map(family -> new TimeoutSearch(family, screening, rtt(world), aggressive, own).run()).toList());
    }

    static boolean canSimulate(World world) {
        return noFailover(world).isEmpty() && world.nodes().size() <= MOST_NODES;
    }

    /** @param name what sentences call the user's setting */
    TimeoutAdvice naming(String name) {
        return new TimeoutAdvice(world, families.stream().map(family -> family.naming(name)).toList());
    }

    /** Non-voters never start an election, so their distance does not bear on the timeouts. */
    static long rtt(World world) {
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

    /** Why there is no advice on timeouts. */
    Optional<String> obstacle() {
        return noFailover(world)
                .map(why -> "No timeout setting can give this layout a failover: " + why
                        + ". Change the layout first, then run 'longhaul advise' again.")
                .or(() -> Optional.of("Timeouts are not simulated for more than " + MOST_NODES + " nodes.")
                        .filter(any -> !canSimulate(world)));
    }

    private List<String> method() {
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
        if (!world.exposure().observed().isEmpty()) {
            texts.add("The observed count rules out its own and shorter timeouts if it exceeds one election a day."
                    + " Otherwise, shorter ones need a forecast.");
        }
        texts.add("Timeouts below yours or the default need a forecast from measured silences that shows less"
                + " downtime, or --aggressive.");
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

    /** @param answers one for each family */
    void addTo(Section section, List<Recommendation> answers) {
        for (int at = 0; at < families.size(); at++) {
            FamilyText text = new FamilyText(families.get(at));
            Recommendation answer = answers.get(at);
            section.heading(text.heading()).text(new Prose().strong(Words.sentence(answer.answer()) + "."));
            if (!answer.changes().isEmpty()) {
                section.code(String.join("\n", answer.changes()));
            }
            section.grid(grid(text.rows())).grid(grid(new OutlookText(families.get(at))));
            Stream.concat(answer.details().stream().map(Statement::text), text.findings().stream()).distinct()
                    .forEach(section::text);
            section.list(text.consequences().stream().map(Prose::of).toList());
            section.note("Sources: " + String.join(", ", text.sources()));
        }
        obstacle().ifPresentOrElse(section::text, () -> method().forEach(section.heading("The checks")::text));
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
