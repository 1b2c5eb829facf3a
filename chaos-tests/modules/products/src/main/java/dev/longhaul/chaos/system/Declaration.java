package dev.longhaul.chaos.system;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.workload.DeclaredKeys;
import dev.longhaul.regions.Fields;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The request that tells a system about keys before their first values. Keys: {@code docs/reference/requests.md}.
 *
 * @param each the text for one key in {@code ${keys}}
 */
record Declaration(SetUpStep step, Template each, String separator) {
    static final String KEY = "declare";
    private static final String KEYS = "keys";
    private static final String EACH = "each";
    private static final String SEPARATOR = "separator";
    private static final long TIMEOUT = 300_000_000_000L;

    static Optional<Declaration> read(Fields file, Fields clients, Set<String> secrets) {
        if (!file.has(KEY)) {
            return Optional.empty();
        }
        Fields request = file.fields(KEY, Stream.of(RequestForms.ASK, RequestForms.CONDITION,
                List.of(EACH, SEPARATOR, "within")).flatMap(List::stream).toArray(String[]::new));
        Set<String> known = new HashSet<>(secrets);
        known.add(KEYS);
        Ask ask = RequestForms.ask(request, Forms.templatesByName(clients, "headers", secrets), known);
        if (ask.names().noneMatch(KEYS::equals)) {
            throw request.error("ask", "the request does not use ${keys}, the list of keys to declare. Add it.");
        }
        Template each = request.has(EACH)
                ? Forms.template(request, EACH, List.of("key"))
                : Template.of("${key}", List.of("key"));
        if (each.names().findAny().isEmpty()) {
            throw request.error(EACH, "this text stands for one key, but does not use ${key}. Add it.");
        }
        return Optional.of(new Declaration(new SetUpStep(SetUpStep.At.ANY, false, false, ask,
                RequestForms.condition(request, SystemReader.GOOD, secrets),
                request.has("within") ? Forms.within(request) : TIMEOUT, Map.of()), each,
                request.has(SEPARATOR) ? Forms.whole(request, SEPARATOR) : "\n"));
    }

    /** Returns the keys of one cluster. A batch goes first to the endpoint that has been the fastest. */
    DeclaredKeys keysOf(DescribedNodes cluster) {
        Map<Integer, Long> durations = new HashMap<>();
        // Not from the seed, so that a repeated run on an existing cluster never meets its old keys.
        return new DeclaredKeys("longhaul-" + UUID.randomUUID().toString().substring(0, 8) + "-", batch -> {
            List<Integer> endpoints = cluster.clientEndpoints().stream()
                    .sorted(Comparator.comparingLong(node -> durations.getOrDefault(node, 0L))).toList();
            long begun = System.nanoTime();
            send(cluster, batch, endpoints);
            durations.put(endpoints.get(0), System.nanoTime() - begun);
        });
    }

    private void send(DescribedNodes cluster, List<String> batch, List<Integer> endpoints) {
        String list = batch.stream().map(key -> each.with(Map.of("key", key))).collect(Collectors.joining(separator));
        ClusterFailure.whileDoing("declaring keys", () -> {
            cluster.setUp.ask(step, endpoints, node -> {
                Map<String, String> values = new HashMap<>(cluster.names.secrets());
                values.put(KEYS, list);
                return values;
            }, "did not accept " + cluster.system.spots().at(KEY), () -> true);
            return batch;
        });
    }
}
