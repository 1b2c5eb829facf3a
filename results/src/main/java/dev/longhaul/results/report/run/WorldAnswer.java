package dev.longhaul.results.report.run;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.measure.Pauses;
import dev.longhaul.results.measure.Quiet;
import dev.longhaul.results.measure.Rate;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.measure.Verdict;
import dev.longhaul.results.measure.WriteLatency;
import dev.longhaul.results.report.decision.DecisionTitle;
import dev.longhaul.results.report.decision.DecisionWords;
import dev.longhaul.results.report.decision.ProductSettings;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.Prose;
import dev.longhaul.results.report.page.VerdictWords;
import dev.longhaul.results.report.page.Words;
import dev.longhaul.results.report.section.DistanceSection;
import dev.longhaul.results.report.section.FirstWrites;
import dev.longhaul.results.report.section.TwinWords;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The answer for one world: what to do, why not otherwise, and what the advised setting costs.
 *
 * @param headline what to do
 * @param sentences made from the data, each with its numbers
 */
@API(status = API.Status.INTERNAL)
public record WorldAnswer(String world, String headline, List<Prose> sentences) {
    public static List<WorldAnswer> all(Facts facts) {
        return facts.worlds().stream().map(world -> of(facts, world)).toList();
    }

    private static WorldAnswer of(Facts facts, String world) {
        return facts.products() ? products(facts, world) : settings(facts, world);
    }

    /** Between systems: what each costs when its leader is lost; the yardstick last. */
    private static WorldAnswer products(Facts facts, String world) {
        List<Prose> sentences = new ArrayList<>(facts.decision().in(world).stream()
                .sorted(Comparator.comparing(choice -> choice.cell().cell().yardstick()))
                .map(choice -> DecisionWords.summary(facts.header(), choice)).toList());
        sentences.addAll(ProductSettings.of(facts, world));
        if (sentences.isEmpty()) {
            sentences.add(Prose.of("No trial of this world was recorded."));
        }
        return new WorldAnswer(world, new DecisionTitle(facts.header(), facts.decision()).of(world), sentences);
    }

    private static WorldAnswer settings(Facts facts, String world) {
        List<Prose> sentences = new ArrayList<>();
        Headline.rejected(facts, world)
                .ifPresent(why -> sentences.add(new Prose().figure("✕ Not usable", "verdicts").text(": " + why + ".")));
        described(facts, world).ifPresent(cell -> {
            if (cell.verdict().kind() == Verdict.Kind.AT_A_COST) {
                sentences.add(new Prose().figure("△ At a cost", "verdicts")
                        .text(": " + VerdictWords.decided(cell) + "."));
            }
            sentences.add(losing(cell));
            firstWrite(cell).ifPresent(sentences::add);
            sentences.add(quiet(cell));
            sentences.add(pauses(cell));
            TwinWords.disagreement(cell).ifPresent(sentences::add);
        });
        writes(facts, world).ifPresent(sentences::add);
        facts.usual(world).stream().filter(cell -> !facts.isRecommended(cell.cell()) && !Facts.rejected(cell))
                .forEach(cell -> sentences.add(other(facts, cell)));
        if (facts.cells(world).isEmpty()) {
            sentences.add(Prose.of("No trial of this world was recorded."));
        }
        return new WorldAnswer(world, Headline.of(facts, world), sentences);
    }

    /** The setting to take; without one the only one there is, whose figures are all that the run has. */
    private static Optional<CellResult> described(Facts facts, String world) {
        List<CellResult> usual = facts.usual(world);
        return facts.recommended(world).or(() -> usual.size() == 1 && !Facts.rejected(usual.get(0))
                ? Optional.of(usual.get(0))
                : Optional.empty());
    }

    /** "After a leader fails, a new one leads in about 2 s (median of 4 trials, longest 2.7 s); in 2,000 simulated failures 99 % took under 6.5 s." */
    private static Prose losing(CellResult cell) {
        Sample sample = Facts.losing(cell);
        if (sample.isEmpty()) {
            return Prose.of("How long it takes to replace a failed leader was not measured").add(TwinWords.tail(cell));
        }
        Prose prose = Prose
                .of(sample.n() == 1
                        ? "After the leader failed, a new one led in "
                        : "After a leader fails, a new one leads in ")
                .figure(Words.about(sample), "losing")
                .text(" ("
                        + (sample.n() == 1 ? "one trial" : "median of " + Words.count(sample.n(), "trial", "trials")));
        if (sample.censoredCount() > 0) {
            prose.text(", " + sample.censoredCount() + " of them without a new leader within "
                    + Numbers.duration(sample.censored().max().orElseThrow()));
        } else if (sample.n() > 1) {
            prose.text(", longest " + Numbers.duration(sample.max().orElseThrow()));
        }
        return prose.text(Words.errors(cell, sample) + ")").add(TwinWords.tail(cell));
    }

    private static Optional<Prose> firstWrite(CellResult cell) {
        record At(String kind, String client, Sample sample) {}
        return Facts.LOSSES.stream().flatMap(kind -> cell.recovery(kind).stream())
                .flatMap(r -> r.firstWrite().entrySet().stream()
                        .map(e -> new At(Words.kind(r.kind()), e.getKey(), e.getValue())))
                .filter(at -> at.sample.median().isPresent())
                .max(Comparator.comparingLong((At at) -> at.sample.median().orElseThrow().value()))
                .map(at -> Prose.of("Clients in " + at.client + " wait longest until they can write again: ")
                        .figure(Words.about(at.sample), "losing")
                        .text(" after a " + at.kind + " ("
                                + (at.sample.n() == 1 ? "one trial" : "median of " + Words.atTheEnd(at.sample)) + ").")
                        .add(FirstWrites.leftOut(cell)));
    }

    private static Prose quiet(CellResult cell) {
        Quiet quiet = cell.quiet();
        if (quiet.tooShort()) {
            return Prose.of("Whether a working leader is replaced while nothing is broken was "
                    + (quiet.nanos() == 0
                            ? "not measured"
                            : "watched for " + Numbers.duration(quiet.nanos()) + " only"))
                    .add(TwinWords.quiet(cell));
        }
        Rate spurious = quiet.spurious();
        Prose prose = Prose.of("While nothing was broken, ")
                .figure(spurious.events() == 0
                        ? "no working leader was replaced"
                        : "a working leader was replaced " + times(spurious.events()), "quiet")
                .text(" in " + Numbers.duration(quiet.nanos())).add(TwinWords.quiet(cell));
        return quiet.excused() ? prose.add(excuse(quiet)) : prose;
    }

    private static Prose pauses(CellResult cell) {
        String longest = Numbers.duration(cell.cell().timeouts().toleratedPause());
        String usual = Numbers.duration(Pauses.USUAL);
        return Pauses.outlived(cell.cell().timeouts())
                ? Prose.of("A leader whose process or disk stands still for up to ").figure(longest, "pauses")
                        .text(" keeps its place; pauses of up to " + usual + " are usual.")
                : Prose.of("A leader whose process or disk stands still for more than ").figure(longest, "pauses")
                        .text(" may lose its place, and pauses of up to " + usual
                                + " are usual: try longer timeouts, too.");
    }

    /** What is in no rate has to stand beside it. */
    private static Prose excuse(Quiet quiet) {
        return Prose.of(" Not counted: " + Words.count(quiet.machine(), "election", "elections")
                + " that came when this machine stood still for a moment. In all there was ")
                .figure("no leader for " + Numbers.percent(quiet.leaderlessShare()), "quiet")
                .text(" of that time; where machines stall as much, take longer timeouts.");
    }

    public static String times(long count) {
        return count == 1 ? "once" : count == 2 ? "twice" : Numbers.count(count) + " times";
    }

    private static Optional<Prose> writes(Facts facts, String world) {
        List<WriteLatency> all = DistanceSection.pooled(facts, world).stream()
                .filter(w -> w.latency().median().isPresent()).sorted(
                        Comparator.comparingLong((WriteLatency w) -> w.latency().median().orElseThrow().value()))
                .toList();
        if (all.isEmpty()) {
            return Optional.of(Prose.of("Write latency was not measured."));
        }
        WriteLatency best = all.get(0);
        WriteLatency worst = all.get(all.size() - 1);
        Prose prose = Prose.of("A write takes ").figure(Words.middle(best.latency()), "distance").text(place(best));
        if (worst != best) {
            prose.text(" and ").figure(Words.middle(worst.latency()), "distance").text(place(worst));
        }
        return Optional.of(prose.text(" (medians of " + Words.n(best.latency())
                + (worst == best ? "" : " and " + Words.n(worst.latency())) + " writes), whatever the timeouts."
                + DistanceSection.missing(facts, world, all)));
    }

    private static String place(WriteLatency write) {
        return write.client().equals(write.leader())
                ? " from " + write.client() + " beside its leader"
                : " from " + write.client() + " with the leader in " + write.leader();
    }

    private static Prose other(Facts facts, CellResult cell) {
        return Prose.of(facts.text(cell.cell()) + ": ").figure(VerdictWords.verdict(cell), "verdicts")
                .text(" (" + VerdictWords.decided(cell) + ")."
                        + (Pauses.outlived(cell.cell().timeouts())
                                ? ""
                                : " It may lose its leader to a pause of "
                                        + Numbers.duration(cell.cell().timeouts().toleratedPause()) + "."));
    }
}
