package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.run.FaultRow;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunEvent.Resource;
import dev.longhaul.results.record.TrialKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The cause of a lasting partial outage on Kubernetes: the clients' Service kept a pod of the failed worker. */
public record DeadPod(String cause, String remedy) {
    /** Explains the worst trial of a configuration that has this cause. */
    public static Optional<DeadPod> of(Facts facts, Cell cell) {
        return facts.figures(cell).result().targets().faults().stream().sorted(Targets.SEVERITY.reversed())
                .flatMap(trial -> of(facts, cell, trial).stream()).findFirst();
    }

    /** A dead pod beside live ones explains only why some requests failed, and never why all did. */
    public static Optional<DeadPod> of(Facts facts, Cell cell, FaultRow trial) {
        List<String> workers = facts.header().services(cell);
        if (workers.isEmpty() || !trial.stoppedWrites() || trial.partial().isEmpty()) {
            return Optional.empty();
        }
        return facts.analysis.run().faults().stream().filter(fault -> fault.trial().equals(trial.trial())).findFirst()
                .flatMap(fault -> {
                    List<Resource> states = statesUntilHeal(facts, fault);
                    Map<String, Boolean> failed = pods(states, fault.nodes().stream().map(workers::get).toList());
                    return only(Resource.Service.class, states).findFirst()
                            .flatMap(service -> explain(trial, states, service.name(), failed));
                });
    }

    private static List<Resource> statesUntilHeal(Facts facts, FaultRecord fault) {
        return Stream.of(RunEvent.Note.Kind.FACT, RunEvent.Note.Kind.CHANGE)
                .flatMap(kind -> SystemNotes.notes(facts, kind))
                .filter(note -> note.cluster().equals(fault.cluster()) && note.t() < fault.healBegun())
                .flatMap(note -> note.resources().stream()).toList();
    }

    private static <T> Stream<T> only(Class<T> type, List<Resource> states) {
        return states.stream().filter(type::isInstance).map(type::cast);
    }

    /** Returns the pods on some workers, and whether Kubernetes last reported each as ready. */
    private static Map<String, Boolean> pods(List<Resource> states, List<String> workers) {
        Map<String, Boolean> ready = new HashMap<>();
        only(Resource.Pod.class, states).forEach(pod -> ready.compute(pod.name(),
                (name, before) -> workers.contains(pod.worker()) ? pod.ready() : null));
        return ready;
    }

    private static Optional<DeadPod> explain(FaultRow trial, List<Resource> states, String service,
            Map<String, Boolean> failed) {
        boolean publishes = states.contains(new Resource.Service(service, true));
        String after = "After the " + ServiceText.fault(trial) + ", ";
        Optional<List<String>> endpoints = only(Resource.Endpoints.class, states)
                .filter(one -> one.service().equals(service)).reduce((earlier, later) -> later)
                .map(Resource.Endpoints::pods);
        if (endpoints.isEmpty()) {
            // Only changes are recorded, so the Service's pods are unknown.
            return Optional.of(new DeadPod(after + "the clients' Service " + service
                    + " kept all its pods until the heal, ready or not.", remedy(true, false)))
                    .filter(any -> publishes && !failed.isEmpty());
        }
        return endpoints.filter(pods -> !failed.keySet().containsAll(pods)).stream().flatMap(List::stream)
                .filter(failed::containsKey).findFirst()
                .map(pod -> new DeadPod(after + "the " + (trial.kind() == TrialKind.CUT_OFF ? "unreachable" : "dead")
                        + " pod " + pod + " stayed in the clients' Service " + service + " until the heal.",
                        remedy(publishes, failed.get(pod))));
    }

    private static String remedy(boolean publishes, boolean ready) {
        if (publishes) {
            return "Set publishNotReadyAddresses to false on that Service.";
        }
        return ready
                ? "Kubernetes had not yet marked the pod as not ready. Check that the control plane survives this "
                        + "fault, and raise 'failover' to observe it for longer."
                : "The Service kept a pod that was not ready. Check whether it sets publishNotReadyAddresses, and "
                        + "turn that off.";
    }

    public String text() {
        return cause + " " + remedy;
    }
}
