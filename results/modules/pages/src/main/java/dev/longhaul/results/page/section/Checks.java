package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.Disruptions;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.ManualWork;
import dev.longhaul.results.figure.Withdrawn;
import dev.longhaul.results.figure.cause.Explanation;
import dev.longhaul.results.figure.downtime.Cause;
import dev.longhaul.results.figure.run.Failovers;
import dev.longhaul.results.figure.run.RecoveryTimes;
import dev.longhaul.results.figure.run.RecoveryTimes.Stage;
import dev.longhaul.results.figure.run.SplitBrain;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.ClientView;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.page.document.StudyYaml;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.CureText;
import dev.longhaul.results.page.text.DeadPod;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.page.text.OperatorText;
import dev.longhaul.results.page.text.OutageText;
import dev.longhaul.results.page.text.ServiceText;
import dev.longhaul.results.page.text.SplitBrainText;
import dev.longhaul.results.page.text.StudyLines;
import dev.longhaul.results.page.text.TimelineText;
import dev.longhaul.results.page.text.VerdictWords;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Confidence;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives the checks of one configuration from its figures, the gravest first. Their names must never change. */
final class Checks {
    private final Subject subject;
    private final Assessment assessment;
    private final FigureSet figures;
    private final Confidence confidence;
    private final Map<String, TrialRecord> trials = new LinkedHashMap<>();
    private final List<Check> all = new ArrayList<>();

    private Checks(Subject subject) {
        this.subject = subject;
        assessment = subject.assessment();
        figures = assessment.figures();
        confidence = assessment.confidence();
        subject.facts().analysis.trials().stream().map(TrialResult::trial)
                .filter(trial -> trial.cell().equals(subject.cell()))
                .forEach(trial -> trials.put(trial.trial(), trial));
    }

    static List<Check> of(Subject subject) {
        Checks checks = new Checks(subject);
        checks.all.addAll(DataChecks.of(subject, checks.trials));
        TimelineChecks.rejections(subject).ifPresent(checks.all::add);
        checks.all.addAll(TargetChecks.of(subject));
        checks.noRecovery();
        checks.verdict();
        checks.dependency();
        Stream.concat(Failovers.FAULTS.stream(), Stream.of(TrialKind.values())).distinct().forEach(checks::rto);
        checks.assessment.evaluation().objectives().forEach(checks::tuningObjective);
        checks.all.addAll(TimelineChecks.of(subject));
        Failovers.FAULTS.forEach(checks::unresumed);
        checks.revocation();
        checks.figures.result().splitBrain().forEach(checks::staleLeader);
        subject.facts().figures(subject.cell()).recoveries().forEach(checks::slowRecovery);
        Failovers.FAULTS.forEach(checks::manualSteps);
        checks.advisedTimeouts();
        return checks.all;
    }

    static String name(String check, Enum<?> kind) {
        return check + "-" + Facts.slug(kind.name());
    }

    static String trials(long n) {
        return Words.count(n, "trial", "trials");
    }

    /** Covers a failed verdict that no earlier check explains. */
    private void verdict() {
        long valid = trials.values().stream().filter(TrialRecord::valid).count();
        boolean failed = assessment.status().rejects();
        if (failed && all.stream()
                .allMatch(one -> one.problem().isEmpty() || one.name().equals(TimelineChecks.REJECTED))) {
            Check check = Check.of("verdict", Math.max(1, valid)).because(assessment.explainWorst());
            all.add(check.found("The cluster does not work in this topology",
                    Words.sentence(VerdictWords.reason(subject.facts(), figures.result())) + ".", ""));
        } else if (!failed && assessment.status() != Status.UNKNOWN) {
            all.add(Check.of("verdict", valid));
        }
    }

    private void advisedTimeouts() {
        Map<String, String> advised = subject.facts().header().cures(subject.cell()).advised();
        Check check = Check.of("advised-timeouts", trials.values().stream().filter(TrialRecord::valid).count());
        all.add(advised.isEmpty()
                ? check
                : check.found("Other timeouts suit these sites", CureText.advice(advised),
                        "Test the candidate with “settings: " + StudyLines.mapping(advised, StudyYaml::scalar)
                                + "”. “longhaul advise” gives the reason and the price."));
    }

    /** An outage for which the scenario proposes a remedy. A missed RTO reports the same outage. */
    private void dependency() {
        Remedy.of(subject.facts(), subject.cell()).filter(any -> !missedRto(TrialKind.SCHEDULE)).ifPresent(remedy -> {
            String title = subject.facts().figures(subject.cell()).procedures().get(0).title();
            Check check = Check.of("outage-" + Facts.slug(title), remedy.without().n());
            all.add(remedy.without().longest() == 0
                    ? check
                    : check.found("Outage: " + title,
                            "Clients could not write for " + Words.longest(remedy.without()) + " (worst of "
                                    + trials(check.trials()) + ").",
                            remedy.report()));
        });
    }

    private void rto(TrialKind fault) {
        confidence.claim(Criterion.RTO, fault).ifPresent(claim -> {
            Sample waits = claim.observed();
            long limit = assessment.goals().service();
            Check check = Check.of(name("rto", fault), claim.trials() - claim.undecided()).against(waits.longest(),
                    limit);
            all.add(!missedRto(fault)
                    ? check
                    : check.because(assessment.explainWorst(fault::equals)).found("RTO missed: " + subject.kind(fault),
                            (partial(fault, waits).isPresent() ? "Some requests failed for" : "Clients waited")
                                    + " longer than the RTO of " + Numbers.duration(limit) + " in " + claim.misses()
                                    + " of " + trials(claim.trials()) + ". " + longest(fault, waits),
                            deadPod(fault, waits).orElseGet(() -> rtoRemedy(fault, waits))));
        });
    }

    private Optional<String> partial(TrialKind fault, Sample waits) {
        return ServiceText.partial(figures.result().targets(), fault, waits).map(ServiceText::worstCase)
                .or(() -> new TimelineText(subject.facts(), subject.cell()).partial(waits));
    }

    private String longest(TrialKind fault, Sample waits) {
        TimelineText text = new TimelineText(subject.facts(), subject.cell());
        if (fault == TrialKind.TOLERANCE) {
            return text.search().orElseThrow();
        }
        return partial(fault, waits).map(worst -> "Worst case: " + worst + ".").or(() -> text.incidental(fault::equals))
                .or(() -> new OutageText(subject.facts(), subject.cell()).longest(fault::equals))
                .orElse("Longest wait: " + Words.longest(waits) + ".");
    }

    private Optional<String> deadPod(TrialKind fault, Sample waits) {
        return ServiceText.partial(figures.result().targets(), fault, waits)
                .flatMap(worst -> DeadPod.of(subject.facts(), subject.cell(), worst)).map(DeadPod::text);
    }

    private boolean missedRto(TrialKind fault) {
        return assessment.claims(Criterion.RTO).stream()
                .anyMatch(one -> one.kinds().contains(fault) && one.misses() > 0);
    }

    /** The name includes the limit, so that a retest with a looser one does not fix the finding. */
    private void tuningObjective(CriterionResult result) {
        // Enough steady state without an election fixes an earlier miss, whatever the sites add.
        boolean met = result.met() || result.tolerated().isPresent()
                && result.finding().orElseThrow().met();
        if (result.claims().isEmpty() && (met || result.missed())) {
            Check check = Check.of("objective-" + Facts.slug(ObjectiveText.name(result)),
                    trials.values().stream().filter(TrialRecord::valid).count());
            Optional<Explanation> queue = result.criterion() == Criterion.LOAD
                    ? figures.causes().ofQueue()
                    : Optional.empty();
            all.add(met
                    ? check
                    : check.because(queue).found(Words.sentence(ObjectiveText.result(result)),
                            Words.sentence(ObjectiveText.evidence(subject.facts().header(), subject.cell(), result))
                                    + ".",
                            result.criterion() == Criterion.LOAD
                                    ? "Add capacity, or keep the leader near its storage."
                                    : "Test other timeouts or a topology with shorter RTTs. “longhaul advise” compares"
                                            + " them."));
        }
    }

    /** A trial that ends before the RTO is no miss, but an outage that it never saw end must not go unmentioned. */
    private void unresumed(TrialKind fault) {
        List<Sample> waits = figures.failovers().measured(fault).stream().map(trial -> trial.longestWait(true))
                .toList();
        List<Sample> open = waits.stream().filter(wait -> wait.censoredCount() > 0).toList();
        Sample times = open.stream().reduce(Sample.EMPTY, Sample::plus);
        Check check = Check.of(name("no-failover", fault), waits.size());
        if (open.isEmpty()) {
            all.add(check);
        } else if (times.longest() >= SlowRecovery.SLOW && !missedRto(fault)) {
            boolean some = partial(fault, times).isPresent();
            Check explained = check.because(assessment.explainWorst(fault::equals));
            all.add(explained.found((some ? "Some writes" : "Writes") + " did not resume: " + subject.kind(fault),
                    (some ? "Some writes still failed" : "Clients still could not write")
                            + " when the observation ended in " + open.size() + " of " + trials(waits.size()) + ". "
                            + longest(fault, times),
                    deadPod(fault, times).orElse("")));
        }
    }

    /** Returns a scenario's own remedy, or where to look for an unknown cause. Any other outage gets its cure. */
    private String rtoRemedy(TrialKind fault, Sample waits) {
        if (fault == TrialKind.SCHEDULE && !subject.facts().figures(subject.cell()).procedures().isEmpty()) {
            return Remedy.of(subject.facts(), subject.cell()).map(Remedy::report)
                    .orElse("The report’s timeline shows the step that began"
                            + " the outage. Change that step, or automate the steps that end the outage.");
        }
        if (assessment.explainWorst(fault::equals).filter(outage -> outage.main().known()).isPresent()) {
            return "";
        }
        Optional<String> requests = new OutageText(subject.facts(), subject.cell()).singledOut(fault);
        if (requests.isPresent()) {
            return "Other requests were served sooner. Find in the nodes’ logs what " + requests.get() + " waited for.";
        }
        Disruptions seen = subject.facts().figures(subject.cell()).disruptions();
        if (fault == TrialKind.QUIET || seen.outages(Cause.Type.HEAL).stream()
                .filter(outage -> seen.trial(outage.cause()).filter(trial -> trial.kind() == fault).isPresent())
                .anyMatch(outage -> outage.length().least() >= waits.longest())) {
            return "The longest outage did not begin at a fault. Find its cause in the nodes’ logs.";
        }
        return "";
    }

    private void revocation() {
        long limit = assessment.goals().revocation();
        figures.clients().judged().stream()
                .collect(Collectors.groupingBy(one -> name("revocation-" + one.thing(), one.meanwhile()), TreeMap::new,
                        Collectors.toList()))
                .forEach((name, regions) -> {
                    Withdrawn worst = regions.stream().max(Comparator.comparingLong(one -> one.honoured().longest()))
                            .orElseThrow();
                    long longest = worst.honoured().longest();
                    boolean open = regions.stream().anyMatch(one -> one.honoured().censoredCount() > 0);
                    int n = regions.stream().mapToInt(one -> one.honoured().n()).max().orElseThrow();
                    Check check = Check.of(name, open && longest <= limit ? 0 : n).against(longest, limit);
                    all.add(assessment.misses(worst) ? staleRevocation(check, worst) : check);
                });
    }

    private static Check staleRevocation(Check check, Withdrawn worst) {
        return check.found(
                (worst.thing().equals("token") ? "Revoked token accepted" : "Old secret served")
                        + switch (worst.meanwhile()) {
                            case NOTHING -> " in a connected region";
                            case CUT_OFF -> " during a partition";
                            case REGION_LOST -> " after a region loss";
                        },
                "This lasted " + Words.longest(worst.honoured()) + " in " + worst.client() + " (worst of "
                        + trials(check.trials()) + "). The objective is " + Numbers.duration(check.limit()) + ".",
                worst.meanwhile() == Withdrawn.Meanwhile.REGION_LOST
                        ? "Replicate synchronously, or repeat recent revocations before the promoted site serves."
                        : "Disable reads from standbys and replicas, or issue tokens and secrets that expire within "
                                + "the objective.");
    }

    private void staleLeader(SplitBrain split) {
        ClientView.Outcomes served = split.seen().atOldLeader();
        if (served.acknowledged() > 0) {
            all.add(Check.of(name("stale-leader", split.kind()), split.trials()).found(
                    "Stale leader served requests: " + subject.kind(split.kind()),
                    "After its successor was elected, the old leader completed "
                            + Words.count(served.writes(), "write", "writes") + " and "
                            + Words.count(served.reads(), "linearizable read", "linearizable reads") + " in "
                            + trials(split.trials()) + ". Longest split-brain: "
                            + SplitBrainText.longest(split.served()) + ".",
                    "Make the leader confirm its quorum before it answers, or fence it sooner than a successor can "
                            + "be elected."));
        } else if (split.tested() > 0) {
            all.add(Check.of(name("stale-leader", split.kind()), split.tested()));
        }
    }

    private void noRecovery() {
        trials.values().stream().filter(TrialRecord::valid)
                .collect(Collectors.groupingBy(TrialRecord::kind, TreeMap::new, Collectors.toList()))
                .forEach((kind, ran) -> {
                    List<TrialRecord> stuck = ran.stream()
                            .filter(trial -> trial.outcome() == TrialRecord.Outcome.NOT_RECOVERED
                                    || trial.cause() == TrialCause.NO_RESTART)
                            .toList();
                    Check check = Check.of(name("no-recovery", kind), stuck.size()
                            + ran.stream().filter(trial -> trial.outcome() == TrialRecord.Outcome.OK).count());
                    all.add(stuck.isEmpty()
                            ? check
                            : check.found("No recovery: " + subject.kind(kind),
                                    "The cluster had not recovered at the end of " + stuck.size() + " of "
                                            + trials(check.trials()) + ", first in trial " + stuck.get(0).trial()
                                            + (stuck.get(0).reason().isEmpty() ? "" : ": " + stuck.get(0).problem())
                                            + ".",
                                    "Find the cause in the nodes’ logs in the run directory. Until it is fixed, alert "
                                            + "on nodes that do not rejoin, and write a runbook that restores them."));
                });
    }

    private void slowRecovery(RecoveryTimes times) {
        String fault = times.fixedLength() ? times.label() : subject.kind(times.kind());
        Sample slower = times.service().longest() >= times.redundancy().longest()
                ? times.service()
                : times.redundancy();
        Check check = Check.of(times.fixedLength()
                ? "slow-recovery-" + Facts.slug(times.label())
                : name("slow-recovery", times.kind()), slower.n());
        if (slower.longest() >= SlowRecovery.SLOW) {
            all.add(check.found("Slow recovery: " + fault,
                    "After the heal, the affected region waited " + Words.longest(times.times(Stage.SERVICE))
                            + " for service, and the cluster needed " + Words.longest(times.times(Stage.REDUNDANCY))
                            + " to regain redundancy (worst of " + trials(slower.n())
                            + "). The RTO limits downtime after a failure, not the time that nodes take to rejoin.",
                    times.kind() == TrialKind.RECOVERY || times.kind() == TrialKind.CUT_OFF
                            ? "Make the nodes drop dead connections sooner. Test a shorter TCP back-off with "
                                    + "-Dsysctls=tcp_retries2=5, and check the product’s reconnect interval."
                            : "Find the slow step of the restart in the nodes’ logs, and shorten or automate it."));
        } else if (times.service().censoredCount() + times.redundancy().censoredCount() == 0) {
            all.add(check);
        }
    }

    private void manualSteps(TrialKind fault) {
        Check check = Check.of(name("manual-steps", fault), figures.failovers().measured(fault).size());
        all.add(figures.clients().effort().work().stream().filter(work -> work.fault() == fault).findFirst()
                .map(work -> manualSteps(check, work)).orElse(check));
    }

    private Check manualSteps(Check check, ManualWork work) {
        String fault = subject.kind(work.fault());
        String steps = " needed " + (work.most() > 1 && work.trials() > 1 ? "up to " : "")
                + Words.count(work.most(), "manual step", "manual steps") + " in " + trials(work.trials())
                + ". The steps took " + Words.middle(work.time()) + " (median), without the time to alert an operator."
                + (work.undone() == 0 ? "" : " Failed steps: " + work.undone() + ".");
        String automate = work.onlyUnseals() ? "Configure auto-unseal." : "Automate the steps.";
        if (!new OperatorText(figures).isAutomatic(work)) {
            return check.found("Operator must act: " + fault, "Recovery" + steps, automate
                    + " Otherwise, put the steps in a runbook, rehearse it, and add the on-call response time to the"
                    + " downtime.");
        }
        return check.found((work.onlyUnseals() ? "Restarted node stays sealed: " : "Node needs an operator: ") + fault,
                "Failover was automatic. Bringing the failed nodes back" + steps,
                automate + " Otherwise, alert on a missing node, because the cluster has less redundancy without it.");
    }
}
