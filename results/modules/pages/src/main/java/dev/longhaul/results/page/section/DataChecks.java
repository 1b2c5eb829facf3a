package dev.longhaul.results.page.section;

import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.RpoText;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.TransferRecord;
import dev.longhaul.results.record.TransferRecord.Keys;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.Safety;
import dev.longhaul.results.safety.answer.CheckResult;
import dev.longhaul.results.safety.answer.TrialCheck;
import dev.longhaul.results.safety.answer.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The checks for lost data and other safety violations, for each kind of trial. Their names must never change. */
final class DataChecks {
    private final Subject subject;
    private final Map<String, TrialRecord> trials;
    /** The valid trials of the configuration in which a delete was acknowledged. */
    private final List<TrialRecord> withDeletes;
    private final List<Check> all = new ArrayList<>();

    private DataChecks(Subject subject, Map<String, TrialRecord> trials) {
        this.subject = subject;
        this.trials = trials;
        withDeletes = subject.facts().analysis.run().probes().stream()
                .filter(one -> one.kind() == Probe.Kind.DELETE && one.result() == Probe.Result.OK).map(Probe::trial)
                .distinct().filter(trials::containsKey).map(trials::get).filter(TrialRecord::valid).toList();
    }

    /** @param trials those of the configuration, by name */
    static List<Check> of(Subject subject, Map<String, TrialRecord> trials) {
        DataChecks checks = new DataChecks(subject, trials);
        subject.facts().analysis.figures().clients(subject.cell())
                .ifPresent(clients -> Stream.of(TrialKind.values())
                        .forEach(kind -> {
                            checks.safety(clients.safety(), kind);
                            checks.returnedDeletes(clients.safety(), kind);
                        }));
        Stream.of(TrialKind.values()).filter(TrialKind::movesData).forEach(checks::lostKeys);
        return checks.all;
    }

    private void safety(Safety safety, TrialKind kind) {
        List<CheckResult> loss = safety.checks().stream().filter(one -> one.name().equals(Safety.NOTHING_LOST))
                .toList();
        List<TrialCheck> lossy = checked(loss, kind).filter(one -> one.violations() > 0).toList();
        Optional<Violation> damage = loss.stream().flatMap(one -> one.violations().stream())
                .filter(one -> one.losesWrite() && one.kind() != Violation.Kind.LOST_WRITE
                        && lossy.stream().anyMatch(trial -> trial.trial().equals(one.trial())))
                .findFirst();
        boolean corrupted = damage.filter(one -> one.kind() == Violation.Kind.CORRUPTED_VALUE).isPresent();
        boolean unreadable = damage.filter(one -> one.kind() == Violation.Kind.UNREADABLE_VALUE).isPresent();
        Check lost = Check.of(Checks.name("lost-writes", kind), decided(loss, Safety.NOTHING_LOST, kind));
        all.add(lossy.isEmpty()
                ? lost
                : lost.found("Lost writes: " + subject.kind(kind),
                        Words.count(lossy.stream().mapToLong(TrialCheck::violations).sum(), "acknowledged write was",
                                "acknowledged writes were")
                                + (corrupted ? " lost or corrupted" : unreadable ? " lost or left unreadable" : " lost")
                                + where(lossy, lost)
                                + damage.map(one -> " " + Words.sentence(detail(one)) + ".").orElse("")
                                + RpoText.ruling(violations(loss, lossy)),
                        lossRemedy(corrupted, unreadable)));
        List<CheckResult> others = safety.checks().stream()
                .filter(one -> !one.name().equals(Safety.NOTHING_LOST) && !one.name().equals(Safety.DELETES_KEPT))
                .filter(one -> one.violations().stream().noneMatch(found -> found.kind() == Violation.Kind.LOST_DATA))
                .toList();
        List<TrialCheck> broken = checked(others, kind).filter(DataChecks::failed).toList();
        List<String> failed = others.stream()
                .filter(one -> checked(List.of(one), kind).anyMatch(DataChecks::failed))
                .map(one -> "“" + one.name() + "”").toList();
        Check safe = Check.of(Checks.name("safety", kind), decided(others, CheckResult.LINEARIZABLE, kind));
        all.add(broken.isEmpty()
                ? safe
                : safe.found("Safety violation: " + subject.kind(kind),
                        "Safety checks failed" + where(broken, safe) + " Failed: " + Words.list(failed) + ".",
                        lossy.isEmpty()
                                ? "Read the conflicting requests in the full report. Fence the old leader before a "
                                        + "new one serves, and read through the quorum."
                                : "Fix the lost writes first, because a read that misses a lost write also fails "
                                        + "these checks. Fence the old leader before a new one serves."));
    }

    private static boolean failed(TrialCheck trial) {
        return trial.answer() == CheckResult.Answer.ILLEGAL;
    }

    private static List<Violation> violations(List<CheckResult> results, List<TrialCheck> trials) {
        List<String> names = trials.stream().map(TrialCheck::trial).toList();
        return results.stream().flatMap(one -> one.violations().stream()).filter(one -> names.contains(one.trial()))
                .toList();
    }

    /** A violation's own detail quotes what the product returned. */
    private static String detail(Violation damage) {
        String key = "key " + damage.evidence().get(0).key();
        return damage.kind() == Violation.Kind.CORRUPTED_VALUE
                ? "reads of " + key + " kept returning another value; see probes.ndjson"
                : key + " was acknowledged, but its reads kept failing while newer keys were readable";
    }

    private void returnedDeletes(Safety safety, TrialKind kind) {
        List<CheckResult> results = safety.checks().stream().filter(one -> one.name().equals(Safety.DELETES_KEPT))
                .toList();
        List<TrialCheck> returned = checked(results, kind).toList();
        long deleting = withDeletes.stream().filter(one -> one.kind() == kind).count();
        Check check = Check.of(Checks.name("returned-deletes", kind), Math.max(deleting, returned.size()));
        all.add(returned.isEmpty()
                ? check
                : check.found("Deleted keys returned: " + subject.kind(kind),
                        Words.count(returned.stream().mapToLong(TrialCheck::violations).sum(), "deleted key",
                                "deleted keys") + " returned" + where(returned, check)
                                + RpoText.ruling(violations(results, returned)),
                        "Replicate a delete before acknowledging it, and never let a returning node restore old "
                                + "data."));
    }

    private static String lossRemedy(boolean corrupted, boolean unreadable) {
        if (unreadable) {
            return "Find why the nodes cannot read these keys, such as an encryption key that a standby lacks.";
        }
        return corrupted
                ? "Find what changed the stored values, and make the system verify checksums."
                : "Acknowledge a write only after a second region has stored it, by synchronous replication or a "
                        + "quorum that spans regions. Never promote a replica that is behind.";
    }

    private Stream<TrialCheck> checked(List<CheckResult> results, TrialKind kind) {
        return results.stream().flatMap(result -> result.trials().stream())
                .filter(one -> trials.containsKey(one.trial()) && trials.get(one.trial()).kind() == kind);
    }

    /** Counts the trials that failed any of these checks, and the valid ones that passed the strongest. */
    private long decided(List<CheckResult> results, String strongest, TrialKind kind) {
        return results.stream().flatMap(result -> checked(List.of(result), kind)
                .filter(one -> one.violations() > 0 || result.name().equals(strongest)
                        && one.answer() == CheckResult.Answer.OK && trials.get(one.trial()).valid()))
                .map(TrialCheck::trial).distinct().count();
    }

    private static String where(List<TrialCheck> broken, Check check) {
        return " in " + broken.stream().map(TrialCheck::trial).distinct().count() + " of "
                + Checks.trials(check.trials())
                + ", for example in trial " + broken.get(0).trial() + ".";
    }

    private void lostKeys(TrialKind kind) {
        List<Keys> verified = trials.values().stream().filter(trial -> trial.valid() && trial.kind() == kind)
                .flatMap(trial -> trial.transfer().stream()).map(TransferRecord::keys)
                .filter(keys -> keys.missing() + keys.wrong() > 0 || keys.checked() > 0 && keys.unread() == 0).toList();
        long lost = verified.stream().mapToLong(keys -> keys.missing() + keys.wrong()).sum();
        Check check = Check.of(Checks.name("lost-keys", kind), verified.size());
        all.add(lost == 0
                ? check
                : check.found("Lost keys: " + subject.kind(kind),
                        Words.count(lost, "key was", "keys were") + " missing or wrong after "
                                + Checks.trials(verified.size())
                                + ".",
                        "Correct the procedure, and make it compare the data before a node serves clients."));
    }
}
