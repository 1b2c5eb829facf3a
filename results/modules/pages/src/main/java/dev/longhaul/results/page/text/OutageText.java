package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.Disruptions;
import dev.longhaul.results.figure.downtime.Cause;
import dev.longhaul.results.figure.downtime.Downtime;
import dev.longhaul.results.figure.downtime.Outage;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sentences that say which requests failed, and why. The console, the pages and the findings share them. */
public record OutageText(Facts facts, Cell cell) {
    private static final long NOTABLE = 1_000_000_000;

    private record Found(Downtime downtime, Outage outage, Wait length) {
        boolean isOfWritesOrReads() {
            return outage.kind() == Probe.Kind.WRITE || outage.kind() == Probe.Kind.READ;
        }
    }

    private Disruptions seen() {
        return facts.figures(cell).disruptions();
    }

    private static Stream<Found> outages(Downtime trial) {
        return trial.outages().stream().filter(outage -> outage.cause().planned())
                .map(outage -> new Found(trial, outage, trial.length(outage)));
    }

    /** Older runs have no reasons, and the built-in node's only reason is its election. */
    private Optional<Found> find(Predicate<TrialKind> kinds) {
        return seen().probed().filter(trial -> kinds.test(trial.trial().kind()) && !cell.yardstick())
                .flatMap(OutageText::outages)
                .max(Comparator.comparingLong((Found one) -> one.length.most()).thenComparing(Found::isOfWritesOrReads))
                .filter(found -> !found.outage.reason().isEmpty());
    }

    /** Names the longest outage of some kinds of trial, with its requests, its bounds and its reason. */
    public Optional<String> longest(Predicate<TrialKind> kinds) {
        return find(kinds).map(this::describe);
    }

    private String describe(Found found) {
        Wait length = found.length;
        TrialRecord trial = found.downtime.trial();
        return "Longest outage: " + ProbeText.requests(found.outage.kind()) + " from " + found.outage.client()
                + " failed for " + Words.longest(length.upperBound()) + ProbeText.reason(found.outage)
                + (facts.isForCommittee() ? " (" + facts.trial(trial) + ")." : " in " + facts.trial(trial) + ".")
                + (length.over() ? " " + bounds(found) : "") + others(found);
    }

    private static String bounds(Found found) {
        Wait length = found.length;
        String upper = Numbers.duration(length.upper());
        if (length.lower() > 0) {
            return "Its bounds are " + Numbers.duration(length.lower()) + " and " + upper + ".";
        }
        String doubt;
        if (length.least() < length.most()) {
            doubt = "Longhaul or its host may have caused it";
        } else if (found.outage.failed() == 0) {
            doubt = "no probe failed, and the route to a new leader could explain such a delay";
        } else {
            doubt = "too few probes failed";
        }
        return "It lasted at most " + upper + ". It has no lower bound, because " + doubt + ".";
    }

    /** Names the other kinds of request that failed in the same trial for longer than its writes and reads. */
    private static String others(Found longest) {
        long usual = outages(longest.downtime).filter(Found::isOfWritesOrReads).mapToLong(one -> one.length.most())
                .max().orElse(0);
        Map<Probe.Kind, Found> kinds = new EnumMap<>(Probe.Kind.class);
        outages(longest.downtime)
                .filter(one -> one.outage.kind() != longest.outage.kind() && one.length.most() > usual + NOTABLE)
                .forEach(one -> kinds.merge(one.outage.kind(), one,
                        (first, next) -> next.length.most() > first.length.most() ? next : first));
        return kinds.values().stream().map(one -> " " + Words.sentence(ProbeText.requests(one.outage.kind()))
                + " failed for " + Words.longest(one.length.upperBound()) + ProbeText.reason(one.outage) + ".")
                .collect(Collectors.joining());
    }

    /** Returns " for updates (mostly 503)", for the longest outage after a kind of fault. */
    public String waitedFor(TrialKind fault) {
        return find(fault::equals)
                .map(found -> " for " + ProbeText.requests(found.outage.kind()) + ProbeText.reason(found.outage))
                .orElse("");
    }

    /** Returns the kind of request behind a fault's longest outage, unless it is that of all writes or reads. */
    public Optional<String> singledOut(TrialKind fault) {
        return find(fault::equals).filter(found -> !found.isOfWritesOrReads())
                .map(found -> ProbeText.requests(found.outage.kind()));
    }

    /** The tables of downtime do not show an outage of other requests, or how near its bounds are to the RTO. */
    private boolean isSurprising(Found found) {
        return !found.isOfWritesOrReads() && found.length.most() >= NOTABLE
                || found.length.upper() > facts.evaluation().assessment(cell).goals().service();
    }

    /** Returns the warnings. */
    Stream<String> cautions() {
        return Stream.of(rejection(), find(any -> true).filter(this::isSurprising).map(this::describe), unmeasured(),
                refusedLogin()).flatMap(Optional::stream);
    }

    /** Returns what is worth knowing, but no warning. */
    Stream<String> notes() {
        return Stream.of(find(any -> true).filter(found -> !isSurprising(found)).map(this::describe), sessions())
                .flatMap(Optional::stream);
    }

    /** Names the longest outage in which the server mostly answered with a 4xx status. */
    public Optional<String> rejection() {
        return seen().outages(Cause.Type.FAULT, Cause.Type.HEAL, Cause.Type.STEP, Cause.Type.UNKNOWN).stream()
                .filter(outage -> outage.isRejection() && outage.length().most() >= NOTABLE).findFirst()
                .map(outage -> "The server rejected " + ProbeText.requests(outage.kind()) + " for "
                        + Words.longest(outage.length().upperBound()) + ProbeText.reason(outage) + ". "
                        + (outage.length().untold()
                                ? "This does not count against the product. " + loginAdvice()
                                : "Check the requests, the token and the rate first."));
    }

    private String loginAdvice() {
        return refusal().isPresent()
                ? "Longhaul could not log in again."
                : "Add a login with 'every' to the file.";
    }

    private Optional<Probe> refusal() {
        return seen().timelines().stream().flatMap(timeline -> timeline.logins().refusal().stream()).findFirst();
    }

    private Optional<String> refusedLogin() {
        return refusal().map(login -> "Logins were not measured"
                + (login.trial().isEmpty() || facts.isForCommittee() ? "" : " from trial " + login.trial() + " on")
                + ", because the server refused the credential (" + login.reason() + "). Longhaul stopped its login"
                + " probes to avoid a lockout. Use a credential with unlimited uses, or set 'loginProbes: no'.");
    }

    private Optional<String> unmeasured() {
        Map<Probe.Kind, String> kinds = new EnumMap<>(Probe.Kind.class);
        seen().timelines().forEach(timeline -> kinds.putAll(timeline.unmeasured()));
        if (kinds.containsValue("")) {
            return Optional.of("Most deletes failed. This run is from an earlier release, which did not record why, so"
                    + " they do not count as downtime. Repeat the run.");
        }
        List<String> names = kinds.entrySet().stream()
                .map(kind -> ProbeText.requests(kind.getKey()) + " (" + kind.getValue() + ")").toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("Not measured, because they failed from the start: " + Words.list(names) + ".");
    }

    private Optional<String> sessions() {
        List<Probe> logins = seen().timelines().stream().flatMap(timeline -> timeline.logins().endedSessions().stream())
                .filter(login -> seen().trials().stream().map(Downtime::trial)
                        .anyMatch(trial -> trial.trial().equals(login.trial()) && trial.phases().from() <= login.t()))
                .toList();
        return logins.stream().findFirst().map(first -> "A fault ended the clients’ sessions in "
                + Words.count(logins.stream().map(Probe::trial).distinct().count(), "trial", "trials") + " (status "
                + first.reason() + "). Longhaul logged in again, and applications must do the same.");
    }
}
