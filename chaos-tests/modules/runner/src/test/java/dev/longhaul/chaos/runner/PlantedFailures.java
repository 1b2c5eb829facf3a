package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.results.record.Reason;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** A short run in simulation, in which the harness fails at chosen leader kills. */
public final class PlantedFailures {
    /** The message of each failure. */
    public static final String CAUSE = "the proxy did not answer";

    private final Set<Integer> failing;
    private final RunConfig selection;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private Reason reason = Reason.own(CAUSE);
    private int kills;
    private int clusters;

    /** The harness fails at these kills of the run, counted from 1. */
    public PlantedFailures(Set<Integer> failing) {
        this(failing, Map.of("timeouts", "150-300", "twin", "off"));
    }

    PlantedFailures(Set<Integer> failing, Map<String, String> more) {
        this.failing = failing;
        Map<String, String> properties = new HashMap<>(Map.of("regions", "single-zone", "protection", "all", "suites",
                "TimeToLeader", "faults", "kill", "trials", "3"));
        properties.putAll(more);
        selection = new RunProperties(properties).run(1);
    }

    PlantedFailures saying(Reason other) {
        reason = other;
        return this;
    }

    /** Runs to the end. */
    public Finished run(Path runs) throws IOException {
        Backend backend = BackendFactory.open("simulated", selection.images());
        Backend failingBackend = (Backend) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[]{Backend.class}, (self, method, arguments) -> {
                    Object result = call(backend, method, arguments);
                    return result instanceof Cluster cluster ? failing(cluster) : result;
                });
        return new Experiment(selection, new PrintStream(out, true, StandardCharsets.UTF_8), () -> failingBackend)
                .run(runs);
    }

    private Object failing(Cluster cluster) {
        clusters++;
        return Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{Cluster.class},
                (self, method, arguments) -> {
                    if (method.getName().equals("apply") && arguments[0] instanceof Fault.Kill
                            && failing.contains(++kills)) {
                        throw new ClusterFailure(reason);
                    }
                    return call(cluster, method, arguments);
                });
    }

    private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException failed) {
            throw failed.getCause();
        }
    }

    int clusters() {
        return clusters;
    }

    String printed() {
        return out.toString(StandardCharsets.UTF_8);
    }
}
