package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.FailedWrites;
import dev.longhaul.results.figure.Figure;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.FigureValue;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.LeaderCoverage;
import dev.longhaul.results.figure.Lost;
import dev.longhaul.results.figure.ManualWork;
import dev.longhaul.results.figure.Withdrawn;
import dev.longhaul.results.figure.run.Failovers;
import dev.longhaul.results.figure.run.RecoveryTimes.Stage;
import dev.longhaul.results.figure.run.RegionWait;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.figure.run.WriteLatency;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.ClientView;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.RecoveryText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.page.text.ProbeText;
import dev.longhaul.results.page.text.ServiceText;
import dev.longhaul.results.page.text.SplitBrainText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.CompanionRecord;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Confidence.Claim;
import dev.longhaul.results.verdict.Contest;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A product in one topology, and its figures in words. */
record Product(Facts facts, Assessment assessment, String name) {
    Cell cell() {
        return assessment.cell();
    }

    Status status() {
        return assessment.status();
    }

    /** Returns whether the run recommends this product. */
    boolean best() {
        return facts.evaluation().isRecommended(cell());
    }

    /** Returns whether this is the built-in node, shown beside products for comparison. */
    boolean isReference() {
        return facts.products() && facts.evaluation().rankings().stream()
                .anyMatch(ranking -> ranking.references().stream().anyMatch(one -> one.cell().equals(cell())));
    }

    /** Returns nothing for earlier trials with other settings. */
    Optional<Contest> contest() {
        return facts.evaluation().contest(cell());
    }

    /** Returns whether a user could choose another product instead of this one. */
    boolean competesWith(Product other) {
        return contest().filter(contest -> contest.includes(other.cell())).isPresent();
    }

    /** Returns the downtime by which the product is ranked, for a sentence: "14 s" or "operator + 2 s". */
    String rankedDowntime() {
        return (assessment.needsOperator() ? FigureText.OPERATOR : "") + Answer.typical(assessment.rankedDowntime());
    }

    /** Returns the faults behind that median: "leader partition", or "leader failure" if all three are alike. */
    String rankedFaults() {
        List<TrialKind> faults = assessment.rankedFaults();
        if (faults.size() == Failovers.FAULTS.size()) {
            boolean hasLeader = !facts.header().leaderless(cell()) || !assessment.figures().timeToLeader().isEmpty();
            return hasLeader ? "leader failure" : "failure";
        }
        return faults.stream().map(fault -> Words.kind(fault, facts.header(), cell()))
                .collect(Collectors.joining(" or ")).replace(" or leader ", " or ");
    }

    /** Returns "after a leader kill". */
    String after(TrialKind kind) {
        if (kind == TrialKind.TOLERANCE || kind == TrialKind.RECOVERY) {
            return "in a " + kind.label() + " trial";
        }
        return kind == TrialKind.QUIET || kind == TrialKind.WRITES
                ? "without a fault"
                : (kind == TrialKind.SCHEDULE
                        ? "during a "
                        : kind.label().matches("[aeiou].*") ? "after an " : "after a ")
                        + facts.kind(kind, cell());
    }

    FigureSet figures() {
        return facts.figures(cell());
    }

    Answer downtime(TrialKind fault) {
        Sample writes = figures().writeDowntime(fault);
        Sample reads = figures().readDowntime(fault);
        Optional<Claim> rto = assessment.confidence().claim(Criterion.RTO, fault);
        Answer answer = Answer.missing(assessment.applies(fault) ? Answer.NOT_MEASURED : "Single region");
        if (!writes.isEmpty()) {
            boolean range = Assessment.bimodal(writes);
            String target = figures().get(Figures.writeDowntime(fault)).note();
            String n = "n = " + writes.n() + (target.isEmpty() ? "" : " · " + target);
            String max = writes.n() > 1 && !range ? " · max " + Words.longest(writes) : "";
            String interval = Words.interval(writes.median().orElseThrow());
            String operator = FigureText.operator(Figures.writeDowntime(fault), figures());
            answer = (operator.isEmpty()
                    ? Answer.of(Answer.typical(writes))
                    : Answer.names(operator + Answer.typical(writes)))
                    .detail(n + max + (interval.isEmpty() ? "" : " · 95% CI " + interval))
                    .figure(range ? "" : Figures.writeDowntime(fault).key());
            answer = byLeaderRegion(Figures.writeDowntime(fault), answer);
        }
        if (!reads.isEmpty()) {
            answer.detail("Read downtime: " + Answer.typical(reads)
                    + (facts.ownState().contains(cell()) ? " (local reads, which may be stale)" : ""));
        }
        answer.flag(missed(rto), Status.MISSES_OBJECTIVE)
                .detail(objective("RTO", rto)
                        + (missed(rto) ? ", at worst " + Words.longest(rto.orElseThrow().observed()) : ""));
        downtimeNotes(fault).forEach(answer::detail);
        return answer;
    }

    /** Replaces a pooled figure if writes stop for some leader region, and names the regions that it lacks. */
    Answer byLeaderRegion(Figure figure, Answer pooled) {
        LeaderCoverage leaders = figures().coverage(figure);
        return leaders.stall().map(when -> Answer.of(FigureText.WRITES_STOP).brief(when).detail(when)).orElse(pooled)
                .detail(Words.sentence(leaders.gap()));
    }

    Answer singlePoints() {
        Targets project = figures().result().targets();
        return project.worst().map(worst -> {
            boolean found = !project.singlePoints().isEmpty();
            String untested = ServiceText.untested(project);
            String worstCase = "worst case: " + Words.longest(worst.writes()) + ", " + ServiceText.fault(worst);
            return Answer.names(found ? ServiceText.names(project) : "None found").flag(found, Status.FAIL)
                    .detail(Words.sentence(worstCase)).detail(untested);
        }).orElseGet(() -> Answer.missing(Answer.NOT_MEASURED));
    }

    private List<String> downtimeNotes(TrialKind fault) {
        List<String> notes = new ArrayList<>();
        // Older runs and simulated region losses recorded no recovery, but their clients tell this much.
        if (fault == TrialKind.REGION_LOSS && !facts.header().existingCluster(cell())
                && figures().result().targets().faults().stream().allMatch(one -> one.recovery().isEmpty())
                && figures().recoveries().stream().noneMatch(times -> times.kind() == fault)) {
            RegionWait.slowest(figures().failovers().returns(), true)
                    .ifPresent(gap -> notes.add(RecoveryText.marked("Clients in the lost region could "
                            + "write " + Answer.typical(gap.writes()) + " after the region returned",
                            facts.header().of(cell()))));
        }
        figures().disruptions().probed().filter(one -> one.trial().kind() == fault).findFirst()
                .ifPresent(one -> notes.add("Resolution: " + Numbers.duration(one.interval())));
        if (assessment.lateness(fault) > 0) {
            notes.add("Longhaul’s clients ran late, so the downtime may be up to "
                    + Numbers.duration(assessment.lateness(fault)) + " longer");
        }
        if (assessment.discarded(fault) > 0) {
            notes.add(Words.count(assessment.discarded(fault), "trial", "trials")
                    + " discarded because Longhaul’s clients ran late");
        }
        return notes;
    }

    private static boolean missed(Optional<Claim> claim) {
        return claim.filter(one -> one.misses() > 0).isPresent();
    }

    /** Returns how an objective fared, or nothing if it was not tested. */
    private static String objective(String name, Optional<Claim> claim) {
        return claim.filter(one -> one.trials() > 0).map(one -> switch (one.outcome()) {
            case MISSED -> name + " missed in " + one.misses() + " of " + some(one.trials(), "trial");
            case UNDECIDED -> name + " neither met nor missed: "
                    + (one.discarded() > 0 ? "a discarded trial may have missed it" : "the observation was too short");
            default -> ObjectiveText.symbol(one.outcome()).symbol() + " " + name + " met in "
                    + some(one.trials() - one.undecided(), "trial");
        }).orElse("");
    }

    /** Returns a figure as the registry describes it. */
    Answer plain(Figure figure) {
        FigureValue value = figures().get(figure);
        if (!value.measured()) {
            return Answer.missing(value.note().isEmpty() ? Answer.NOT_MEASURED : Words.sentence(value.note()));
        }
        String basis = FigureText.basis(figure, value);
        return byLeaderRegion(figure, Answer.of(FigureText.value(figure, value)).figure(figure.key()).brief(basis)
                .detail(basis).detail(value.note()));
    }

    Answer recovery(Figure figure, Stage stage) {
        return figures().recovery(stage).map(times -> {
            Sample sample = times.times(stage);
            String n = "n = " + Words.n(times.observed(stage));
            String fault = RecoveryText.headlineFault(figures(), times);
            String doubt = RecoveryText.doubt(times, stage);
            String more = doubt.isEmpty() ? "" : " · " + doubt;
            return Answer.of(Words.middle(sample)).figure(figure.key())
                    .brief(n + " · " + fault + more)
                    .detail(n + (sample.n() > 1 ? " · max " + Words.longest(sample) : "") + more)
                    .detail(Words.sentence(fault));
        }).orElseGet(() -> plain(figure));
    }

    Answer lostWrites() {
        FigureSet.LostWrites writes = figures().lostWrites();
        if (writes.checked() == 0 && writes.lost() == 0) {
            if (!figures().lossCaveat().isEmpty()) {
                return Answer.missing(figures().lossCaveat());
            }
            return figures().result().targets().localReads()
                    ? Answer.missing("Not checked").brief("reads are local").detail("Reads are local")
                    : Answer.missing(Answer.NOT_MEASURED);
        }
        Lost lost = figures().clients().lost();
        Optional<Claim> rpo = assessment.claims(Criterion.RPO).stream().findFirst();
        String checked = "of " + Numbers.count(writes.checked()) + " checked" + ProbeText.lossCaveat(figures());
        boolean faultless = lost.failures() == 0 && writes.lost() == 0;
        Answer answer = Answer.of(Numbers.count(writes.lost())).figure("lost-writes").detail(checked)
                .brief(checked + (faultless ? "; no valid failure trial" : "")
                        + (missed(rpo) && assessment.goals().loss() > 0
                                ? "; up to " + Numbers.duration(lost.reach()) + " old"
                                : ""))
                .flag(missed(rpo), Status.MISSES_OBJECTIVE)
                .detail(faultless
                        ? "RPO not tested: no failure was measured"
                        : objective("RPO", rpo));
        Stream.of(TrialKind.values()).filter(lost.after()::containsKey)
                .forEach(kind -> answer.detail(Numbers.count(lost.after().get(kind)) + " lost " + after(kind)));
        return answer.detail(writes.lost() == 0 ? "" : "Oldest lost write: " + Numbers.duration(lost.reach()) + " old");
    }

    Answer revocation() {
        Optional<Claim> claim = assessment.claims(Criterion.REVOCATION).stream().findFirst();
        Sample delay = figures().get(Figures.REVOCATION_DELAY).times();
        Answer answer = delay.isEmpty() ? Answer.missing(Answer.NOT_MEASURED) : Answer.of(delay(delay));
        for (Withdrawn slowest : assessment.slowestRevocations()) {
            String when = slowest.honoured().longest() == 0 ? "" : switch (slowest.meanwhile()) {
                case NOTHING -> "";
                case CUT_OFF -> " in a partition";
                case REGION_LOST -> " after a region loss";
            };
            String what = switch (slowest.thing()) {
                case "token" -> "revoked token";
                case "local" -> "local reads";
                default -> "rotated secret";
            };
            answer.detail(Words.sentence(what) + when + ": " + delay(slowest.honoured()));
            // Local reads are opt-in, so they come last and never hide a delay that counts.
            boolean local = slowest.thing().equals("local");
            if (!when.isEmpty() && (local ? delay.longest() == 0 : slowest.honoured().longest() == delay.longest())) {
                answer.brief(local
                        ? "by default; local reads: " + delay(slowest.honoured()) + when
                        : what + when);
            }
        }
        if (!delay.isEmpty() && claim.filter(one -> one.trials() == 0).isPresent()) {
            String note = "one fault not tested";
            answer.brief(note).detail("One fault has no valid trial");
        }
        return answer.flag(missed(claim), Status.MISSES_OBJECTIVE)
                .detail(objective("Objective", claim));
    }

    private static String delay(Sample sample) {
        return sample.longest() == 0 && sample.censoredCount() == 0 ? "0 s" : Words.longest(sample);
    }

    Answer splitBrain() {
        FigureSet.TwoLeaders two = figures().twoLeaders();
        if (two.sameTerm() > 0) {
            return Answer.of("Same term").flag(true, Status.UNSAFE)
                    .detail(Words.count(two.sameTerm(), "period", "periods") + " with two leaders in one term");
        }
        String note = SplitBrainText.note(two);
        if (!figures().get(Figures.SPLIT_BRAIN).measured()) {
            return plain(Figures.SPLIT_BRAIN).detail(two.trials() == 0 ? "" : "No client reached an old leader")
                    .detail(Words.sentence(note));
        }
        Answer answer = Answer.of(Words.sentence(SplitBrainText.longest(two.served()))).figure("split-brain");
        if (two.served().isEmpty()) {
            return answer.brief(SplitBrainText.brief(two))
                    .detail("in " + Words.count(two.tested(), "partition", "partitions"))
                    .detail(Words.sentence(note));
        }
        ClientView seen = figures().duringSplitBrain();
        String served = "old leader served " + SplitBrainText.requests(two.servedByStaleLeader());
        return answer.brief(served).detail(note).detail("The " + served).detail(some(seen.lost(), "lost write"))
                .detail(some(seen.staleReads(), "stale read"));
    }

    private static String some(long n, String noun) {
        return n == 0 ? "" : Words.count(n, noun, noun + "s");
    }

    Answer writeLatency() {
        List<WriteLatency> pairs = figures().writeLatencies();
        if (pairs.isEmpty()) {
            return withFailedWrites(Answer.missing(Answer.NOT_MEASURED));
        }
        Answer answer = Answer.of(Words.middle(figures().writeLatency())).figure("write-latency")
                .detail(route(pairs.get(pairs.size() - 1)));
        if (pairs.size() > 1) {
            String fastest = Words.middle(pairs.get(0).latency());
            // Beside systems whose leader visited every region, this worst route may not be the worst.
            boolean unmoved = facts.byTarget().contains(figures().result()) && facts.soleByTarget().isEmpty();
            answer.brief(unmoved ? "one leader region only" : "")
                    .detail("Fastest: " + fastest + " " + route(pairs.get(0)))
                    .detail(unmoved ? "The leader was not moved between regions" : "");
        } else if (facts.header().onAnotherNetwork(cell())) {
            answer.brief("from the test host");
        }
        return byLeaderRegion(Figures.WRITE_LATENCY, withFailedWrites(answer));
    }

    private Answer withFailedWrites(Answer answer) {
        FailedWrites.of(figures().result()).ifPresent(failed -> answer.brief(failed.note())
                .detail("On the worst route, " + Numbers.count(failed.count()) + " of " + Numbers.count(failed.total())
                        + " writes failed or timed out"));
        return answer;
    }

    private static String route(WriteLatency pair) {
        return "from " + pair.client() + (pair.led() ? " to a leader in " + pair.leader() : "") + " (n = "
                + Words.n(pair.latency()) + ")";
    }

    Answer manualSteps() {
        List<ManualWork> all = figures().clients().effort().work();
        if (all.isEmpty()) {
            return figures().failovers().trials().isEmpty() ? Answer.missing(Answer.NOT_MEASURED) : Answer.of("0");
        }
        ManualWork most = assessment.mostWork().orElseThrow();
        Answer answer = Answer.of(Numbers.count(most.most())).brief(after(most.fault()));
        all.forEach(work -> answer.detail(some(work.most(), "step") + " " + after(work.fault()) + ", taking "
                + Words.middle(work.time()) + (work.undone() == 0 ? "" : "; " + work.undone() + " failed")));
        return answer;
    }

    static Value timeoutsHead() {
        return Value.of("Election timeout").note("min-max/heartbeat");
    }

    Answer timeouts() {
        if (facts.header().has(cell(), SystemTrait.OWN_TIMEOUTS)) {
            return Answer.missing("As in its deployment files");
        }
        if (facts.header().leaderless(cell())) {
            return Answer.missing("Leaderless");
        }
        if (facts.header().existingCluster(cell())) {
            return Answer.missing("As configured in the cluster");
        }
        Timeouts used = cell().timeouts();
        Answer answer = Answer.names(used.text());
        facts.header().system(cell()).filter(any -> !cell().yardstick()).ifPresent(system -> {
            boolean isDefault = system.shipped().equals(used);
            answer.brief(isDefault ? "vendor default" : "not the default")
                    .detail(isDefault ? "Vendor default" : "Default: " + system.shipped().text())
                    .detail(system.timer() == FollowerTimer.RESET ? "" : "In effect, " + system.timer().text(used));
        });
        return answer;
    }

    Answer machines() {
        // The nodes of a Compose project already include its databases and proxies.
        int companions = facts.header().system(cell())
                .map(system -> CompanionRecord.of(system, facts.world(cell().world()).orElseThrow()).size()).orElse(0);
        return Answer.of(Numbers.count(figures().clients().effort().machines() + companions))
                .detail(facts.header().existingCluster(cell()) ? "Only the nodes in its file" : "");
    }

    Answer traffic() {
        OptionalDouble idle = assessment.monthlyIdleTraffic();
        OptionalDouble write = figures().clients().effort().traffic().write();
        return idle.isEmpty()
                ? Answer.missing(Answer.NOT_MEASURED)
                : Answer.of(Numbers.bytes(idle.getAsDouble())).detail("per month when idle")
                        .detail(write.isEmpty() ? "" : "plus " + Numbers.bytes(write.getAsDouble()) + " per write");
    }
}
