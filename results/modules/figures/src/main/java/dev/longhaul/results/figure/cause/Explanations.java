package dev.longhaul.results.figure.cause;

import dev.longhaul.results.figure.downtime.Cause;
import dev.longhaul.results.figure.downtime.Downtime;
import dev.longhaul.results.figure.downtime.Outage;
import dev.longhaul.results.figure.downtime.Timelines;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains the outages of one configuration. Each explanation is computed when it is first asked for. */
public final class Explanations {
    /** For a sweep, which stores no single trials. */
    public static final Explanations NONE = new Explanations(Optional.empty(), List.of(), List.of());

    private record Source(Run run, Layers layers) {}

    /** One site's wait, before it has evidence. */
    private record Waiting(String client, Probe.Kind kind, Span span, boolean over, boolean ended) {}

    private final Optional<Source> source;
    private final List<Downtime> trials;
    private final List<Outage> unprovoked;
    private final Map<String, Optional<Explanation>> byTrial = new HashMap<>();
    private final Map<String, ClusterRecord> clusters = new HashMap<>();

    private Explanations(Optional<Source> source, List<Downtime> trials, List<Outage> unprovoked) {
        this.source = source;
        this.trials = trials;
        this.unprovoked = unprovoked;
    }

    /**
     * @param trials those with a fault or an operator step
     * @param unprovoked the outages that no fault, heal or step began, the longest first
     */
    public static Explanations of(Run run, Cell cell, List<Downtime> trials, List<Outage> unprovoked) {
        RunHeader.WorldRecord topology = run.header().worlds().stream()
                .filter(world -> world.name().equals(cell.world())).findFirst().orElseThrow();
        Source source = new Source(run, new Layers(run.header(), topology, cell));
        return new Explanations(Optional.of(source), trials, unprovoked);
    }

    /** Explains the longest outage of a trial with a fault or a step; empty if no connected client waited. */
    public synchronized Optional<Explanation> ofTrial(String trial) {
        return byTrial.computeIfAbsent(trial, _ -> trials.stream().filter(one -> one.trial().trial().equals(trial))
                .findFirst().flatMap(this::explain));
    }

    /** Returns the first queue that kept growing until a heal, and so missed the load objective. */
    public synchronized Optional<Explanation> ofQueue() {
        return trials.stream().filter(one -> one.trial().cause() == TrialCause.QUEUE_GREW).findFirst()
                .flatMap(downtime -> queue(downtime, answers(downtime)));
    }

    /** Requests that are served late are no outage, so this looks for a queue in the whole time of the fault. */
    private Optional<Explanation> queue(Downtime downtime, Answers answers) {
        TrialRecord trial = downtime.trial();
        if (!trial.kind().awaitsWrites() || trial.phases().to() <= trial.phases().from()) {
            return Optional.empty();
        }
        Span fault = new Span(trial.phases().from(), trial.phases().to());
        for (Downtime.Region region : downtime.regions()) {
            if (region.writes() && region.connected().isPresent()) {
                Waiting whole = new Waiting(region.client(), Probe.Kind.WRITE, fault, false, false);
                Phase last = new Phases(episode(trial, downtime.interval(), answers, whole)).inOrder().getLast();
                if (last.cause() == OutageCause.OVERLOAD) {
                    return Optional.of(new Explanation(trial.trial(), trial.kind(), region.client(), List.of(last),
                            List.of()));
                }
            }
        }
        return Optional.empty();
    }

    private Answers answers(Downtime downtime) {
        return downtime.probed()
                ? Answers.ofProbes(source.orElseThrow().run(), downtime.trial())
                : Answers.ofWorkload(downtime.requests());
    }

    /** Explains the longest outage that no fault, heal or step began. */
    public synchronized Optional<Explanation> ofUnprovoked() {
        // The host or Longhaul itself may have caused any other.
        if (unprovoked.isEmpty() || !unprovoked.getFirst().is(Cause.Type.UNKNOWN)) {
            return Optional.empty();
        }
        Outage longest = unprovoked.getFirst();
        Run run = source.orElseThrow().run();
        return run.trials().stream().filter(trial -> trial.trial().equals(longest.cause().trial())).findFirst()
                .map(trial -> explain(trial, Timelines.of(run).timeline(trial).interval(),
                        Answers.ofProbes(run, trial), List.of(waiting(longest, longest.length()))));
    }

    private Optional<Explanation> explain(Downtime downtime) {
        TrialRecord trial = downtime.trial();
        List<Waiting> waits = new ArrayList<>();
        for (Outage outage : downtime.outages()) {
            if (!outage.is(Cause.Type.ISOLATION)) {
                waits.add(waiting(outage, downtime.length(outage)));
            }
        }
        if (waits.isEmpty()) {
            sinceFault(downtime).ifPresent(waits::add);
        }
        Answers answers = answers(downtime);
        Optional<Explanation> queue = queue(downtime, answers);
        if (waits.isEmpty()) {
            return queue;
        }
        // Writes stand for the other requests that waited about as long.
        waits.sort(Comparator.comparingLong(
                (Waiting one) -> one.span().length() + (one.kind() == Probe.Kind.WRITE ? Wait.IN_FLIGHT : 0))
                .reversed());
        Explanation longest = explain(trial, downtime.interval(), answers, waits);
        return Optional.of(queue.isEmpty() ? longest : longest.with(queue.get().main()));
    }

    /** @param length the outage's length as figures have it, which may count from the fault */
    private static Waiting waiting(Outage outage, Wait length) {
        long end = outage.since() + outage.length().most();
        return new Waiting(outage.client(), outage.kind().series(), new Span(end - length.most(), end), length.over(),
                outage.length().over());
    }

    /** A failover has a downtime without a failed probe, and without any probes. It must have begun at the fault. */
    private Optional<Waiting> sinceFault(Downtime downtime) {
        Optional<Downtime.Region> worst = downtime.worst(true);
        if (worst.isEmpty() || !downtime.trial().kind().takesTheLeader()) {
            return Optional.empty();
        }
        Wait wait = worst.get().connected().orElseThrow();
        long fault = downtime.trial().phases().from();
        Span span = new Span(fault, fault + wait.most());
        boolean servedMeanwhile = downtime.requests(worst.get().client(), true).stream()
                .anyMatch(one -> !one.failed() && one.t() >= fault && one.end() < span.to() - Wait.IN_FLIGHT);
        if (wait.most() == 0 || servedMeanwhile) {
            return Optional.empty();
        }
        return Optional.of(new Waiting(worst.get().client(), Probe.Kind.WRITE, span, wait.over(), wait.over()));
    }

    /** @param waits the longest first */
    private Explanation explain(TrialRecord trial, long interval, Answers answers, List<Waiting> waits) {
        Waiting longest = waits.getFirst();
        List<Phase> phases = new Phases(episode(trial, interval, answers, longest)).inOrder();
        Explanation found = new Explanation(trial.trial(), trial.kind(), longest.client(), phases, List.of());
        double notable = Explanation.NOTABLE * found.nanos();
        for (Waiting wait : waits) {
            boolean afterHeal = wait.span().from() >= Math.max(trial.phases().to(), longest.span().to());
            if (afterHeal || wait.span().length() < notable) {
                continue;
            }
            Episode episode = episode(trial, interval, answers, wait);
            Phases ofSite = new Phases(episode);
            for (Phase phase : Stream.concat(ofSite.hidden().stream(), ofSite.inOrder().stream()).toList()) {
                boolean resolved = phase.known() && phase.nanos() > episode.resolution();
                if (resolved && (phase.untilHeal() || phase.nanos() >= notable)) {
                    found = found.with(phase);
                }
            }
        }
        return found;
    }

    private Episode episode(TrialRecord trial, long interval, Answers answers, Waiting wait) {
        Source known = source.orElseThrow();
        ClusterRecord cluster = clusters.computeIfAbsent(trial.cluster(), id -> new ClusterRecord(known.run(), id));
        return new Episode(known.layers(), cluster, answers, wait.client(), wait.kind(), wait.span(), wait.over(),
                wait.ended(), interval, trial);
    }
}
