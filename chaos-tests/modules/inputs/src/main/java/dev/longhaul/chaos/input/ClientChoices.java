package dev.longhaul.chaos.input;

import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.workload.KeyDistribution;
import dev.longhaul.chaos.workload.Mix;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.text.NumberText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns {@code -Dworkload} and {@code -Dclient.*} into the workload of the trials that have none of their own. */
public final class ClientChoices {
    private static final String OWN_KEYS = "own";
    private static final int MAX_KEYS = 1000;
    private static final int KEYS_PER_WRITE_RATE = 2;
    /** More concurrent requests on one key would keep the linearizability check busy. */
    private static final int MAX_RATE_PER_KEY = 10;
    private static final double MIN_RATE = 0.1;
    /** The most requests a second that one site sends. */
    public static final double MAX_RATE = 1000;
    private static final long MAX_TIMEOUT = TimeUnit.SECONDS.toNanos(60);
    /** The workload of a run without properties. */
    public static final Workload USUAL = of(new SettingValues(Map.of()), List.of(), List.of());

    /** The requests a second that each site sends to a product, or to a simulation of its timers. */
    public static final int PRODUCT_RATE = 5;

    private ClientChoices() {
    }

    /** @throws BadChoice if one of the systems does not support the workload */
    static Workload of(SettingValues values, List<SystemChoice> systems, List<World> topologies) {
        Workload.Kind kind = values.get(Settings.WORKLOAD);
        systems.stream().flatMap(system -> system.lacks(kind.mix()).stream()).findFirst().ifPresent(lack -> {
            throw new BadChoice(Settings.WORKLOAD.name(), kind.text(),
                    lack + ". Workloads that all selected systems support: " + supported(systems));
        });
        int sites = topologies.isEmpty() ? 1 : Math.max(1, topologies.get(0).clients().size());
        Optional<StatedLoad> study = values.find(Settings.STUDY).map(Study::read).flatMap(Study::load);
        Optional<Double> statedRate = statedRate(values, study, sites);
        statedRate.ifPresent(rate -> useAsDefault(rate, values));
        setDefaults(values, systems);
        Optional<Mix> stated = study.map(load -> load.mix(sites));
        OptionalInt keys = values.get(Settings.CLIENT_KEYS);
        int ownKeys = statedRate.map(rate -> keysFor(rate, stated.orElse(kind.mix()))).orElse(0);
        Workload shared = Workload.of(kind, values.get(Settings.CLIENT_RATE), "")
                .onKeys(keys.orElseGet(() -> Math.max(ownKeys, USUAL.keys())))
                .withOpTimeout(values.get(Settings.CLIENT_TIMEOUT));
        if (stated.isPresent() && !values.has(Settings.WORKLOAD)) {
            shared = shared.withMix(stated.get());
        }
        return keys.isPresent() ? shared : shared.spread(new KeyDistribution.Own());
    }

    /** Returns each site's share of the study's load, or of an objective that replaces it. */
    private static Optional<Double> statedRate(SettingValues values, Optional<StatedLoad> study, int sites) {
        Optional<Long> objective = comparesProducts(values) ? values.find(ObjectiveSettings.LOAD) : Optional.empty();
        if (objective.isEmpty() || objective.equals(study.map(StatedLoad::objective))) {
            return study.map(load -> load.rate(sites));
        }
        return Optional.of(Math.clamp((double) objective.get() / sites, MIN_RATE, MAX_RATE));
    }

    private static void useAsDefault(double rate, SettingValues values) {
        values.defaultTo(Settings.CLIENT_RATE, String.format(Locale.ROOT, "%.2f", rate));
        // The write latency trials send nothing but writes.
        values.defaultTo(Settings.LATENCY_RATE, String.format(Locale.ROOT, "%.2f", Math.min(5, rate)));
    }

    /** Some products take one write of a key at a time, so too few keys would overload them. */
    private static int keysFor(double rate, Mix mix) {
        double writes = rate * mix.writeShare();
        return (int) Math.min(MAX_KEYS, Math.max(KEYS_PER_WRITE_RATE * writes, rate / MAX_RATE_PER_KEY));
    }

    private static void setDefaults(SettingValues values, List<SystemChoice> systems) {
        if (values.isIn(Mode.DEPLOYMENTS) && (values.isIn(Mode.SIMULATED) || !mayAdapt(values)
                && values.has(Settings.PROBE_RATE))) {
            // Some deployments are easily overloaded, and no search will protect them.
            values.defaultTo(Settings.CLIENT_RATE, "1");
            values.defaultTo(Settings.PROBE_RATE, "1");
        }
        if (systems.stream().flatMap(system -> system.running().stream())
                .anyMatch(system -> system.descriptor().needsManyKeys())) {
            values.defaultTo(Settings.CLIENT_KEYS, "100");
        }
        if (systems.stream().flatMap(system -> system.running().stream()).map(DescribedSystem::descriptor)
                .anyMatch(system -> system.packaging().has(SystemTrait.SERVICE_FAULTS) || system.usesCommands())) {
            // A request that times out costs a connection. Reconnecting through a distant load balancer can take longer
            // than the usual timeout, so that a faster client would keep an outage going by itself.
            values.defaultTo(Settings.CLIENT_RATE, "5");
            values.defaultTo(Settings.CLIENT_TIMEOUT, "5s");
        }
        values.defaultTo(Settings.PROBE_RATE,
                Integer.toString(ProbeRate.of(systems.stream().flatMap(system -> system.running().stream()))));
        if (comparesProducts(values) && values.isIn(Mode.WITH_PRODUCTS) && values.get(Settings.PROBE_RATE) > 0) {
            // Several clusters share the host, and the probes carry part of the load.
            values.defaultTo(Settings.CLIENT_RATE, Integer.toString(PRODUCT_RATE));
        }
    }

    private static String supported(List<SystemChoice> systems) {
        return Stream.of(Workload.Kind.values())
                .filter(kind -> systems.stream().allMatch(system -> system.lacks(kind.mix()).isEmpty()))
                .map(Workload.Kind::text).collect(Collectors.joining(", "));
    }

    static Workload.Kind kind(String name, String text) {
        return Workload.Kind.of(Choices.oneOf(name, text, Workload.Kind.names()));
    }

    static double rate(String name, String text) {
        double rate = NumberText.decimal(text).orElse(0);
        if (rate < MIN_RATE || rate > MAX_RATE) {
            throw new BadChoice(name, text, "invalid rate. Use 0.1 to 1000 requests per second.");
        }
        // A rate such as 2.500 is clear, because 2500 exceeds the maximum.
        if (rate * 1000 <= MAX_RATE) {
            Parsers.doubtThousands(name, text);
        }
        return rate;
    }

    /** Returns empty if each region has the default number of keys for itself. */
    static OptionalInt keys(String name, String text) {
        if (text.equals(OWN_KEYS)) {
            return OptionalInt.empty();
        }
        long keys = NumberText.whole(text).orElse(0);
        if (keys < 1 || keys > MAX_KEYS) {
            throw new BadChoice(name, text,
                    "invalid number of keys. Use a whole number from 1 to 1000, or '" + OWN_KEYS + "'.");
        }
        return OptionalInt.of((int) keys);
    }

    static long timeout(String name, String text) {
        long nanos = Parsers.duration(name, text);
        if (nanos > MAX_TIMEOUT) {
            throw new BadChoice(name, text, "the client timeout can be at most 60s.");
        }
        return nanos;
    }

    /** Returns whether a run's rates may be lowered for a product that cannot sustain them. */
    public static boolean mayAdapt(SettingValues values) {
        return comparesProducts(values) && !values.isIn(Mode.SIMULATED) && !values.has(Settings.INSTALLATION)
                && values.find(Settings.PROBE_RATE).orElse(0.0) > 0;
    }

    /** A scenario or a chaos run keeps the load that it describes. */
    private static boolean comparesProducts(SettingValues values) {
        return values.isIn(Mode.DECISION) || values.isIn(Mode.RUN);
    }
}
