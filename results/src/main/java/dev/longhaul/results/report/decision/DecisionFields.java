package dev.longhaul.results.report.decision;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.decision.Choice;
import dev.longhaul.results.decision.Choice.Status;
import dev.longhaul.results.decision.Gap;
import dev.longhaul.results.decision.Goals;
import dev.longhaul.results.decision.Lost;
import dev.longhaul.results.decision.Outage;
import dev.longhaul.results.decision.Question;
import dev.longhaul.results.measure.ClientView;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.measure.SplitBrain;
import dev.longhaul.results.measure.WorldWrites;
import dev.longhaul.results.measure.WriteLatency;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.report.page.Backends;
import dev.longhaul.results.report.page.Words;
import dev.longhaul.results.report.page.WritePlaces;
import dev.longhaul.results.report.section.Unserved;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** What the table of the decision page answers of a choice, question by question. */
@API(status = API.Status.INTERNAL)
public final class DecisionFields {
    /**
     * An answer.
     *
     * @param status whether a limit was kept
     * @param trials that this rests on
     * @param value what was found
     * @param small what stands behind it
     */
    public record Field(Status status, long trials, String value, List<String> small) {
        public Field {
            small = List.copyOf(small);
        }

        /** One that is not judged. */
        static Field open(String value, List<String> small) {
            return new Field(Status.OPEN, 0, value, small);
        }
    }

    private final RunHeader run;
    private final Goals goals;
    private final boolean stretched;
    private final Set<Cell> ownState;
    private final boolean installation;
    private final WritePlaces places;

    /**
     * @param stretched whether nodes stand in several regions, so that one can be lost
     * @param ownState cells in which reads are the own state of the node that is asked
     */
    public DecisionFields(RunHeader run, Goals goals, boolean stretched, Set<Cell> ownState) {
        this.run = run;
        this.goals = goals;
        this.stretched = stretched;
        this.ownState = ownState;
        installation = Backends.installation(run);
        places = new WritePlaces(run);
    }

    public Field of(Question question, Choice choice) {
        return switch (question) {
            case DIES -> service(choice, TrialKind.KILL);
            case REGION -> service(choice, TrialKind.REGION_LOSS);
            case CUT_OFF -> service(choice, TrialKind.CUT_OFF);
            case LOST -> lost(choice);
            case WITHDRAWN -> WithdrawnField.of(choice, goals);
            case TWO_ACTIVE -> twoActive(choice);
            case WRITE -> writes(choice);
            case RUN -> Field.open(Words.count(choice.effort().machines(), "machine", "machines"),
                    DecisionWords.effort(choice));
        };
    }

    private Field service(Choice choice, TrialKind fault) {
        Optional<Sample> writes = choice.downtime(fault, true);
        Optional<Sample> reads = choice.downtime(fault, false);
        List<String> late = late(choice.served(fault).toList());
        if (writes.isEmpty() && reads.isEmpty()) {
            return Field.open(fault == TrialKind.REGION_LOSS && !stretched
                    ? "there is one region only"
                    : "not measured", late);
        }
        List<String> small = new ArrayList<>();
        small.add(reads.map(times -> "no reads for " + DecisionWords.typical(times)
                + (ownState.contains(choice.cell().cell()) ? "; one may return an old value" : ""))
                .orElse("reads not measured"));
        List<Outage> trials = choice.outages(fault);
        List<Sample> shown = Stream.concat(writes.stream(), reads.stream()).toList();
        boolean part = shown.stream().allMatch(times -> times.n() < trials.size());
        small.add(DecisionWords.seen(shown, choice.service(fault))
                + (part ? " (" + trials.size() + " trials in all)" : ""));
        Unserved.without(choice, fault).ifPresent(small::add);
        Status status = choice.service(fault, goals);
        small.addAll(judged(status, trials));
        small.addAll(late);
        if (fault == TrialKind.REGION_LOSS && !installation) {
            // nobody could serve them while their region was away
            choice.returned(true).ifPresent(gap -> small
                    .add("its own clients write " + DecisionWords.typical(gap.writes()) + " after its return"));
        }
        return new Field(status, trials.size(),
                writes.map(times -> "no writes for " + DecisionWords.typical(times))
                        .orElse("writes not measured"),
                small);
    }

    private List<String> judged(Status status, List<Outage> trials) {
        long missed = trials.stream().filter(trial -> trial.all().longest() > goals.service()).count();
        return switch (status) {
            case KEPT -> List.of(Certainty.still(trials.size(), "miss your limit"));
            case MISSED ->
                List.of("over your limit in " + missed + " of " + Words.count(trials.size(), "trial", "trials"));
            case OPEN -> List.of();
        };
    }

    /** A harness that stood still is told as such, and is no outage. */
    private static List<String> late(List<Gap> gaps) {
        long late = gaps.stream().mapToLong(Gap::late).max().orElse(0);
        int untold = gaps.stream().mapToInt(Gap::untold).max().orElse(0);
        List<String> told = new ArrayList<>();
        if (late > 0) {
            told.add("a time may be up to " + Numbers.duration(late) + " longer");
        }
        if (untold > 0) {
            told.add(Words.count(untold, "trial is", "trials are") + " left out");
        }
        return told.isEmpty()
                ? List.of()
                : List.of("Longhaul’s own clients were late: " + String.join(", ", told));
    }

    private Field lost(Choice choice) {
        Lost lost = choice.lost();
        if (lost.examined() == 0 && lost.writes() == 0) {
            return Field.open("not measured", List.of());
        }
        List<String> small = new ArrayList<>();
        if (lost.writes() > 0) {
            small.add("the oldest " + Numbers.duration(lost.reach()) + " old");
        }
        small.add("of " + Numbers.count(lost.examined()) + " looked for");
        if (lost.writes() == 0) {
            small.add(lost.failures() == 0
                    ? "no failure was tried"
                    : "after " + Words.count(lost.failures(), "failure", "failures") + "; "
                            + Certainty.still(lost.failures(), "lose some"));
        }
        lost.after().entrySet().stream().sorted(java.util.Map.Entry.comparingByKey()).forEach(
                after -> small
                        .add(Numbers.count(after.getValue()) + " " + DecisionWords.after(choice, after.getKey())));
        return new Field(choice.loss(goals), lost.failures(),
                lost.writes() == 0 ? "none" : Numbers.count(lost.writes()), small);
    }

    private static Field twoActive(Choice choice) {
        if (choice.cell().leaderless()) {
            return Field.open(Words.NO_LEADER, List.of());
        }
        List<SplitBrain> all = choice.cell().splitBrain();
        if (all.isEmpty() || !choice.seenToLead()) {
            return Field.open("not measured", all.isEmpty() ? List.of() : List.of("no node was ever seen to lead"));
        }
        Sample windows = choice.twoActive();
        if (windows.isEmpty()) {
            long failures = all.stream().filter(s -> s.kind().takesTheLeader()).mapToLong(SplitBrain::trials).sum();
            return Field.open("never seen", List.of(failures == 0
                    ? "no failure was tried"
                    : "in " + Words.count(failures, "failure", "failures") + "; "
                            + Certainty.still(failures, "show it")));
        }
        long lost = all.stream().mapToLong(s -> s.seen().lost()).sum();
        long stale = all.stream().mapToLong(s -> s.seen().staleReads()).sum();
        List<String> small = new ArrayList<>(List.of(answered(all)));
        if (lost > 0) {
            small.add(Words.count(lost, "write", "writes") + " lost in it");
        }
        if (stale > 0) {
            small.add(Words.count(stale, "read", "reads") + " of an old value");
        }
        return Field.open("up to " + Numbers.duration(windows.longest()), small);
    }

    /** "the stale leader served 0 writes, 0 linearizable reads and 2 local reads". */
    private static String answered(List<SplitBrain> all) {
        List<ClientView.Outcomes> old = all.stream().map(split -> split.seen().atOldLeader()).toList();
        long writes = old.stream().mapToLong(ClientView.Outcomes::writes).sum();
        long reads = old.stream().mapToLong(ClientView.Outcomes::reads).sum();
        long local = old.stream().mapToLong(ClientView.Outcomes::local).sum();
        return writes + reads + local == 0
                ? "the stale leader served no request"
                : "the stale leader served " + Words.list(List.of(Words.count(writes, "write", "writes"),
                        Words.count(reads, "linearizable read", "linearizable reads"),
                        Words.count(local, "local read", "local reads")));
    }

    private Field writes(Choice choice) {
        List<WriteLatency> writes = places.of(choice);
        if (writes.isEmpty()) {
            return Field.open("not measured", List.of());
        }
        WriteLatency best = writes.get(0);
        WriteLatency worst = writes.get(writes.size() - 1);
        String least = Words.middle(best.latency());
        String most = Words.middle(worst.latency());
        List<String> small = new ArrayList<>(worst == best
                ? List.of("median of " + Words.n(best.latency()), places.way(best))
                : List.of("best: " + places.way(best), "worst: " + places.way(worst)));
        places.place().ifPresent(small::add);
        run.worlds().stream().filter(world -> world.name().equals(choice.cell().cell().world()))
                .map(world -> WorldWrites.leadersMissing(world, writes)).filter(missing -> !missing.isEmpty())
                .forEach(missing -> small.add("not measured with the leader in " + Words.list(missing)));
        return Field.open(least.equals(most) ? most : least + " to " + most, small);
    }
}
