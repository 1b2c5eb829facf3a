package dev.longhaul.results.figure;

import dev.longhaul.results.figure.run.RunFigures;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What requests take while nothing is wrong: those that clients began from the moment when all of them were served until shortly before the first fault
 * of a trial.
 *
 * @param leader region of the node that led during most of them, which alone count; empty where nobody leads
 * @param regions of clients, by name
 * @param ownKeys whether no key was used by clients of two regions
 */
public record Calm(Optional<String> leader, List<OfRegion> regions, boolean ownKeys) {
    /** Whatever a client began before is answered, or given up, by then. */
    private static final long ANSWERED = 5_000_000_000L;
    /** A shorter time would show little but its beginning. */
    private static final long LEAST = 4_000_000_000L;

    /** Times from the intended start; of what was not acknowledged it is known that it took longer. */
    public record OfRegion(String client, Sample writes, Sample reads) {}

    /** Of a cell; empty where none of its trials had calm for long enough. */
    public static Optional<Calm> of(RunFigures analysis, Cell cell) {
        Optional<WorldRecord> world = analysis.run().header().worlds().stream()
                .filter(one -> one.name().equals(cell.world())).findFirst();
        Map<String, TrialResult> trials = new HashMap<>();
        analysis.trials().stream().filter(trial -> trial.trial().cell().equals(cell) && trial.trial().valid()
                && trial.trial().kind() != TrialKind.WRITES && trial.trial().kind() != TrialKind.BURST)
                .forEach(trial -> trials.put(trial.trial().trial(), trial));
        Map<String, Long> firstFault = analysis.run().faults().stream()
                .collect(Collectors.toMap(FaultRecord::trial, FaultRecord::t, Math::min));
        List<Operation> calm = analysis.run().operations().stream().filter(operation -> {
            TrialResult trial = trials.get(operation.trial());
            return trial != null
                    && isCalm(trial, firstFault.getOrDefault(operation.trial(), Long.MAX_VALUE), operation);
        }).toList();
        return world.isEmpty() || calm.isEmpty()
                ? Optional.empty()
                : Optional.of(of(world.get(), analysis.run().header().leaderless(cell), calm));
    }

    private static boolean isCalm(TrialResult trial, long fault, Operation operation) {
        long from = trial.trial().phases().warm();
        long to = Math.min(fault, trial.trial().phases().to()) - ANSWERED;
        return from > 0 && to - from >= LEAST && operation.t() >= from && operation.t() < to;
    }

    private static Calm of(WorldRecord world, boolean leaderless, List<Operation> calm) {
        if (leaderless) {
            return new Calm(Optional.empty(), regions(calm), areOwn(calm));
        }
        Map<Integer, List<Operation>> byLeader = calm.stream()
                .filter(operation -> operation.leader() != RunEvent.NO_LEADER)
                .collect(Collectors.groupingBy(Operation::leader, TreeMap::new, Collectors.toList()));
        return byLeader.entrySet().stream().max(Comparator.comparingInt(one -> one.getValue().size()))
                .map(most -> new Calm(Optional.of(world.nodes().get(most.getKey())), regions(most.getValue()),
                        areOwn(calm)))
                .orElse(new Calm(Optional.empty(), List.of(), areOwn(calm)));
    }

    private static boolean areOwn(List<Operation> calm) {
        Map<String, Set<String>> users = new HashMap<>();
        calm.forEach(operation -> users.computeIfAbsent(operation.key(), key -> new HashSet<>())
                .add(operation.client()));
        return users.values().stream().allMatch(clients -> clients.size() == 1);
    }

    private static List<OfRegion> regions(List<Operation> calm) {
        List<OfRegion> regions = new ArrayList<>();
        new TreeMap<>(calm.stream().collect(Collectors.groupingBy(Operation::client)))
                .forEach((client, all) -> regions.add(new OfRegion(client,
                        times(all.stream().filter(Operation::writes).toList()),
                        times(all.stream().filter(operation -> operation.op().equals("get")).toList()))));
        return List.copyOf(regions);
    }

    private static Sample times(List<Operation> operations) {
        Map<Boolean, List<Operation>> done = operations.stream()
                .collect(Collectors.partitioningBy(operation -> operation.outcome() == Operation.Outcome.OK));
        return Sample.of(done.get(true).stream().mapToLong(operation -> operation.end() - operation.t()),
                done.get(false).stream().mapToLong(operation -> operation.end() - operation.t()));
    }
}
