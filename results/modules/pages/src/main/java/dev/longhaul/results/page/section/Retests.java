package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.FindingList.Checked;
import dev.longhaul.results.page.section.FindingList.Entry;
import dev.longhaul.results.page.section.FindingList.Status;
import dev.longhaul.results.page.text.MissText;
import dev.longhaul.results.verdict.FaultResult;
import java.util.List;
import java.util.Optional;

/** Decides whether a finding that only the baseline has is fixed. */
record Retests(List<EarlierCandidate> candidates, List<BeforeAfter> faults) {
    /** @param same this run's checks with the finding's ID */
    Entry judge(Finding earlier, List<Checked> same) {
        List<Checked> tested = same.stream().filter(one -> one.check().trials() > 0).toList();
        for (Checked now : tested) {
            if (objection(earlier, now).isEmpty()) {
                return new Entry(earlier, Status.FIXED, earlier.trials() == 0
                        ? "This run provides the missing evidence."
                        : "Not found in " + now.check().trials() + " trials of " + now.subject().name() + ".");
            }
        }
        return new Entry(earlier, Status.NOT_RETESTED, tested.isEmpty()
                ? "No trial of this run tested it."
                : objection(earlier, tested.getFirst()).orElseThrow());
    }

    /** Returns why a check without a problem does not show that a finding is fixed. */
    private Optional<String> objection(Finding earlier, Checked now) {
        boolean sameNetwork = candidates.stream().anyMatch(one -> one.is(now.subject()))
                ? candidates.stream().anyMatch(one -> one.is(now.subject()) && one.hadNetworkOf(now.subject()))
                : now.subject().conditions().equals(earlier.conditions());
        if (!sameNetwork) {
            return Optional.of("The baseline had other conditions: " + earlier.conditions() + ".");
        }
        if (now.check().worst() > earlier.limit()) {
            return Optional.of("The objective was relaxed. This run’s " + Numbers.duration(now.check().worst())
                    + " still misses the baseline’s " + Numbers.duration(earlier.limit()) + ".");
        }
        List<BeforeAfter> behind = faults.stream().filter(fault -> isBehind(fault, now)).toList();
        if (!behind.isEmpty()) {
            return behind.stream().flatMap(fault -> lack(fault).stream()).findFirst();
        }
        int needed = Math.max(FaultResult.MIN_RETESTS, earlier.trials());
        if (earlier.trials() == 0 || now.check().trials() >= needed) {
            return Optional.empty();
        }
        return Optional.of(tooFew(now.check().trials(), "", needed));
    }

    /** One kind of trial can hit many targets, and only those that were missed show a fix. */
    private static boolean isBehind(BeforeAfter fault, Checked now) {
        FaultResult before = fault.before();
        String check = now.check().name();
        boolean ofRto = check.equals(Checks.name("rto", before.trialKind()))
                && before.downtime() > fault.earlier().rto();
        boolean ofRpo = check.equals(Checks.name("lost-writes", before.trialKind())) && before.lostWrites() > 0;
        return fault.subject().cell().equals(now.subject().cell()) && (ofRto || ofRpo);
    }

    private static Optional<String> lack(BeforeAfter fault) {
        String name = MissText.fault(fault.before().fault());
        return switch (fault.status()) {
            case FIXED -> Optional.empty();
            case NOT_RETESTED -> Optional.of("No trial of this run repeated the " + name + ".");
            case TOO_FEW_TRIALS -> Optional.of(
                    tooFew(fault.after().orElseThrow().met(), " with the " + name, fault.before().retestsNeeded()));
            default -> Optional.of(fault.result() + " (" + name + ").");
        };
    }

    private static String tooFew(int trials, String which, int needed) {
        return "Not found in " + Words.count(trials, "trial", "trials") + which + ", but a retest needs " + needed
                + ".";
    }
}
