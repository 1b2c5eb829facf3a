package dev.longhaul.results.report.decision;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.decision.Choice;
import dev.longhaul.results.decision.Choice.Status;
import dev.longhaul.results.decision.Goals;
import dev.longhaul.results.decision.ManualWork;
import dev.longhaul.results.decision.RegionTraffic;
import dev.longhaul.results.decision.Withdrawn;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.measure.Verdict;
import dev.longhaul.results.measure.WriteLatency;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.report.page.Backends;
import dev.longhaul.results.report.page.ChoiceNames;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.Prose;
import dev.longhaul.results.report.page.VerdictWords;
import dev.longhaul.results.report.page.Words;
import dev.longhaul.results.report.page.WritePlaces;
import dev.longhaul.results.report.section.Unserved;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** What was found of a choice, in the words of whoever decides. */
@API(status = API.Status.INTERNAL)
public final class DecisionWords {
    /** The ways of losing the active node that are judged. */
    public static final List<TrialKind> LOSSES = List.of(TrialKind.KILL, TrialKind.REGION_LOSS, TrialKind.CUT_OFF);

    /** As clouds bill traffic between their regions. */
    private static final int HOURS_A_MONTH = 730;

    private DecisionWords() {
    }

    /**
     * Whether its verdict is that it does not work here. That no leader was seen is no such thing where clients were served: after most failures, or
     * at all by a system of which no node was ever seen to lead.
     */
    public static boolean broken(Choice choice, Goals goals) {
        long served = choice.outages().stream().filter(outage -> outage.all().censoredCount() == 0).count();
        if (2 * served > choice.outages().size()
                && choice.cell().verdict().deciding().metric() == Verdict.Metric.LEADER_FOUND) {
            return false;
        }
        boolean unseen = choice.cell().verdict().deciding().metric() == Verdict.Metric.LEADER_FOUND
                || choice.cell().verdict().deciding().metric() == Verdict.Metric.LEADERLESS_SHARE;
        return Facts.rejected(choice.cell())
                && !(unseen && !choice.seenToLead() && choice.service(TrialKind.KILL, goals) != Status.OPEN);
    }

    /** Whose time is told. */
    public static String longest(RunHeader run) {
        return Backends.installation(run) ? "to the client that waited longest" : "in the region that waited longest";
    }

    /** The limits as a sentence. */
    public static String limits(Goals goals) {
        LongFunction<String> time = Numbers::duration;
        return "Your limits: clients are served again within " + time.apply(goals.service()) + " of a failure; "
                + (goals.loss() == 0
                        ? "no acknowledged write is lost"
                        : "of acknowledged writes at most the last " + time.apply(goals.loss()) + " are lost")
                + "; a revoked token and the old value of a replaced secret are refused everywhere "
                + (goals.revocation() == 0 ? "at once" : "within " + time.apply(goals.revocation())) + ".";
    }

    /** What people and lines between regions have to do, a line each. */
    public static List<String> effort(Choice choice) {
        List<String> lines = new ArrayList<>();
        for (ManualWork work : choice.effort().work()) {
            lines.add(Words.count(work.most(), "manual step", "manual steps") + " " + after(choice, work.fault()) + ", "
                    + Words.middle(work.time()) + (work.undone() == 0 ? "" : "; " + work.undone() + " failed"));
        }
        if (lines.isEmpty() && !choice.gaps().isEmpty()) {
            lines.add("no manual step");
        }
        RegionTraffic traffic = choice.effort().traffic();
        traffic.idle().ifPresent(idle -> lines.add(Numbers.bytes(idle * HOURS_A_MONTH)
                + " a month between regions when idle"
                + (traffic.write().isPresent()
                        ? ", and " + Numbers.bytes(traffic.write().getAsDouble()) + " a write"
                        : "")));
        return lines;
    }

    public static String after(Choice choice, TrialKind fault) {
        boolean any = choice.cell().leaderless();
        return switch (fault) {
            case KILL -> any ? "after a node died" : "after the active node died";
            case REGION_LOSS -> any ? "after a region was lost" : "after the active node’s region was lost";
            case CUT_OFF -> any ? "after a node was cut off" : "after the active node was cut off";
            case QUIET, WRITES -> "without any fault";
            default -> "after a " + Words.kind(fault);
        };
    }

    public static String name(Withdrawn withdrawn) {
        return switch (withdrawn.thing()) {
            case "token" -> "revoked token";
            case "local" -> "old value, if clients ask for a node’s own copy";
            default -> "old value of a secret";
        };
    }

    /** "for up to 80 ms", "still after 20 s", "refused at once". */
    public static String honoured(Withdrawn withdrawn) {
        Sample sample = withdrawn.honoured();
        return sample.censoredCount() > 0
                ? "still after " + Numbers.duration(sample.censored().max().orElseThrow())
                : sample.max().filter(most -> most == 0).isPresent()
                        ? "refused at once"
                        : "for up to " + Numbers.duration(sample.max().orElse(0L));
    }

    /** One sentence for the appendix: how long a system serves nobody, and what a write takes. */
    public static Prose summary(RunHeader run, Choice choice) {
        Prose prose = new Prose().strong(new ChoiceNames(run).of(choice.cell().cell())).text(": ");
        boolean any = choice.cell().leaderless();
        Optional<Sample> killed = choice.downtime(TrialKind.KILL, true);
        Optional<Sample> cut = choice.downtime(TrialKind.CUT_OFF, true);
        killed.ifPresent(times -> prose.text("no writes for ").figure(typical(times), "losing")
                .text((any ? " after a node is killed (" : " after its leader is killed (") + seen(times)
                        + worst(choice, TrialKind.KILL) + ")"));
        cut.ifPresent(times -> prose.text(killed.isPresent() ? ", " : "no writes for ")
                .figure(typical(times), "losing")
                .text((any ? " after one is cut off (" : " after it is cut off (") + seen(times)
                        + worst(choice, TrialKind.CUT_OFF) + ")"));
        if (killed.isEmpty() && cut.isEmpty()) {
            prose.text("what a lost " + (any ? "node" : "leader") + " costs was not measured");
        }
        List<WriteLatency> writes = new WritePlaces(run).of(choice);
        if (!writes.isEmpty()) {
            prose.text("; a write takes ").figure(Words.middle(writes.get(0).latency()), "distance")
                    .text(writes.size() == 1
                            ? ""
                            : " to " + Words.middle(writes.get(writes.size() - 1).latency()));
        }
        return prose.text(any ? ". It has no leader. " : ". ")
                .text(choice.seenToLead() || any && !choice.gaps().isEmpty()
                        ? Words.sentence(VerdictWords.verdict(choice.cell())) + "."
                        : notMeasured(run, choice));
    }

    /** Where each node was hit in turn: "; node 1 in eu, the worst of 3". */
    private static String worst(Choice choice, TrialKind fault) {
        return choice.cell().leaderless()
                ? choice.interruptions().worst(fault, true).map(worst -> "; " + Unserved.lost(worst.nodes())
                        + Unserved.among(choice.interruptions(), fault)).orElse("")
                : "";
    }

    /**
     * Why nothing, or no leader, was seen of it: a machine that was too busy says nothing of a system or its descriptor, nor does what was never planned
     * of such a system.
     */
    private static String notMeasured(RunHeader run, Choice choice) {
        return run.cells().stream().filter(planned -> planned.cell().equals(choice.cell().cell()))
                .flatMap(planned -> planned.leftOut().stream()
                        .filter(left -> planned.trials().containsKey(left.kind())))
                .map(RunHeader.LeftOut::why).findFirst()
                .map(why -> "Nothing is known of it: " + why + ".")
                .orElse(choice.cell().leaderless()
                        ? "Nothing was measured."
                        : "No node was ever seen to lead: its descriptor may not fit its log.");
    }

    /** The median; where the values fall into two groups, in whose middle nobody saw any, the shortest and the longest. */
    public static String typical(Sample sample) {
        return isSplit(sample)
                ? Numbers.duration(sample.min().orElse(0L)) + " to " + (sample.censoredCount() > 0 ? "over " : "")
                        + Numbers.duration(sample.longest())
                : Words.middle(sample);
    }

    private static boolean isSplit(Sample sample) {
        long[] all = LongStream.concat(sample.observed(), sample.censored()).sorted().toArray();
        return all.length > 0 && all.length % 2 == 0 && sample.observedCount() > 0
                && all[all.length / 2] > 2 * all[all.length / 2 - 1];
    }

    /**
     * Of writes and reads together: "medians of 5 trials, longest 2.9 s".
     *
     * @param all those of the other regions too, where somebody may have waited longer once
     */
    public static String seen(List<Sample> samples, Stream<Sample> all) {
        int trials = samples.stream().mapToInt(Sample::n).max().orElse(0);
        Sample worst = all.max(Comparator.comparingLong(Sample::longest)).orElse(Sample.EMPTY);
        boolean split = samples.stream().anyMatch(DecisionWords::isSplit);
        return seen(trials, split ? "in " + trials + " trials" : "medians of " + trials + " trials", worst);
    }

    /** "median of 5, longest 2.9 s". */
    public static String seen(Sample sample) {
        return seen(sample.n(), isSplit(sample) ? "in " + sample.n() + " trials" : "median of " + sample.n(), sample);
    }

    private static String seen(int trials, String several, Sample worst) {
        return trials == 1
                ? "one trial"
                : several + ", longest " + (worst.censoredCount() > 0 ? "over " : "")
                        + Numbers.duration(worst.longest());
    }
}
