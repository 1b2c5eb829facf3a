package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.input.ClientChoices;
import dev.longhaul.chaos.input.SettingValues;
import dev.longhaul.chaos.input.Settings;
import java.util.List;

/**
 * The rates of a configuration's probes and workload, per second and region. The workload yields first, because the
 * probe rate is the resolution of the downtime.
 */
public record LoadLevel(double probeRate, double clientRate) {
    private static final List<LoadLevel> CEILINGS = List.of(new LoadLevel(0.25, 0.1), new LoadLevel(0.5, 0.1),
            new LoadLevel(1, 0.2), new LoadLevel(2, 1), new LoadLevel(Double.MAX_VALUE, Double.MAX_VALUE));

    /** Returns the levels to choose from, the lowest first. Rates that the user gave are the same in all of them. */
    public static List<LoadLevel> choices(Trials trials) {
        SettingValues values = trials.settings();
        LoadLevel usual = of(trials);
        if (!ClientChoices.mayAdapt(values) || trials.isBuiltIn() || usual.probeRate == 0) {
            return List.of(usual);
        }
        return CEILINGS.stream().map(ceiling -> new LoadLevel(
                values.has(Settings.PROBE_RATE) ? usual.probeRate : Math.min(usual.probeRate, ceiling.probeRate),
                values.has(Settings.CLIENT_RATE) ? usual.clientRate : Math.min(usual.clientRate, ceiling.clientRate)))
                .distinct().toList();
    }

    /** Returns the rates of these trials. */
    public static LoadLevel of(Trials trials) {
        return new LoadLevel(trials.probeRate(), trials.workload().rate());
    }

    /** Each probe interval has a write and a read. */
    double requestRate() {
        return 2 * probeRate + clientRate;
    }

    /**
     * Returns what remains for checks. The {@link LoadSearch} tests twice the request rate, and the occasional probes
     * add less than one request to an interval.
     */
    double spareRate() {
        return probeRate + clientRate;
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
        return new Trials(trials.timeouts(), trials.world(), trials.clients(), trials.workload().withRate(clientRate),
                trials.traits(), values);
    }
}
