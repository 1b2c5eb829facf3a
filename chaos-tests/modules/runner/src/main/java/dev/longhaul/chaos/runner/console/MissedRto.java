package dev.longhaul.chaos.runner.console;

import dev.longhaul.results.figure.downtime.Downtime;
import dev.longhaul.results.page.text.ProbeText;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.RunLine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Reports a missed RTO while its trial still runs. It sees only the plain case, in which every probe of one kind from
 * one region has failed for longer than the RTO. The verdict does not depend on it. Thread-safe.
 */
public final class MissedRto {

    private final long rto;
    private final List<String> nodes;
    private final LongSupplier overload;
    private final Consumer<LiveFindings.Finding> report;
    private final Map<List<Object>, Series> series = new HashMap<>();
    private final List<FaultRecord> faults = new ArrayList<>();
    /** Empty unless the RTO limits the running trial, and no miss has been reported for it. */
    private Optional<String> trial = Optional.empty();

    /** The probes of one kind and region, by the time at which they were due. They can end in another order. */
    private static final class Series {
        private long lastSuccess;
        private long firstFailure;
        private long lastFailure;
        /** The host's total at the last failure. */
        private long overload;
    }

    /**
     * @param nodes the region of each node
     * @param overload the nanoseconds for which the host has been overloaded so far
     */
    public MissedRto(long rto, List<String> nodes, LongSupplier overload, Consumer<LiveFindings.Finding> report) {
        this.rto = rto;
        this.nodes = nodes;
        this.overload = overload;
        this.report = report;
    }

    /** Takes any line of the cluster. */
    public synchronized void accept(RunLine line) {
        if (line instanceof Measurement.TrialStart start) {
            trial = Optional.of(start.trial()).filter(any -> Downtime.measures(start.kind()));
            faults.clear();
        } else if (line instanceof FaultRecord fault) {
            faults.add(fault);
        } else if (line instanceof Probe probe && (probe.periodic() || probe.kind().occasional())) {
            Series own = series.computeIfAbsent(List.of(probe.client(), probe.kind().series()), any -> new Series());
            if (probe.result() != Probe.Result.FAILED) {
                own.lastSuccess = Math.max(own.lastSuccess, probe.t());
            } else if (own.lastSuccess > 0 && probe.t() > own.lastSuccess) {
                failed(own, probe);
            }
        }
    }

    private void failed(Series own, Probe probe) {
        long overloadSoFar = overload.getAsLong();
        // The service may have been up during a long gap between two probes, or down only for lack of CPU time.
        if (own.firstFailure < own.lastSuccess || probe.t() - own.lastFailure > rto / 2
                || overloadSoFar > own.overload) {
            own.firstFailure = probe.t();
        }
        own.overload = overloadSoFar;
        own.lastFailure = Math.max(own.lastFailure, probe.t());
        boolean connected = faults.stream().noneMatch(fault -> fault.cutsOff(probe.client(), nodes));
        if (trial.isEmpty() || faults.isEmpty() || !connected) {
            return;
        }
        if (probe.t() - Math.max(own.firstFailure, faults.get(0).inEffect()) > rto) {
            report.accept(new LiveFindings.Finding("RTO " + trial.get(), "a missed RTO: "
                    + ProbeText.requests(probe.kind()) + " from " + probe.client() + " have failed for over "
                    + Console.time(rto) + " (" + (probe.reason().isEmpty() ? "" : probe.reason() + ", ") + "trial "
                    + trial.get() + ")"));
            trial = Optional.empty();
        }
    }
}
