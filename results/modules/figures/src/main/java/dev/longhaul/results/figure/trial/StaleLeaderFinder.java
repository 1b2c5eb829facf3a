package dev.longhaul.results.figure.trial;

import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.election.DualLeader;
import dev.longhaul.results.figure.statistics.InOrder;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.figure.trial.ClientView.Outcomes;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.RunHeader.ClientLinkRecord;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.answer.Violation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Measures the split-brain of one trial by what nodes served. An answer is an old leader's own if that node still had
 * the role of leader, or if it cannot have forwarded the request to its successor.
 */
final class StaleLeaderFinder {
    /** An old leader has stopped serving once it has left this many requests unserved, over at least a second. */
    private static final int UNSERVED = 3;
    private static final String LOCAL_READ = "stale_get";

    private final ClusterRun run;
    private final TrialRecord trial;
    private final List<DualLeader> overlaps;
    private final List<Deposition> depositions;
    private final List<Violation> violations;
    /** The workload and the probes, in the order in which they were sent. */
    private final List<Operation> requests;
    /** By how much the moment of a change of role may be off. */
    private final long error;

    private StaleLeaderFinder(ClusterRun run, TrialRecord trial, List<DualLeader> overlaps,
            List<Deposition> depositions, List<Violation> violations) {
        this.run = run;
        this.trial = trial;
        this.overlaps = overlaps;
        this.depositions = depositions;
        this.violations = violations.stream().filter(one -> one.cluster().equals(run.cluster)).toList();
        long end = overlaps.stream().mapToLong(DualLeader::to).reduce(trial.phases().end(), Math::max);
        requests = requests(new Span(trial.t(), Math.max(trial.t(), end)));
        error = Math.max(run.clockError.orElse(0), run.leaderless ? LeaderClaims.POLLING_ERROR : 0);
    }

    /** @param violations includes stale local reads */
    static StaleLeaders find(ClusterRun run, TrialRecord trial, List<Violation> violations) {
        List<DualLeader> overlaps = InOrder.between(run.overlaps(), DualLeader::from, trial.t(), trial.phases().end());
        List<Deposition> depositions = Deposition.of(run, trial);
        if (overlaps.isEmpty() && depositions.isEmpty()) {
            return StaleLeaders.NONE;
        }
        return new StaleLeaderFinder(run, trial, overlaps, depositions, violations).find();
    }

    private StaleLeaders find() {
        List<DualLeader> windows = new ArrayList<>(overlaps);
        depositions.forEach(deposition -> extend(windows, deposition));
        windows.sort(Comparator.comparingLong(DualLeader::from));
        List<SplitWindow> measured = windows.stream().map(this::measure).toList();
        boolean asked = depositions.stream().anyMatch(deposition -> requests.stream().anyMatch(deposition::tests));
        boolean answered = measured.stream().map(window -> window.seen().atOldLeader())
                .anyMatch(old -> old.acknowledged() + old.local() > 0);
        return new StaleLeaders(measured, asked || answered);
    }

    /** A probe does not record whether its read was local. It was if the workload had no linearizable read. */
    private List<Operation> requests(Span span) {
        List<Operation> workload = run.underWay(span);
        boolean linearizable = workload.stream()
                .anyMatch(request -> request.op().equals("get") && request.t() < trial.phases().to());
        Stream<Operation> probes = InOrder.between(run.probes, Probe::t, span.from(), span.to()).stream()
                .filter(probe -> probe.measuresService() || probe.kind().staysWithOldLeader()).map(Probe::request)
                .map(request -> request.writes() || linearizable ? request : asLocal(request));
        return Stream.concat(workload.stream(), probes).sorted(Comparator.comparingLong(Operation::invoked)).toList();
    }

    private static Operation asLocal(Operation read) {
        return new Operation(read.t(), read.cluster(), read.trial(), read.client(), read.process(), LOCAL_READ,
                read.key(), read.value(), read.outcome(), read.sent(), read.end(), read.node(), read.term(),
                read.version(), read.leader());
    }

    /** If the old leader served without the role, one window covers that and its overlaps during the partition. */
    private void extend(List<DualLeader> windows, Deposition deposition) {
        Span span = deposition.span();
        boolean harmed = violations.stream().flatMap(violation -> violation.evidence().stream())
                .anyMatch(request -> span.contains(request.invoked()) && deposition.isAtOldSide(request)
                        && !isLocal(request));
        List<Operation> alone = requests.stream()
                .filter(request -> deposition.isAtOldSide(request) && !isLocal(request) && isServedIn(span, request))
                .filter(request -> harmed || deposition.isolates(request)).toList();
        if (alone.stream().allMatch(this::isInOverlap)) {
            return;
        }
        List<DualLeader> joined = windows.stream().filter(one -> one.overlaps(span.from(), span.to())).toList();
        long lastAnswer = alone.stream().mapToLong(this::answered).max().orElseThrow();
        long from = joined.stream().mapToLong(DualLeader::from).reduce(span.from(), Math::min);
        long to = joined.stream().mapToLong(DualLeader::to).reduce(lastAnswer + error + 1, Math::max);
        windows.removeAll(joined);
        windows.add(new DualLeader(run.cluster, from, to, List.of(deposition.old(), deposition.successor()),
                joined.stream().anyMatch(DualLeader::sameTerm)));
    }

    private SplitWindow measure(DualLeader window) {
        List<Operation> atOld = requests.stream().filter(request -> isAtOldLeader(window, request)).toList();
        // Followers serve local reads too.
        List<Operation> served = atOld.stream().filter(request -> isServedIn(window.span(), request))
                .filter(request -> !isLocal(request) || isInOverlap(request)).toList();
        List<DualLeader> roles = overlaps.stream().filter(one -> one.overlaps(window.from(), window.to())).toList();
        long heal = heal(window);
        Sample overlap = Sample.of(roles.stream().filter(one -> one.to() < heal).mapToLong(DualLeader::length),
                roles.stream().filter(one -> one.to() >= heal).mapToLong(DualLeader::length));
        return new SplitWindow(trial.trial(), window, seen(window, served), overlap,
                servedTime(window, served, atOld, heal));
    }

    private boolean isAtOldLeader(DualLeader window, Operation request) {
        if (window.old().contains(request.node())) {
            return true;
        }
        return depositions.stream().anyMatch(deposition -> window.old().contains(deposition.old().node())
                && deposition.isAtOldSide(request) && isServedIn(deposition.span(), request));
    }

    /** Returns when the heal began that may have ended a window; {@code Long.MAX_VALUE} if no fault was active. */
    private long heal(DualLeader window) {
        return run.faults(trial).stream().filter(fault -> fault.nature().onLinks() && fault.activeAt(window.from()))
                .mapToLong(run::ends).min().orElse(Long.MAX_VALUE);
    }

    /** The time runs from the successor's election until the old leader's last answer. */
    private Optional<Wait> servedTime(DualLeader window, List<Operation> served, List<Operation> atOld, long heal) {
        if (served.isEmpty()) {
            return Optional.empty();
        }
        Operation last = Collections.max(served, Comparator.comparingLong(this::answered));
        long lastAnswer = answered(last);
        long length = lastAnswer - window.from();
        List<Operation> later = atOld.stream()
                .filter(request -> request.invoked() > lastAnswer && request.invoked() < heal).toList();
        long latestEnd = Long.MAX_VALUE;
        if (later.size() >= UNSERVED && heal - lastAnswer > Wait.IN_FLIGHT) {
            latestEnd = answered(later.get(UNSERVED - 1));
        }
        if (isInOverlap(last) && window.to() < heal) {
            latestEnd = Math.min(latestEnd, window.to());
        }
        boolean over = latestEnd < Long.MAX_VALUE;
        long upper = over ? latestEnd - window.from() + 2 * error : length;
        return Optional.of(new Wait(length, length, over, Math.max(0, length - error), upper));
    }

    /** A request that was sent earlier may have been served while the node was still the only leader. */
    private boolean isServedIn(Span span, Operation request) {
        return request.outcome() == Outcome.OK && request.invoked() >= span.from() + error
                && answered(request) < span.to() - error;
    }

    private boolean isInOverlap(Operation request) {
        return overlaps.stream().anyMatch(one -> one.old().contains(request.node()) && isServedIn(one.span(), request));
    }

    /** Returns when the node sent its answer. */
    private long answered(Operation request) {
        if (request.outcome() == Outcome.UNKNOWN) {
            return request.invoked() + oneWay(request);
        }
        return Math.max(request.invoked(), request.end() - oneWay(request));
    }

    private long oneWay(Operation request) {
        return run.world.clientLinks().stream()
                .filter(link -> link.client().equals(request.client()) && link.node() == request.node())
                .mapToLong(ClientLinkRecord::back).findFirst().orElse(0);
    }

    private static boolean isLocal(Operation request) {
        return request.op().equals(LOCAL_READ);
    }

    /** Counts the workload's operations, and all that the old leader served, including probes. */
    private ClientView seen(DualLeader window, List<Operation> served) {
        List<Operation> inside = requests.stream()
                .filter(request -> request.process() != Probe.PROCESS && isInside(window, request)).toList();
        List<Operation> atOld = inside.stream()
                .filter(request -> window.old().contains(request.node()) && !isLocal(request)).toList();
        long local = served.stream().filter(StaleLeaderFinder::isLocal).count();
        long writes = served.stream().filter(Operation::writes).count();
        Outcomes ofOld = new Outcomes(served.size() - local, count(atOld, Outcome.REFUSED),
                count(atOld, Outcome.UNKNOWN), local, writes);
        long staleLocal = count(window, Violation.Kind.STALE_LOCAL_READ);
        return new ClientView(count(inside, Outcome.OK), count(inside, Outcome.REFUSED), count(inside, Outcome.UNKNOWN),
                count(window, Violation.Kind.STALE_READ) + staleLocal, count(window, Violation.Kind.LOST_WRITE),
                staleLocal, ofOld);
    }

    /** An answer counts if the node gave it in the window, and a request without one if it waited there. */
    private boolean isInside(DualLeader window, Operation request) {
        if (request.outcome() == Outcome.UNKNOWN) {
            return window.overlaps(request.t(), request.end());
        }
        return window.span().contains(answered(request));
    }

    private static long count(List<Operation> requests, Outcome outcome) {
        return requests.stream().filter(request -> request.outcome() == outcome).count();
    }

    private long count(DualLeader window, Violation.Kind kind) {
        return violations.stream().filter(one -> one.kind() == kind && window.overlaps(one.t(), one.end())).count();
    }
}
