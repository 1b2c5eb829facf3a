package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.Disruptions;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.downtime.Cause;
import dev.longhaul.results.figure.downtime.Downtime;
import dev.longhaul.results.figure.downtime.Outage;
import dev.longhaul.results.figure.downtime.SlowPeriod;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The sentences for what a median downtime does not show, shared by the console, the pages and the findings. */
public record TimelineText(Facts facts, Cell cell) {
    /** Shorter outages after a heal, and shorter slow periods, appear only in the report's table. */
    private static final long NOTABLE_OUTAGE = 1_000_000_000;
    private static final long NOTABLE_SLOWDOWN = 10_000_000_000L;
    private static final double NOTABLE_ERRORS = 0.005;
    private static final int MIN_ERRORS = 5;

    /** Returns the warnings about the configurations of the first screen. */
    public static List<String> warnings(Facts facts) {
        return facts.featured().stream().map(one -> new TimelineText(facts, one.cell()))
                .flatMap(text -> Stream.concat(text.deadPod().stream(), text.cautions())).toList();
    }

    /** Returns the cause of a lasting partial outage and its remedy, as a warning. */
    public Optional<String> deadPod() {
        return DeadPod.of(facts, cell).map(DeadPod::text).map(this::named);
    }

    /** Returns the other warnings about this configuration. */
    public Stream<String> cautions() {
        return cautionsWithoutName().map(this::named);
    }

    public Stream<String> cautionsWithoutName() {
        return Stream.concat(new OutageText(facts, cell).cautions(),
                Stream.of(unrecovered(), exit(), search(), incidental(any -> !cell.own()), spuriousElections(),
                        afterHeal(), unexplained(), discarded(), degraded(), background(), missedLeader(),
                        new LoadText(facts, cell).warning()).flatMap(Optional::stream));
    }

    /** Returns what is worth knowing about this configuration's outages, but no warning. */
    public Stream<String> notes() {
        return new OutageText(facts, cell).notes().map(this::named);
    }

    private String named(String sentence) {
        return facts.analysis.cells().size() == 1
                ? sentence
                : (facts.products() ? facts.name(cell) : facts.label(cell)) + ": " + sentence;
    }

    /** Returns the clauses that a title must not leave out. */
    static List<String> title(Facts facts) {
        // The title of these suites gives a figure instead of the verdict.
        Optional<String> unrecovered = facts.featured().stream()
                .flatMap(one -> facts.figures(one.cell()).disruptions().unrecovered().stream()).map(TrialRecord::kind)
                .filter(kind -> kind.movesData() || kind.measuresApplication()).findFirst()
                .map(kind -> "a cluster did not recover in its " + kind.label() + " trial");
        Optional<String> unexplained = facts.featured().stream()
                .map(one -> facts.figures(one.cell()).get(Figures.UNEXPLAINED_OUTAGE).times())
                .filter(times -> !times.isEmpty()).max(Comparator.comparingLong(Sample::longest))
                .map(longest -> "an outage of " + Words.longest(longest) + " has no known cause");
        return Stream.concat(unrecovered.stream(), unexplained.stream()).toList();
    }

    /** Returns "after the heal". */
    public static String cause(Cause cause) {
        return switch (cause.type()) {
            case FAULT -> "after the fault";
            case HEAL -> "after the heal";
            case STEP -> "after an operator step";
            case ISOLATION -> "in an isolated region";
            case HOST -> "while the host or Longhaul was busy";
            case START -> "during the warm-up";
            case UNKNOWN -> "without a known cause";
        };
    }

    /** Returns "13.3 s", or "10.1 s to 13.3 s" if Longhaul or its host may explain a part of the wait. */
    public static String bounds(Wait wait) {
        String most = Words.longest(wait.upperBound());
        if (Numbers.duration(wait.least()).equals(Numbers.duration(wait.most()))) {
            return most;
        }
        return (wait.least() == 0 ? "up" : Numbers.duration(wait.least())) + " to " + most;
    }

    private Disruptions seen() {
        return facts.figures(cell).disruptions();
    }

    private static String what(Outage outage) {
        String requests = outage.kind() == Probe.Kind.OLD_READ
                ? "read outage of old secrets"
                : outage.kind().name().toLowerCase(Locale.ROOT) + " outage";
        return (outage.kind() == Probe.Kind.UPDATE ? "An " : "A ") + requests + " of " + bounds(outage.length())
                + outage.partial().map(failed -> " (" + ProbeText.partial(failed) + ")").orElse("")
                + ProbeText.reason(outage);
    }

    /** Returns "30% of reads failed for 90 s", if the longest of these downtimes was a partial outage. */
    public Optional<String> partial(Sample downtimes) {
        return seen().trials().stream().flatMap(trial -> trial.regions().stream())
                .filter(region -> region.connected().filter(wait -> wait.least() == downtimes.longest()).isPresent())
                .findFirst().flatMap(Downtime.Region::worst)
                .flatMap(outage -> outage.partial().map(failed -> Numbers.percent(failed.share()) + " of "
                        + ProbeText.requests(outage.kind()) + " from " + outage.client() + " failed for "
                        + Words.longest(downtimes) + ProbeText.reason(outage)));
    }

    public Optional<String> afterHeal() {
        List<Outage> late = seen().outages(Cause.Type.HEAL).stream()
                .filter(outage -> outage.length().least() >= NOTABLE_OUTAGE).toList();
        return late.stream().findFirst().map(worst -> what(worst) + " began "
                + Numbers.duration(Math.max(0, worst.span().from() - worst.cause().t())) + " after the heal"
                + seen().trial(worst.cause()).map(trial -> " (" + facts.trial(trial) + ")").orElse("") + ". "
                + Words.count(late.stream().map(one -> one.cause().trial()).distinct().count(), "trial", "trials")
                + " had an outage after a heal.");
    }

    /** Names the longest outage of a tolerance search, if it may have missed the RTO. */
    public Optional<String> search() {
        return seen().searches().stream().findFirst().filter(worst -> worst.excess().most() > rto())
                .map(worst -> "A " + (worst.disturbance().nature().cuts() ? "silence" : "disturbance") + " of "
                        + Numbers.duration(worst.disturbed().length()) + " caused an outage of "
                        + bounds(worst.outage().length())
                        + (facts.isForCommittee() ? "." : " (trial " + worst.trial().trial() + ", tolerance search)."));
    }

    /** Names the longest outage in some trials that do not measure downtime, if it may have missed the RTO. */
    public Optional<String> incidental(Predicate<TrialKind> kinds) {
        return seen().incidental().stream().filter(one -> kinds.test(one.trial().kind())).findFirst()
                .filter(worst -> worst.length().most() > rto()).map(worst -> "Clients had an outage of "
                        + bounds(worst.length()) + " (" + facts.trial(worst.trial()) + ").");
    }

    public Optional<String> unrecovered() {
        return seen().unrecovered().stream().findFirst()
                .map(trial -> "The cluster did not recover (" + facts.trial(trial) + ")"
                        + (facts.isForCommittee() ? "." : ": " + trial.problem() + "."));
    }

    public Optional<String> exit() {
        List<RunEvent.Exited> exits = seen().exits();
        return exits.stream().findFirst()
                .map(first -> Words.sentence(FaultText.node(first.node(), facts.world(cell.world()).orElseThrow(),
                        facts.header().system(cell).map(SystemRecord::services).orElse(List.of())))
                        + " exited unexpectedly with "
                        + first.status() + ", " + Numbers.duration(first.t()) + " into the run"
                        + (exits.size() == 1 ? "." : " (the first of " + Numbers.count(exits.size()) + " exits).")
                        + (first.error().isEmpty() ? "" : " Last error: " + first.error()));
    }

    /** The limit on spurious elections is no default objective for a product, so they would pass unmentioned. */
    public Optional<String> spuriousElections() {
        return Optional.of(facts.figures(cell).get(Figures.SPURIOUS_ELECTIONS))
                .filter(elections -> !cell.own() && elections.count() > 0)
                .map(elections -> Words.count(elections.count(), "election", "elections")
                        + " replaced a healthy leader in "
                        + Numbers.duration(elections.total()) + " without a fault.");
    }

    private long rto() {
        return facts.evaluation().assessment(cell).goals().service();
    }

    public Optional<String> unexplained() {
        return seen().outages(Cause.Type.UNKNOWN).stream().findFirst()
                .map(worst -> what(worst) + " has no known cause. It began "
                        + Numbers.duration(worst.span().from()) + " into the run, in " + worst.client() + ".");
    }

    /** Names the worst discarded trial if it may have missed the RTO, or was worse than every valid trial. */
    public Optional<String> discarded() {
        Function<Downtime, Wait> wait = trial -> trial.longest().orElse(Wait.ZERO);
        long valid = seen().trials().stream().filter(one -> one.trial().valid())
                .mapToLong(one -> wait.apply(one).most()).max().orElse(0);
        long limit = Math.min(rto(), valid + NOTABLE_OUTAGE);
        return seen().trials().stream().filter(one -> !one.trial().valid() && wait.apply(one).most() > limit)
                .max(Comparator.comparingLong(one -> wait.apply(one).most()))
                .map(worst -> (worst.trial().cause().finished() ? "A discarded" : "An unfinished")
                        + " trial had a downtime of " + bounds(wait.apply(worst)) + " ("
                        + facts.trial(worst.trial()) + "). It still counts toward the RTO and the ranking.");
    }

    public Optional<String> degraded() {
        return slowest()
                .map(slow -> "Latency stayed degraded for " + Words.longest(slow.length()) + " " + cause(slow.cause())
                        + seen().trial(slow.cause()).map(trial -> " (" + facts.trial(trial) + ")").orElse("") + ": "
                        + (slow.writes() ? "writes" : "reads") + " from " + slow.client() + " took "
                        + Numbers.duration(slow.latency()) + " (median). " + leaderMove().orElse("")
                        + "This does not count as downtime.");
    }

    /** Says where the leader went, if it ended the longest slow period in another region than before the fault. */
    public Optional<String> leaderMove() {
        return slowest().flatMap(slow -> seen().trial(slow.cause())
                .flatMap(trial -> leaderRegion(trial, trial.phases().from())
                        .flatMap(before -> leaderRegion(trial, slow.span().to()).filter(after -> !after.equals(before))
                                .map(after -> "The leader had moved from " + before + " to " + after + ". "))));
    }

    private Optional<SlowPeriod> slowest() {
        return seen().slowPeriods().stream().findFirst().filter(slow -> slow.span().length() >= NOTABLE_SLOWDOWN);
    }

    private Optional<String> leaderRegion(TrialRecord trial, long time) {
        return facts.analysis.run().events().stream()
                .filter(event -> event instanceof RunEvent.RoleChanged change && change.role() == Role.Leader
                        && event.cluster().equals(trial.cluster()) && event.t() <= time)
                .max(Comparator.comparingLong(RunEvent::t))
                .flatMap(event -> facts.world(cell.world()).map(world -> world.nodes().get(event.node())));
    }

    public Optional<String> background() {
        return Optional.of(facts.figures(cell).get(Figures.BACKGROUND_ERRORS))
                .filter(errors -> errors.count() >= Math.max(MIN_ERRORS, NOTABLE_ERRORS * errors.total()))
                .map(errors -> Numbers.percent((double) errors.count() / errors.total())
                        + " of requests fail without a fault (" + Numbers.count(errors.count()) + " of "
                        + Numbers.count(errors.total()) + " probes). This does not count as downtime.");
    }

    private Optional<String> missedLeader() {
        List<String> faults = facts.figures(cell).result().targets().missedLeader().stream().map(ServiceText::kind)
                .toList();
        return faults.stream().findAny()
                .map(any -> "No valid " + Words.list(faults) + " hit the leader, so the worst case may be untested.");
    }
}
