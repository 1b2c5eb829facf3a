package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.product.tuning.PreVote;
import dev.longhaul.chaos.tool.advice.SettingFigures.Kind;
import dev.longhaul.chaos.tool.advice.Statement.Part;
import dev.longhaul.chaos.tool.advice.Statement.Weight;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Joins the advice for all topologies into the answers, their reasons and the next step. */
final class AnswerText {
    static final String TIMEOUTS = "Timeouts for ";

    private final AdviceRequest request;
    private final List<TopologyAdvice> topologies;
    private final List<Statement> statements = new ArrayList<>();

    /** One product in one topology. */
    private record Case(TopologyAdvice topology, Recommendation advice) {}

    private AnswerText(AdviceRequest request, List<TopologyAdvice> topologies) {
        this.request = request;
        this.topologies = topologies;
    }

    /** The most urgent answer comes first. */
    static List<Statement> of(AdviceRequest request, List<TopologyAdvice> topologies) {
        AnswerText text = new AnswerText(request, topologies);
        request.settings().ifPresent(text::addRules);
        List<TopologyAdvice> own = topologies.stream().filter(one -> !one.example()).toList();
        request.settings().ifPresent(text::addPreVote);
        topologies.stream().flatMap(one -> one.dcs().flatMap(Dcs::fragility).stream())
                .forEach(text::addFragileDcs);
        own.stream().filter(one -> !one.criticalSites().isEmpty()).forEach(text::addLayout);
        request.settings().ifPresent(text::addReplicaWait);
        text.cases().map(one -> one.advice().product()).distinct().toList().forEach(text::addTimeouts);
        own.stream().filter(one -> one.criticalSites().isEmpty()).forEach(text::addLayout);
        topologies.forEach(text::addSimulation);
        text.addNextStep();
        return text.statements.stream().distinct().toList();
    }

    private Stream<Case> cases() {
        return topologies.stream().flatMap(one -> one.recommendations().stream().map(advice -> new Case(one, advice)));
    }

    private String where(TopologyAdvice topology) {
        return topologies.size() == 1 ? "" : topology.world().name();
    }

    private void addRules(CurrentSettings settings) {
        if (settings.breaksRules()) {
            boolean advised = cases().anyMatch(one -> one.advice().recommended().isPresent())
                    && cases().map(one -> one.advice().result().values()).distinct().count() == 1;
            statements.add(Statement.of(Part.ANSWER, (settings.timeouts().isEmpty()
                    ? settings.tuning().title() + " does not start with your settings."
                    : (settings.assumed().isEmpty() ? "Your" : "The assumed") + " timeouts break the rules of "
                            + settings.tuning().title() + "."),
                    advised ? List.of() : settings.changes(settings.fixes())));
            statements
                    .add(Statement.of(Part.REASON, String.join(" ", settings.tuning().violations(settings.values()))));
        }
    }

    private void addLayout(TopologyAdvice topology) {
        LayoutText layout = new LayoutText(topology.layout());
        Weight weight = topologies.size() == 1 || !topology.criticalSites().isEmpty() ? Weight.ESSENTIAL : Weight.LOW;
        List<String> changes = topology.lacksDcsSites() ? List.of() : layout.changes();
        statements.add(Statement.of(Part.ANSWER, topology.headline(request.settings()) + "."
                + changes.stream().findFirst().map(fix -> " " + fix).orElse("")).about(where(topology))
                .weighing(weight));
        // The reason names sites, which are a guess for a DCS that the headline describes by its size.
        if (!layout.reason().isEmpty() && topology.dcs().flatMap(Dcs::headline).isEmpty()) {
            statements.add(Statement.of(Part.REASON, layout.reason()).about(where(topology)).weighing(Weight.HIGH));
        }
        topology.dcs().flatMap(Dcs::crowding).ifPresent(text -> statements
                .add(Statement.of(Part.REASON, text).about(where(topology)).weighing(Weight.ESSENTIAL)));
        topology.simulation().flatMap(one -> new SurvivalText(one.survival()).linkWarning())
                .ifPresent(text -> addCaveat(topology, text));
    }

    private void addFragileDcs(String consequence) {
        statements.add(Statement.of(Part.ANSWER, "The DCS is a single point of failure."));
        statements.add(Statement.of(Part.ANSWER, consequence));
    }

    private void addReplicaWait(CurrentSettings settings) {
        topologies.stream().flatMap(topology -> ReplicaWait.of(settings, topology).stream()).findFirst()
                .ifPresent(wait -> statements.addAll(wait.statements()));
    }

    private void addPreVote(CurrentSettings settings) {
        settings.preVote().filter(PreVote::isOff).ifPresent(preVote -> {
            boolean upgrade = preVote.setting().isEmpty();
            statements.add(Statement.of(Part.ANSWER, upgrade
                    ? "First upgrade to version " + preVote.since() + " or later, which has pre-vote."
                    : "First turn on pre-vote" + (preVote.state() == PreVote.State.TOO_OLD
                            ? ", or upgrade to version " + preVote.since() + " or later."
                            : "."),
                    upgrade ? List.of() : List.of(settings.file().orElseThrow().reading().preVoteChange())));
            statements.add(Statement.of(Part.REASON, "Without pre-vote, a follower that returns from a partition or a"
                    + " stall deposes a healthy leader."));
        });
    }

    /** Of several topologies, the one that needs the longest timeouts gives the reasons. */
    private void addTimeouts(String product) {
        List<Case> cases = cases().filter(one -> one.advice().product().equals(product)).toList();
        Case lead = cases.stream().max(Comparator.comparingLong((Case one) -> one.advice().result().timeout())
                .thenComparingLong(one -> TimeoutAdvice.rtt(one.topology().world()))).orElseThrow();
        boolean same = cases.stream().allMatch(one -> one.advice().answer().equals(lead.advice().answer()));
        statements.add(Statement.of(Part.ANSWER,
                TIMEOUTS + product + ": " + (same ? lead.advice().answer() : "they depend on the sites") + ".",
                same ? lead.advice().changes() : List.of()));
        if (topologies.size() > 1) {
            cases.forEach(one -> statements.add(Statement.of(Part.TOPOLOGY, line(one, same)).weighing(Weight.HIGH)));
        }
        String scope = Stream.of(lead.topology().recommendations().size() > 1 ? product : "", where(lead.topology()))
                .filter(part -> !part.isEmpty()).collect(Collectors.joining(" in "));
        for (Statement detail : lead.advice().details()) {
            // An example has no sites to record, and its distance is not the user's problem.
            if (detail.part() == Part.NEXT && !lead.topology().example()) {
                statements.add(detail);
            } else if (detail.part() != Part.NEXT && (detail.part() != Part.CAVEAT || detail.weight() != Weight.LOW
                    || !request.options().isEmpty())) {
                statements.add(detail.about(scope));
            }
        }
    }

    private static String line(Case one, boolean same) {
        SettingFigures result = one.advice().result();
        String rtt = Numbers.duration(TimeoutAdvice.rtt(one.topology().world()));
        return one.topology().world().name() + " (" + (one.topology().example() ? "example, " : "") + "RTT up to " + rtt
                + "): "
                + Stream.concat(
                        Stream.of(one.advice().answer())
                                .filter(any -> !same || result.get(Kind.DOWNTIME_PER_KILL_MS).isEmpty()),
                        result.get(Kind.DOWNTIME_PER_KILL_MS).stream()
                                .map(downtime -> downtime.text() + " of downtime per leader kill"))
                        .reduce((first, second) -> first + "; " + second).orElseThrow();
    }

    private void addSimulation(TopologyAdvice topology) {
        topology.simulation().ifPresent(simulation -> {
            simulation.timeouts().obstacle()
                    .ifPresent(text -> statements.add(Statement.of(Part.ANSWER, text).about(where(topology))));
            new SurvivalText(simulation.survival()).warnings().forEach(text -> addCaveat(topology, text));
        });
        new NetworkText(topology.world()).warning().filter(any -> topology.simulation().isPresent())
                .ifPresent(text -> addCaveat(topology, text));
    }

    private void addCaveat(TopologyAdvice topology, String text) {
        statements.add(Statement.of(Part.CAVEAT, text).about(where(topology)).weighing(Weight.HIGH));
    }

    private void addNextStep() {
        Optional<CurrentSettings> settings = request.settings();
        if (topologies.stream().allMatch(TopologyAdvice::example)) {
            statements.add(Statement.of(Part.NEXT, "For your own sites, add --sites or --regions FILE, as in:",
                    List.of("longhaul advise" + settings.map(CurrentSettings::arguments).orElse("")
                            + " --sites aws:eu-central-1,aws:eu-west-1,aws:eu-west-3")));
        }
        boolean changes = cases().anyMatch(one -> !one.advice().changes().isEmpty());
        settings.filter(own -> own.file().filter(file -> file.reading().isOperated()).isEmpty())
                .map(own -> own.tuning().note()).filter(note -> !note.isEmpty()).ifPresent(note -> statements
                        .add(Statement.of(Part.CAVEAT, note).weighing(changes ? Weight.ESSENTIAL : Weight.LOW)));
        if (settings.isEmpty()) {
            statements.add(Statement.of(Part.NEXT, "To check your own settings, add your product's configuration file,"
                    + " as in 'longhaul advise vault.hcl" + request.options() + "'.").weighing(Weight.HIGH));
        } else {
            statements.add(test(settings.get()).weighing(request.options().isEmpty() ? Weight.LOW : Weight.ESSENTIAL));
            settings.get().file().ifPresent(file -> file.reading().untested()
                    .forEach(text -> statements.add(Statement.of(Part.NEXT, text).weighing(Weight.LOW))));
        }
    }

    private Statement test(CurrentSettings settings) {
        List<Map<String, Long>> recommended = cases().filter(one -> !one.advice().changes().isEmpty())
                .map(one -> one.advice().result().values()).distinct().toList();
        List<Map<String, Long>> others = recommended.isEmpty()
                ? cases().flatMap(one -> one.advice().shorter().stream()).distinct().toList()
                : recommended;
        boolean refused = settings.timeouts().isEmpty();
        List<String> keys = topologies.stream().flatMap(one -> one.refusedRoles().stream()).distinct()
                .map(role -> role == NodeRole.WITNESS ? "'witnesses'" : "'nonVoters'").toList();
        String start = !keys.isEmpty()
                ? "Remove " + Words.list(keys) + " from the topology, and test"
                : refused ? "After the change, test" : "Test";
        return Statement.of(Part.NEXT, start + " your settings" + (refused || others.isEmpty()
                ? ""
                : recommended.isEmpty() ? " and the shorter ones" : " and the recommended ones") + " on real nodes:",
                List.of(settings.command(request.options(), refused ? List.of() : others)));
    }
}
