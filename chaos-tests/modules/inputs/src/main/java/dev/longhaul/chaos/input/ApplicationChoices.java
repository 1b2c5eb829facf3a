package dev.longhaul.chaos.input;

import static dev.longhaul.chaos.input.ApplicationSettings.ATTEMPT_TIMEOUT;
import static dev.longhaul.chaos.input.ApplicationSettings.BACKOFF;
import static dev.longhaul.chaos.input.ApplicationSettings.ERRORS;
import static dev.longhaul.chaos.input.ApplicationSettings.LIFETIME;
import static dev.longhaul.chaos.input.ApplicationSettings.MAX_RATE;
import static dev.longhaul.chaos.input.ApplicationSettings.MIX;
import static dev.longhaul.chaos.input.ApplicationSettings.OPERATIONS;
import static dev.longhaul.chaos.input.ApplicationSettings.P99;
import static dev.longhaul.chaos.input.ApplicationSettings.RATE;
import static dev.longhaul.chaos.input.ApplicationSettings.RETRIES;
import static dev.longhaul.chaos.input.ApplicationSettings.STEP;
import static dev.longhaul.chaos.input.ApplicationSettings.TIMEOUT;
import static dev.longhaul.chaos.input.ApplicationSettings.TTL;

import dev.longhaul.chaos.client.application.Application;
import dev.longhaul.chaos.client.application.ClientPolicy;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.TrialKind;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Checks the {@link ApplicationSettings} against the run, and applies them to each system's application. */
public final class ApplicationChoices {

    /** No property. The plan gives each configuration settings with its own application under this name. */
    public static final Setting<Application> APPLICATION = Setting.of("", "application", "",
            (name, text) -> Application.PLAIN);

    private static final String DEFAULT_RATE = "30";
    private static final Set<Suite> WITH_FAULTS = Set.of(Suite.TIME_TO_LEADER, Suite.SPLIT_BRAIN, Suite.SAFETY,
            Suite.REGION_LOSS, Suite.RECOVERY, Suite.MAINTENANCE);

    private ApplicationChoices() {
    }

    private static boolean measures(SettingValues values) {
        return values.get(Settings.SUITES).stream().anyMatch(suite -> suite.uses(TrialKind.OPERATIONS));
    }

    private static boolean hasOtherSuites(SettingValues values) {
        return !values.get(Settings.SUITES).stream().allMatch(suite -> suite.uses(TrialKind.OPERATIONS));
    }

    static boolean isUsed(SettingValues values) {
        return measures(values) || ApplicationSettings.ALL.stream().anyMatch(values::has);
    }

    /** Supplies the defaults of a run with an application. Call this before any mode supplies its own. */
    static void imply(SettingValues values) {
        if (isUsed(values)) {
            values.defaultTo(Settings.CONCURRENCY, "1");
            values.defaultTo(Settings.TWIN, "off");
            if (values.has(ObjectiveSettings.LATENCY)
                    && values.get(ObjectiveSettings.LATENCY) <= TimeUnit.SECONDS.toNanos(60)) {
                values.defaultTo(P99, values.text(ObjectiveSettings.LATENCY));
            }
            Stream.of(P99, ERRORS, STEP, TTL).forEach(setting -> useShownDefault(values, setting));
        }
    }

    /** The run does not record these defaults, so that its faults can be pooled with those of any other run. */
    private static <T> void useShownDefault(SettingValues values, Setting<T> setting) {
        values.override(setting,
                values.find(setting)
                        .or(() -> Optional.of(setting.parser().parse(setting.name(), setting.shownDefault()))));
    }

    /** Returns the systems as they are to run, or throws a {@link BadChoice}. */
    static List<SystemChoice> apply(SettingValues values, List<SystemChoice> systems) {
        if (!isUsed(values)) {
            return systems;
        }
        imply(values);
        checkSuites(values);
        checkLimits(values);
        systems.forEach(system -> checkNames(values, system));
        if (!measures(values) && values.get(RATE).share() == 0) {
            return systems;
        }
        return systems.stream().map(one -> new SystemChoice(
                one.described().map(product -> product.withQuietLogs(hasOtherSuites(values))), one.timeouts(),
                one.option(), one.timer(), one.timersOnly(), one.fill())).toList();
    }

    private static void checkSuites(SettingValues values) {
        List<Setting<?>> ofFaults = List.of(RATE, TIMEOUT, ATTEMPT_TIMEOUT, RETRIES, BACKOFF);
        if (Collections.disjoint(values.get(Settings.SUITES), WITH_FAULTS)) {
            ofFaults.forEach(setting -> values.refuse(setting, "this property applies only during faults. Add"
                    + " TimeToLeader to -Dsuites."));
        } else if (Stream.concat(ofFaults.stream(), measures(values) ? Stream.empty() : Stream.of(MIX, TTL, LIFETIME))
                .anyMatch(values::has)) {
            values.defaultTo(RATE, DEFAULT_RATE);
        }
        if (!measures(values)) {
            values.refuse(OPERATIONS, "add -Dsuites=Operations or -Dsuites=Throughput. During faults, -Dapp.mix"
                    + " selects the operations.");
            if (values.find(RATE).isEmpty()) {
                throw values.error(request(values), "the run has no application. Add -Dapp.rate, or"
                        + " -Dsuites=Throughput.");
            }
        }
        if (values.find(RATE).isPresent() && !values.get(Settings.LOAD)) {
            throw values.error(Settings.LOAD,
                    "an idle cluster cannot have an application's load. Remove this property.");
        }
    }

    /** Returns the setting with which the user asked for an application. */
    private static Setting<?> request(SettingValues values) {
        return measures(values)
                ? Settings.SUITES
                : ApplicationSettings.ALL.stream().filter(values::has).findFirst().orElseThrow();
    }

    private static void checkLimits(SettingValues values) {
        if (values.isIn(Mode.SIMULATED)) {
            throw values.error(request(values), "the simulation cannot show the effect of load. Use"
                    + " -Dcluster=containers or -Dcluster=processes.");
        }
        if (values.isIn(Mode.EXISTING_CLUSTER) && !values.has(MAX_RATE)) {
            throw values.error(request(values), "load on an existing cluster needs a rate cap. Add -Dapp.max-rate=N,"
                    + " with the requests per second that the cluster may get.");
        }
        if (values.find(RATE).filter(rate -> rate.perSecond() > cap(values)).isPresent()) {
            throw values.error(RATE, "this rate is above -Dapp.max-rate=" + cap(values) + ". Lower the rate.");
        }
        if (values.get(TTL) % TimeUnit.SECONDS.toNanos(1) != 0) {
            throw values.error(TTL, "invalid TTL. Use whole seconds.");
        }
    }

    private static void checkNames(SettingValues values, SystemChoice system) {
        Application application = declared(system);
        checkNames(values, OPERATIONS, system, values.find(OPERATIONS).orElse(List.of()),
                Stream.concat(application.names().stream(), Stream.of(Measurement.MIX)).toList());
        checkNames(values, MIX, system, values.find(MIX).orElse(Map.of()).keySet(),
                application.names().stream().filter(name -> !application.isWatch(name)).toList());
        if (values.has(TTL) && application.renewal().isEmpty() && system.hasDescriptor()) {
            throw values.error(TTL, system.name() + " has no leases. Remove the TTL, or declare"
                    + " 'application.renewal' in the system's file.");
        }
    }

    private static void checkNames(SettingValues values, Setting<?> setting, SystemChoice system,
            Collection<String> names, List<String> valid) {
        names.stream().filter(name -> !valid.contains(name)).findFirst().ifPresent(name -> {
            throw values.error(setting, system.name() + ": " + Application.unknown(name, valid));
        });
    }

    public static long cap(SettingValues values) {
        return values.find(MAX_RATE).orElse(ApplicationSettings.MAX);
    }

    private static Application declared(SystemChoice system) {
        return system.described().map(product -> product.descriptor().procedures().application().get().application())
                .orElse(Application.PLAIN);
    }

    /** Returns the settings of one system's trials. */
    public static SettingValues of(SettingValues values, SystemChoice system) {
        if (!isUsed(values)) {
            return values;
        }
        Application own = declared(system);
        ClientPolicy policy = own.policy();
        return values.with(APPLICATION, new Application(own.operations(), values.find(MIX).orElse(own.mix()),
                new ClientPolicy(values.find(TIMEOUT).orElse(policy.timeout()),
                        values.find(ATTEMPT_TIMEOUT).orElse(policy.attemptTimeout()),
                        values.find(RETRIES).map(Long::intValue).orElse(policy.retries()),
                        values.find(BACKOFF).orElse(policy.backoff()), values.find(LIFETIME).orElse(policy.lifetime()),
                        policy.sendOnce(), policy.waitForNode(), policy.renewAfter(), policy.retryOn()),
                own.renewal(), own.watch()));
    }
}
