package dev.longhaul.chaos.product.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.RunNotes;
import dev.longhaul.chaos.container.compose.Digest;
import dev.longhaul.chaos.product.descriptor.DescriptorFailure;
import dev.longhaul.chaos.product.descriptor.DraftMode;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.chaos.product.request.Connector;
import dev.longhaul.chaos.product.request.SetupTrace;
import dev.longhaul.text.Warnings;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Lets a user work on a file's requests. It applies to the files that its thread reads, and to the cluster that its
 * thread starts, until it is closed.
 */
public final class RequestSession implements AutoCloseable {
    private static final ThreadLocal<RequestSession> CURRENT = new ThreadLocal<>();
    private static final long START_SECONDS = 30;
    /** The keys that decide which containers run, and how Longhaul reaches them. */
    private static final List<String> FIXED = List.of("compose", "kubernetes", "variables", "profiles", "images",
            "directory", "topology", "regions", "jobs", "without", "clients/connect", "processes", "lists", "secrets",
            "links", "timeouts", "nodeRoles");

    private final boolean editable;
    private final Consumer<String> out;
    private final List<String> startLines = new CopyOnWriteArrayList<>();
    private final Map<String, HttpAnswer> responses = new ConcurrentHashMap<>();
    private final CountDownLatch started = new CountDownLatch(1);
    private volatile DescribedNodes cluster;
    private volatile Function<ClusterNames, DescribedNodes> deployments;
    private volatile Map<String, Map<String, Digest>> digests;
    private volatile Optional<String> failure = Optional.empty();

    private RequestSession(Optional<Consumer<String>> shown) {
        editable = shown.isEmpty();
        out = shown.orElse(startLines::add);
        makeCurrent(this);
    }

    /** Shows the requests of a cluster's start. */
    public static RequestSession showing(Consumer<String> out) {
        return new RequestSession(Optional.of(out));
    }

    /** Keeps a cluster whose requests are missing or fail, so that {@link #retry} can try others. */
    public static RequestSession editable() {
        return new RequestSession(Optional.empty());
    }

    static Optional<RequestSession> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    /** @param others makes a deployment that sends another file's requests to the same nodes */
    void attach(DescribedNodes first, Function<ClusterNames, DescribedNodes> others) {
        first.names.trace(Optional.of(new SetupTrace(first.names, out, responses)));
        digests = editable ? first.system.packaging().digests() : Map.of();
        deployments = others;
        cluster = first;
    }

    /** Runs the setup and the checks, and returns whether they passed. */
    boolean start(Runnable requests) {
        try {
            requests.run();
        } catch (SystemFailure failed) {
            if (!editable || cluster.names.trace().filter(SetupTrace::hasBegun).isEmpty()) {
                throw failed;
            }
            failure = Optional.of(failed.getMessage());
            cluster.logins.end();
        } finally {
            cluster.names.trace(Optional.empty());
            started.countDown();
        }
        return failure.isEmpty();
    }

    /** Why the requests with which the cluster started did not work. */
    public Optional<String> failure() {
        return failure;
    }

    /** Reads the file again, and sends its requests to the running cluster. Returns the first failure. */
    public synchronized Optional<String> retry(String file, Consumer<String> shown) throws InterruptedException {
        try {
            Set<String> warnings = new LinkedHashSet<>();
            SystemDescriptor edited = Warnings.collecting(warnings::add, () -> read(file));
            warnings.forEach(warning -> shown.accept("Warning: " + warning));
            if (cluster == null || !awaitStart(edited)) {
                startLines.forEach(shown);
                return Optional.of("the cluster is still starting. Try again when it is up, or after you have"
                        + " corrected a request.");
            }
            if (!edited.packaging().digests().equals(digests)) {
                shown.accept("Warning: the product's own files have changed. Restart 'longhaul up' to apply them.");
            }
            send(edited, shown);
            return Optional.empty();
        } catch (ProfileException | SystemFailure | ClusterFailure wrong) {
            return Optional.of(wrong.getMessage());
        }
    }

    private SystemDescriptor read(String file) {
        RequestSession outer = CURRENT.get();
        makeCurrent(this);
        try {
            return SystemFiles.load(file);
        } finally {
            makeCurrent(outer);
        }
    }

    /** After an edit, the start need not keep repeating a request that fails. */
    private boolean awaitStart(SystemDescriptor edited) throws InterruptedException {
        FIXED.stream().filter(key -> differs(edited, "/" + key)).findFirst().ifPresent(key -> {
            throw new DescriptorFailure(edited.spots().at(key.replace('/', '.')),
                    "this key has changed since the cluster started. Restart 'longhaul up'.");
        });
        Optional<SetupTrace> outdated = cluster.names.trace().filter(trace -> trace.hasBegun() && differs(edited, ""));
        outdated.ifPresent(SetupTrace::hurry);
        return started.await(outdated.isPresent() ? START_SECONDS : 0, TimeUnit.SECONDS);
    }

    private boolean differs(SystemDescriptor edited, String pointer) {
        // The order of keys matters, because it numbers the nodes.
        return !content(edited.spots().document()).at(pointer).toString()
                .equals(content(cluster.system.spots().document()).at(pointer).toString());
    }

    private static JsonNode content(Yaml value) {
        if (value instanceof Yaml.Mapping mapping) {
            ObjectNode object = JsonNodeFactory.instance.objectNode();
            mapping.fields().forEach((key, field) -> object.set(key, content(field)));
            return object;
        }
        return value instanceof Yaml.Sequence list
                ? JsonNodeFactory.instance.arrayNode()
                        .addAll(list.items().stream().map(RequestSession::content).toList())
                : TextNode.valueOf(((Yaml.Scalar) value).text());
    }

    private void send(SystemDescriptor edited, Consumer<String> shown) throws InterruptedException {
        edited.prepare().ifPresent(missing -> {
            throw new SystemFailure(edited.name() + " " + missing);
        });
        ClusterNames names = cluster.names.forFile(edited);
        SetupTrace trace = new SetupTrace(names, shown, responses);
        trace.hurry();
        names.trace(Optional.of(trace));
        DescribedNodes other = deployments.apply(names);
        try (Connector connector = other.connector) {
            connector.begin(new RunNotes());
            other.tryRequests(cluster.system);
            other.secrets().forEach(cluster.names::keep);
        } finally {
            names.hidden().forEach(cluster.names::hide);
        }
    }

    @Override
    public void close() {
        makeCurrent(null);
    }

    private static void makeCurrent(RequestSession session) {
        CURRENT.set(session);
        DraftMode.set(session != null && session.editable);
    }
}
