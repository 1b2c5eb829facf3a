package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.input.ClientChoices;
import dev.longhaul.chaos.input.ObjectiveSettings;
import dev.longhaul.chaos.input.SettingValues;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.workload.Mix;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Measurement.SustainedLoad;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The rates of a configuration's probes and workload, per second and region. The workload yields first, because the
 * probe rate is the resolution of the downtime. A stated load that the product carries never yields.
 *
 * @param probesStandIn whether the probes replace as many of the workload's writes and reads, instead of adding to them
 */
public record LoadLevel(double probeRate, double clientRate, boolean probesStandIn) {
    private static final List<LoadLevel> CEILINGS = List.of(new LoadLevel(0.25, 0.1), new LoadLevel(0.5, 0.1),
            new LoadLevel(1, 0.2), new LoadLevel(2, 1), new LoadLevel(Double.MAX_VALUE, Double.MAX_VALUE));

    /** The workload keeps this many writes and reads a second, for the safety checks. */
    private static final double MIN_KEPT = 0.1;

    /** A level at which the probes add to the workload. */
    public LoadLevel(double probeRate, double clientRate) {
        this(probeRate, clientRate, false);
    }

    /** Returns the level that a search has chosen. */
    public static LoadLevel of(SustainedLoad found) {
        return new LoadLevel(found.probeRate(), found.clientRate(), found.probesStandIn());
    }

    /** Returns the planned workload with few probes, which stand in for part of it unless the user has set its rate. */
    static LoadLevel standingIn(Trials planned) {
        Workload workload = planned.workload();
        double writeShare = workload.mix().writeShare();
        double ofRarerKind = workload.rate() * Math.min(writeShare - workload.mix().loginShare(), 1 - writeShare);
        double few = Math.min(planned.probeRate(), ofRarerKind >= 1 ? 1 : 0.5);
        return new LoadLevel(planned.settings().has(Settings.PROBE_RATE) ? planned.probeRate() : few, workload.rate(),
                !planned.settings().has(Settings.CLIENT_RATE));
    }

    /**
     * Returns the level at which a fault is repeated if these trials have overloaded the product. It is empty if
     * Longhaul adds as little as it can to the user's load.
     */
    public static Optional<LoadLevel> lighter(Trials trials) {
        List<LoadLevel> levels = choices(trials);
        if (trials.settings().has(ObjectiveSettings.LOAD)) {
            boolean probesAdd = trials.workload().rate() == trials.settings().get(Settings.CLIENT_RATE);
            levels = probesAdd && ClientChoices.mayAdapt(trials.settings()) ? List.of(standingIn(trials)) : List.of();
        }
        return levels.reversed().stream().filter(level -> level.requestRate() < of(trials).requestRate()).findFirst();
    }

    /** Returns whether Longhaul may choose the load by what the system can carry. */
    static boolean mayAdapt(Trials trials) {
        return ClientChoices.mayAdapt(trials.settings()) && !trials.isBuiltInRaft() && trials.probeRate() > 0;
    }

    /** Returns the levels to choose from, the lowest first. Rates that the user gave are the same in all of them. */
    public static List<LoadLevel> choices(Trials trials) {
        SettingValues values = trials.settings();
        LoadLevel usual = of(trials);
        if (!mayAdapt(trials)) {
            return List.of(usual);
        }
        return CEILINGS.stream().map(ceiling -> new LoadLevel(
                values.has(Settings.PROBE_RATE) ? usual.probeRate : Math.min(usual.probeRate, ceiling.probeRate),
                values.has(Settings.CLIENT_RATE) ? usual.clientRate : Math.min(usual.clientRate, ceiling.clientRate)))
                .distinct().toList();
    }

    /** Returns the record of a change to this level after the search. */
    public SustainedLoad record(Cluster cluster, Cell cell) {
        return new SustainedLoad(cluster.now(), cluster.id(), "", cell, "", probeRate, clientRate, List.of(), List.of(),
                probesStandIn);
    }

    /** Returns the rates of these trials. */
    public static LoadLevel of(Trials trials) {
        return new LoadLevel(trials.probeRate(), trials.workload().rate());
    }

    /** Each probe interval has a write and a read. */
    double requestRate() {
        return probesStandIn ? Math.max(2 * probeRate, clientRate) : 2 * probeRate + clientRate;
    }

    /**
     * Returns the rate that remains for checks. The {@link LoadSearch} tests twice the probes, and twice the workload
     * unless that is the stated load. The occasional probes add less than one request to an interval.
     */
    public static double spareRate(Trials trials) {
        boolean workloadHasRoom = !trials.settings().has(ObjectiveSettings.LOAD) || trials.probeRate() == 0;
        return trials.probeRate() + (workloadHasRoom ? trials.workload().rate() : 0);
    }

    /** Returns the trials with these rates. */
    public Trials applyTo(Trials trials) {
        if (equals(of(trials))) {
            return trials;
        }
        SettingValues values = trials.settings().with(Settings.PROBE_RATE, probeRate);
        if (!values.has(Settings.LATENCY_RATE) && !values.has(Settings.CLIENT_RATE)) {
            // As many writes as the probes and the workload send together.
            values = values.with(Settings.LATENCY_RATE,
                    Math.min(trials.workload().rate(), probeRate + clientRate / 2));
        }
        Workload workload = trials.workload().withRate(clientRate);
        return new Trials(trials.timeouts(), trials.world(), trials.clients(),
                probesStandIn ? withoutProbes(workload) : workload, trials.traits(), values);
    }

    private Workload withoutProbes(Workload whole) {
        Map<Mix.Share, Double> shares = whole.mix().shares();
        double sum = shares.values().stream().mapToDouble(Double::doubleValue).sum();
        double writeShare = whole.mix().writeShare();
        Map<Mix.Share, Double> rates = new EnumMap<>(Mix.Share.class);
        shares.forEach((share, part) -> {
            if (share == Mix.Share.LOGIN) {
                rates.put(share, clientRate * part / sum);
                return;
            }
            double ofKind = clientRate * (share.writes() ? writeShare - whole.mix().loginShare() : 1 - writeShare);
            double kept = Math.min(ofKind, Math.max(MIN_KEPT, ofKind - probeRate));
            rates.put(share, clientRate * part / sum * kept / ofKind);
        });
        return whole.withMix(new Mix(rates)).withRate(rates.values().stream().mapToDouble(Double::doubleValue).sum());
    }
}
