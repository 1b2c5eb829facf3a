package dev.longhaul.chaos.tool.manual;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.container.Engine;
import dev.longhaul.chaos.container.ServiceState;
import dev.longhaul.chaos.container.compose.ComposeService;
import dev.longhaul.chaos.container.compose.ComposeStack;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.SystemChoice;
import dev.longhaul.chaos.product.descriptor.ComposeFile;
import dev.longhaul.chaos.product.draft.Draft;
import dev.longhaul.results.record.ManualStep.Purpose;
import dev.longhaul.results.record.Reason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Checks that each service of a running Compose project has the role that the file gives it. */
final class ComposeTry {
    private static final long SECOND = 1_000_000_000;
    /** Longer than the longest delay of a restart policy, so that a crash loop shows. */
    private static final long WATCH = 6 * SECOND;

    private final Cluster cluster;
    private final ComposeFile file;
    private final ComposeStack stack;
    private final Load load;
    private final long timeout;
    private final Consumer<String> passed;
    private final Consumer<String> warned;
    private final Engine engine = Engine.find();

    /** @param timeout nanoseconds within which clients must be able to write again */
    ComposeTry(Cluster cluster, SystemChoice system, Load load, long timeout, Consumer<String> passed,
            Consumer<String> warned) {
        this.cluster = cluster;
        file = system.compose().orElseThrow();
        this.load = load;
        this.timeout = timeout;
        this.passed = passed;
        this.warned = warned;
        stack = file.stack();
    }

    /** @throws ClusterFailure at the first check that fails */
    void run() {
        requireWrites("the clients started");
        requireSteadyTargets();
        for (int node = 0; node < stack.nodes().size(); node++) {
            restart(node);
        }
        if (stack.platform().isPresent()) {
            // The roles of generated services need no check.
            return;
        }
        checkJobs();
        // This comes last, because a product need not recover from the loss of a whole group.
        findUnused();
    }

    private Map<String, ServiceState> states(List<String> services) {
        return ServiceState.of(engine, cluster.clientContainer(0).orElseThrow(), services);
    }

    private List<String> exitedSince(Map<String, ServiceState> before) {
        Map<String, ServiceState> now = states(stack.names());
        return before.keySet().stream()
                .filter(name -> !now.get(name).running() || !now.get(name).equals(before.get(name))).toList();
    }

    private void requireSteadyTargets() {
        Map<String, ServiceState> before = states(stack.names());
        cluster.advanceTo(cluster.now() + WATCH);
        List<String> exited = exitedSince(before);
        if (!exited.isEmpty()) {
            throw new ClusterFailure(String.join(", ", exited) + " exited although no fault was active. If that is"
                    + " intended, move the service from 'regions' to 'jobs'. Otherwise check its configuration.");
        }
        passed.accept("every service under 'regions' stayed up for " + WATCH / SECOND + " s without faults");
    }

    private void restart(int node) {
        String name = stack.names().get(node);
        String step = name + " was killed and restarted";
        Map<String, ServiceState> others = states(stack.names().stream().filter(one -> !one.equals(name)).toList());
        Effect kill = cluster.apply(new Fault.Kill(Target.node(node)));
        Optional<String> undone = cluster.heal(kill).healed() == 0
                ? Optional.of("it did not become healthy. If it needs a setup step after each start, such as an"
                        + " unseal, add 'restart: yes' to that step")
                : cluster.attend(kill, Purpose.RETURN).map(Reason::text);
        if (undone.isPresent()) {
            throw new ClusterFailure(step + ", but " + undone.get());
        }
        requireWrites(step);
        exitedSince(others).stream().filter(other -> others.get(other).running()).forEach(other -> warned.accept(other
                + " exited while " + step + ". If it is meant to exit, move it from 'regions' to 'jobs'."));
    }

    private boolean writesWithin(long nanos) {
        long since = cluster.now();
        return cluster.await(since + nanos, view -> load.everyClientAcknowledgedSince(since));
    }

    private void requireWrites(String step) {
        if (!writesWithin(timeout)) {
            throw new ClusterFailure(step + ", but not every region could write within " + timeout / SECOND + " s."
                    + " Check 'clients.connect', and the setup steps that need 'restart: yes'");
        }
        passed.accept(step + ", and every region can write");
    }

    private void checkJobs() {
        states(stack.jobs().stream().filter(job -> job.sidecarOf().isEmpty()).map(ComposeService::name).toList())
                .forEach((job, state) -> {
                    if (state.running()) {
                        warned.accept("the job " + job + " is still running, and no fault targets it. If it is a"
                                + " server, move it from 'jobs' to a region.");
                    } else if (state.startedAt().isEmpty()) {
                        warned.accept("the job " + job + " has not started. Check its depends_on.");
                    } else if (state.exitCode() != 0) {
                        warned.accept("the job " + job + " exited with status " + state.exitCode() + ", so the setup"
                                + " may be incomplete. Fix the job, or move it to 'without'.");
                    } else {
                        passed.accept("the job " + job + " exited with status 0");
                    }
                });
    }

    /** Pauses whole groups, because no request depends on any one of several replicas. */
    private void findUnused() {
        List<Integer> endpoints = file.endpoints().values().stream().flatMap(List::stream).toList();
        boolean usable = true;
        for (List<Integer> group : Draft.groups(stack)) {
            if (group.stream().anyMatch(endpoints::contains)) {
                continue;
            }
            String names = group.stream().map(stack.names()::get).collect(Collectors.joining(", "));
            usable = usable && servesSteadily();
            if (usable) {
                pause(group, names);
            } else {
                warned.accept("cannot tell whether requests depend on " + names + ", because requests fail even"
                        + " without a fault.");
            }
        }
    }

    private void pause(List<Integer> group, String names) {
        List<Effect> pauses = group.stream().map(node -> cluster.apply(new Fault.Pause(Target.node(node)))).toList();
        long length = file.failover() + WATCH;
        if (!pauses.stream().allMatch(Effect::tookEffect)) {
            warned.accept("cannot tell whether requests depend on " + names + ", which could not be paused.");
        } else if (servesFor(length)) {
            warned.accept("no request depends on " + names + ": all requests succeeded during a pause of "
                    + length / SECOND + " s. That is expected of a service that only assists a failover or a restart."
                    + " Otherwise point 'clients.connect' at it, or move it to 'without'.");
        } else {
            passed.accept("requests depend on " + names + ": they failed during a pause");
        }
        pauses.stream().filter(Effect::tookEffect).forEach(cluster::heal);
    }

    /** Requests that an earlier fault has delayed must not count against the next group. */
    private boolean servesSteadily() {
        long deadline = cluster.now() + timeout;
        while (cluster.now() < deadline) {
            if (servesFor(WATCH)) {
                return true;
            }
        }
        return false;
    }

    private boolean servesFor(long nanos) {
        long before = failures();
        for (long end = cluster.now() + nanos; cluster.now() < end;) {
            if (!writesWithin(WATCH) || failures() > before) {
                return false;
            }
        }
        return true;
    }

    private long failures() {
        return load.report().clients().stream().mapToLong(client -> client.refused() + client.unknown()).sum();
    }
}
