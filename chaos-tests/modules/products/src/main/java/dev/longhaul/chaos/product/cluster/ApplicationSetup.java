package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.product.descriptor.ApplicationForms;
import dev.longhaul.chaos.product.descriptor.DescribedApplication;
import dev.longhaul.chaos.product.descriptor.NamedOperation;
import dev.longhaul.chaos.product.descriptor.Redaction;
import dev.longhaul.chaos.product.descriptor.SetUpStep;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.request.NamedOperations;
import dev.longhaul.chaos.product.request.ServerValues;
import dev.longhaul.text.Warnings;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Sets up the named operations of one cluster. On an existing cluster, it also removes what they have created. */
final class ApplicationSetup implements NamedOperations {

    private static final int RANDOM_DIGITS = 8;
    private static final int REVOKING_THREADS = 8;
    /** A request may take its whole time, but a refusal is repeated only for these nanoseconds. */
    private static final long CLEANUP_RETRIES = 2_000_000_000;
    /** A token that may not create the login's role delays the first trial by this many nanoseconds. */
    private static final long LOGIN_RETRIES = 15_000_000_000L;
    /** Bounds the memory. Further leases are left to expire. */
    private static final int MAX_REVOCATIONS = 500_000;

    private record Revocation(SetUpStep step, Map<String, String> values) {}

    private final DescribedNodes cluster;
    private final String prefix;
    private final Map<String, NamedOperation> prepared = new ConcurrentHashMap<>();
    private final Deque<SetUpStep> teardown = new ConcurrentLinkedDeque<>();
    private final Queue<Revocation> revocations = new LinkedBlockingQueue<>(MAX_REVOCATIONS);
    private final Set<String> problems = new ConcurrentSkipListSet<>();
    private volatile long cap = 1;
    private boolean loginTried;
    private Optional<SystemFailure> loginFailure = Optional.empty();

    ApplicationSetup(DescribedNodes cluster) {
        this.cluster = cluster;
        // Not from the seed, so that a repeated run never removes what another has created.
        prefix = "longhaul-" + UUID.randomUUID().toString().substring(0, RANDOM_DIGITS);
    }

    /** @param rateCap the most revocations per second */
    void prepare(List<String> wanted, long rateCap) throws InterruptedException {
        cap = rateCap;
        DescribedApplication described = cluster.system.procedures().application().get();
        for (String name : wanted) {
            NamedOperation operation = described.operations.get(name);
            if (operation != null && prepared.putIfAbsent(name, operation) == null) {
                serverValues().add(operation.keep().keySet());
                // A setup that fails halfway needs its teardown too.
                for (int step = operation.teardown().size() - 1; step >= 0 && isExisting(); step--) {
                    teardown.push(operation.teardown().get(step));
                }
                for (SetUpStep step : operation.setup()) {
                    send(step, Map.of(), "setup failed at " + described.application.operations().get(name).place(),
                            () -> true);
                }
            }
        }
    }

    /** Returns whether clients can log in now. Longhaul creates no role in an existing cluster unasked. */
    synchronized boolean prepareLogin(boolean required) throws InterruptedException {
        if (!loginTried && !isExisting()) {
            loginTried = true;
            Optional<NamedOperation> login = cluster.system.login();
            if (login.isPresent()) {
                setUpLogin(login.get(), required);
            }
        }
        if (required && loginFailure.isPresent()) {
            throw loginFailure.get();
        }
        return logsIn();
    }

    private void setUpLogin(NamedOperation login, boolean required) throws InterruptedException {
        try {
            for (SetUpStep step : login.setup()) {
                long deadline = System.nanoTime() + LOGIN_RETRIES;
                send(step, Map.of(), "the setup of application.login failed", () -> System.nanoTime() < deadline);
            }
            prepared.put(Call.Named.LOGIN.operation(), login);
        } catch (SystemFailure failed) {
            loginFailure = Optional.of(failed);
            if (!required) {
                Warnings.add("the logins of " + cluster.system.name() + " are not measured, because the setup of"
                        + " application.login failed. Allow the token its requests, or set 'clients.loginProbes: no'.");
            }
        }
    }

    boolean logsIn() {
        return prepared.containsKey(Call.Named.LOGIN.operation());
    }

    private boolean isExisting() {
        return cluster instanceof InstalledNodes;
    }

    @Override
    public NamedOperation operation(String name) {
        return prepared.get(name);
    }

    /** Returns the variables that all requests share. */
    Map<String, String> variables() {
        Map<String, String> all = new HashMap<>(cluster.names.secrets());
        all.put(ApplicationForms.PREFIX, prefix);
        return all;
    }

    @Override
    public Map<String, String> renewed() {
        return cluster.names.renewed();
    }

    @Override
    public ServerValues serverValues() {
        return cluster.names.serverValues();
    }

    /** Remembers how to undo a successful request. */
    @Override
    public void succeeded(NamedOperation operation, HttpAnswer response) {
        if (isExisting() && operation.revoke().isPresent()
                && !revocations.offer(new Revocation(operation.revoke().get(), operation.kept(response)))) {
            problems.add("only the first " + MAX_REVOCATIONS + " leases were revoked");
        }
    }

    /** Returns a warning if something could not be removed. */
    Optional<String> cleanUp() {
        if (!revocations.isEmpty() || !teardown.isEmpty()) {
            System.err.println("Removing the application's leases, and its objects named " + prefix + "...");
            // On threads of their own, these requests also finish after an interrupt.
            Executor threads = task -> ProjectDeployment.inBackground("longhaul-teardown", task);
            CompletableFuture.allOf(LongStream.range(0, Math.min(cap, REVOKING_THREADS))
                    .mapToObj(any -> CompletableFuture.runAsync(this::revokeAll, threads))
                    .toArray(CompletableFuture<?>[]::new))
                    .thenRunAsync(() -> teardown.forEach(step -> tryToSend(step, Map.of())), threads).join();
            teardown.clear();
        }
        return problems.stream().findFirst().map(problem -> problem + ". Remove the objects whose names start with "
                + prefix + ". Tokens and leases expire with their TTL.");
    }

    private void revokeAll() {
        for (Revocation next = revocations.poll(); next != null; next = revocations.poll()) {
            long due = System.nanoTime() + TimeUnit.SECONDS.toNanos(Math.min(cap, REVOKING_THREADS)) / cap;
            if (!tryToSend(next.step, next.values)) {
                revocations.clear();
            }
            LockSupport.parkNanos(due - System.nanoTime());
        }
    }

    private boolean tryToSend(SetUpStep step, Map<String, String> values) {
        long deadline = System.nanoTime() + CLEANUP_RETRIES;
        try {
            send(step, values, "cleanup failed", () -> System.nanoTime() < deadline);
            return true;
        } catch (SystemFailure | IllegalStateException | InterruptedException failed) {
            problems.add("the cleanup failed at " + Redaction.request(step.ask().method(), step.ask().path().text()));
            return false;
        }
    }

    private void send(SetUpStep step, Map<String, String> own, String trouble, BooleanSupplier goesOn)
            throws InterruptedException {
        List<Integer> all = IntStream.range(0, cluster.nodes.size()).boxed().toList();
        Map<String, String> values = variables();
        values.putAll(own);
        cluster.setUp.ask(step, cluster.endpoints(0, all).orElse(all), node -> values, trouble, goesOn);
    }
}
