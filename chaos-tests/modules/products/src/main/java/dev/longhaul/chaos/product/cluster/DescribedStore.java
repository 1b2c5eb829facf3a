package dev.longhaul.chaos.product.cluster;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.cluster.DataStore;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.Filling;
import dev.longhaul.chaos.product.descriptor.Operation;
import dev.longhaul.chaos.product.descriptor.Procedures;
import dev.longhaul.chaos.product.descriptor.SetUpStep;
import dev.longhaul.chaos.product.descriptor.Snapshots;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.chaos.product.descriptor.Template;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.log.LogReader;
import dev.longhaul.chaos.product.request.Dialect;
import dev.longhaul.chaos.product.request.Heard;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Fills a described cluster and moves its data, as the descriptor's {@link Filling} and {@link Snapshots} say. */
final class DescribedStore implements DataStore {

    private static final String BACKUP_PATH = "/longhaul-backup";

    private final DescribedNodes cluster;
    private final Procedures procedures;
    private final Set<Integer> replaced = ConcurrentHashMap.newKeySet();
    private final Map<Integer, AtomicInteger> installed = new ConcurrentHashMap<>();

    DescribedStore(DescribedNodes cluster) {
        this.cluster = cluster;
        procedures = cluster.system.procedures();
    }

    /** Returns what a replacement adds to a node's command. */
    List<Template> arguments(int node) {
        return replaced.contains(node) ? replacement().arguments() : List.of();
    }

    /** Takes the log of a node's next start, to count the snapshots in it. */
    Consumer<String> log(int node) {
        AtomicInteger count = new AtomicInteger();
        installed.put(node, count);
        return line -> procedures.snapshots().flatMap(Snapshots::installed)
                .filter(text -> line.length() <= LogReader.MOST_LINE && text.matcher(line).find())
                .ifPresent(found -> count.incrementAndGet());
    }

    @Override
    public int batchSize(int valueBytes) {
        return procedures.filling().batch()
                .map(batch -> Math.max(1, Math.min(batch.keys(), batch.bytes() / valueBytes))).orElse(1);
    }

    @Override
    public void put(int leader, Map<String, String> entries, Duration timeout)
            throws IOException, InterruptedException {
        if (entries.size() == 1) {
            Map.Entry<String, String> only = entries.entrySet().iterator().next();
            call(leader, new Call.Put(only.getKey(), only.getValue(), timeout.toNanos()), timeout);
            return;
        }
        Filling.Batch batch = procedures.filling().batch().orElseThrow();
        Map<String, String> values = cluster.names.of(leader);
        values.put("entries", entries.entrySet().stream()
                .map(entry -> batch.each().with(Map.of("key", entry.getKey(), "value", entry.getValue())))
                .collect(Collectors.joining(batch.between())));
        HttpAsked request = cluster.names.request(batch.ask(), values);
        succeeded(leader, "a batch of keys", cluster.send(leader, request, timeout));
    }

    @Override
    public void create(int leader, String name, long index, Duration timeout)
            throws IOException, InterruptedException {
        Filling.Extra extra = procedures.filling().extras().get(name);
        Map<String, String> values = cluster.names.of(leader);
        values.put("index", Long.toString(index));
        HttpAsked request = cluster.names.request(extra.ask(), values);
        HttpAnswer answer = cluster.send(leader, request, timeout);
        if (extra.exists().filter(text -> text.matcher(answer.body()).find()).isEmpty()) {
            succeeded(leader, cluster.shown(request), answer);
        }
    }

    @Override
    public boolean readsOwnCopy() {
        return cluster.system.operations().containsKey(Operation.Kind.STALE_GET);
    }

    @Override
    public Optional<String> get(int node, String key, Duration timeout) throws IOException, InterruptedException {
        Answer answer = call(node, new Call.Get(key, readsOwnCopy(), timeout.toNanos()), timeout);
        return answer.kind() == Answer.Kind.DONE ? Optional.of(answer.body()) : Optional.empty();
    }

    private Answer call(int node, Call call, Duration timeout) throws IOException, InterruptedException {
        Heard heard = new DirectCall(cluster, node, call, timeout).send();
        Answer answer = heard.said();
        if (answer.kind() != Answer.Kind.DONE && !(call instanceof Call.Get && answer.kind() == Answer.Kind.ABSENT)) {
            throw refusal(node, "a " + Dialect.kind(call).text(), heard.answer());
        }
        return answer;
    }

    private HttpAnswer succeeded(int node, String request, HttpAnswer answer) throws IOException {
        if (answer.status() / 100 != 2) {
            throw refusal(node, request, answer);
        }
        return answer;
    }

    private IOException refusal(int node, String request, HttpAnswer answer) {
        return new IOException(
                cluster.names.label(node) + " answered " + request + " with " + cluster.setUp.shown(answer));
    }

    private Snapshots snapshots() {
        return procedures.snapshots().orElseThrow();
    }

    private Snapshots.Replace replacement() {
        return snapshots().replace().orElseThrow();
    }

    @Override
    public long applied(int node, Duration timeout) throws IOException, InterruptedException {
        HttpAsked request = cluster.names.request(snapshots().applied(), cluster.names.of(node));
        HttpAnswer answer = succeeded(node, cluster.shown(request), cluster.send(node, request, timeout));
        if (answer.number(snapshots().index()) <= 0) {
            throw new IOException(cluster.names.label(node) + " reported no index at " + snapshots().index());
        }
        return answer.number(snapshots().index());
    }

    @Override
    public int writesBeyondLog() {
        return snapshots().catchUp().orElseThrow().writes();
    }

    @Override
    public void truncateLog(List<Integer> running) throws InterruptedException {
        Thread.sleep(snapshots().catchUp().orElseThrow().pause() / 1_000_000);
    }

    @Override
    public OptionalInt snapshotsInstalled(int node) {
        return snapshots().installed().isPresent() && installed.containsKey(node)
                ? OptionalInt.of(installed.get(node).get())
                : OptionalInt.empty();
    }

    @Override
    public void beforeLoss(int node) throws IOException, InterruptedException {
        ask(replacement().target().stream().toList(), step -> cluster.setUp.about(node, step, node));
    }

    @Override
    public void replace(int node, int leader, Machines machines, Duration timeout)
            throws IOException, InterruptedException {
        ask(replacement().before(), step -> cluster.setUp.about(node, step, leader));
        replaced.add(node);
        machines.start(List.of(node));
    }

    @Override
    public void promote(int node, int leader, Duration timeout) throws IOException, InterruptedException {
        ask(replacement().after(), step -> cluster.setUp.about(node, step, leader));
    }

    @Override
    public void backup(int leader, Path file, Duration timeout) throws IOException, InterruptedException {
        Snapshots.Restore restore = snapshots().restore().orElseThrow();
        HttpAsked request = cluster.names.request(restore.backup(), cluster.names.of(leader));
        try (InputStream in = cluster.connector.download(cluster.nodes.get(leader), request, timeout);
                OutputStream out = Files.newOutputStream(file)) {
            if (restore.chunks().isPresent()) {
                decode(in, restore.chunks().get(), out);
            } else {
                in.transferTo(out);
            }
        }
    }

    /** Joins the base64 data of a stream of JSON objects, as a gRPC gateway sends it. */
    static void decode(InputStream in, JsonPointer place, OutputStream out) throws IOException {
        MappingIterator<JsonNode> chunks = new ObjectMapper().readerFor(JsonNode.class).readValues(in);
        while (chunks.hasNextValue()) {
            JsonNode data = chunks.nextValue().at(place);
            try {
                out.write(Base64.getDecoder().decode(data.isTextual() ? data.asText() : "?"));
            } catch (IllegalArgumentException notBase64) {
                throw new IOException("a chunk of the backup has no base64 data at " + place, notBase64);
            }
        }
    }

    @Override
    public void restore(Path file, Machines machines, Duration timeout) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        Snapshots.Restore restore = snapshots().restore().orElseThrow();
        List<Integer> all = IntStream.range(0, cluster.nodes.size()).boxed().toList();
        replaced.clear();
        cluster.leaderships().forget();
        if (!restore.prepare().isEmpty()) {
            prepare(all, restore, file, machines, timeout);
        }
        machines.start(all);
        ask(restore.before(), step -> cluster.setUp.ask(step, "did not get ready for the backup", () -> true));
        if (restore.upload().isPresent()) {
            int node = cluster.names.firstVoter();
            HttpAsked request = cluster.names.request(restore.upload().get(), cluster.names.of(node));
            succeeded(node, cluster.shown(request),
                    cluster.connector.upload(cluster.nodes.get(node), request, file, timeout));
        }
        ask(restore.after(), step -> cluster.setUp.ask(step.withinAtLeast(deadline - System.nanoTime()),
                "did not load the backup", () -> true));
    }

    /** Prepares all nodes at once, as they would be on machines of their own. */
    private void prepare(List<Integer> nodes, Snapshots.Restore restore, Path file, Machines machines,
            Duration timeout) throws IOException, InterruptedException {
        List<FutureTask<Void>> tasks = new ArrayList<>();
        for (int node : nodes) {
            Map<String, String> values = cluster.names.of(node);
            values.put(Snapshots.BACKUP, BACKUP_PATH);
            FutureTask<Void> task = new FutureTask<>(() -> {
                machines.prepare(node, restore.prepare().stream().map(word -> word.with(values)).toList(), file,
                        BACKUP_PATH, timeout);
                return null;
            });
            Thread thread = new Thread(task, "longhaul-restore-" + node);
            thread.setDaemon(true);
            thread.start();
            tasks.add(task);
        }
        IOException failure = null;
        for (FutureTask<Void> task : tasks) {
            try {
                task.get();
            } catch (ExecutionException failed) {
                failure = new IOException(cluster.shown(String.valueOf(failed.getCause().getMessage())), failed);
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private interface Sender {
        void send(SetUpStep step) throws InterruptedException;
    }

    private static void ask(List<SetUpStep> steps, Sender sender) throws IOException, InterruptedException {
        try {
            for (SetUpStep step : steps) {
                sender.send(step);
            }
        } catch (SystemFailure failed) {
            throw new IOException(failed.getMessage(), failed);
        }
    }
}
