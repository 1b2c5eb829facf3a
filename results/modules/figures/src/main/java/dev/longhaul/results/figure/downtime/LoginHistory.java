package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Probe.Kind;
import dev.longhaul.results.record.Probe.Result;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What the probes of one cluster show about its logins, besides their outages.
 *
 * @param known whether the product's file has a login
 * @param endedSessions the logins that clients needed because the system had ended their session
 * @param refusal the login whose refused credential ended the login probes
 */
public record LoginHistory(boolean known, List<Probe> endedSessions, Optional<Probe> refusal) {
    static LoginHistory of(List<Probe> probes) {
        return new LoginHistory(probes.stream().anyMatch(one -> one.kind() == Kind.LOGIN || one.kind() == Kind.SESSION),
                probes.stream().filter(one -> one.kind() == Kind.SESSION && one.result() == Result.OK).toList(),
                probes.stream().filter(one -> one.result() == Result.REFUSED).min(Comparator.comparingLong(Probe::t)));
    }

    /**
     * Returns the probes without the logins from the refusal on. The refusal was an answer, so it ends the login
     * outage of any region that had one.
     */
    List<Probe> measured(List<Probe> probes) {
        if (refusal.isEmpty()) {
            return probes;
        }
        Probe refused = refusal.get();
        List<Probe> kept = new ArrayList<>(probes);
        kept.removeIf(one -> one.kind() == Kind.LOGIN && one.t() >= refused.t());
        Map<String, Probe> lastLogins = new TreeMap<>();
        kept.stream().filter(one -> one.kind() == Kind.LOGIN).sorted(Comparator.comparingLong(Probe::t))
                .forEach(login -> lastLogins.put(login.client(), login));
        lastLogins.values().stream().filter(last -> last.result() == Result.FAILED)
                .forEach(last -> kept.add(new Probe(refused.t(), refused.cluster(), refused.trial(), last.client(),
                        Kind.LOGIN, "", false, Result.OK, refused.end(), refused.node())));
        return kept;
    }

    /** Returns whether the login probes ended before or during a trial. */
    public boolean endedBy(TrialRecord trial) {
        return refusal.filter(refused -> refused.cluster().equals(trial.cluster()))
                .filter(refused -> refused.t() < trial.t() || refused.trial().equals(trial.trial())).isPresent();
    }

    /** Returns whether an outage may only show that the clients' token had ended, and they could not get another. */
    boolean excuses(String reason, long from, boolean over) {
        if (!known) {
            return reason.startsWith("401");
        }
        boolean tokenRejected = reason.startsWith("401") || reason.startsWith("403");
        // A fault that makes the system reject everything also causes a refusal, but after the outage has begun.
        boolean refusedEarlier = refusal.filter(refused -> refused.end() < from).isPresent();
        return refusedEarlier && tokenRejected && !over;
    }
}
