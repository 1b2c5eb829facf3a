package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.run.FaultRow;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The cause of a lasting partial outage on Kubernetes: the clients' Service kept a pod of the failed worker. Runs store
 * the cluster's state only as notes, so the texts matched here are part of their format.
 */
public record DeadPod(String cause, String remedy) {
    private static final Pattern SERVICE = Pattern.compile("^Clients connect to the Service ([\\w-]+)");
    private static final Pattern PLACED = Pattern.compile("(\\S+) on (\\S+) \\(");
    private static final Pattern POD = Pattern.compile("^Pod (\\S+) is (ready|not ready|terminating) on (\\S+)");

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
                    List<String> notes = notesUntilHeal(facts, fault);
                    return matches(notes.stream(), SERVICE).findFirst().flatMap(service -> explain(trial, notes,
                            service.group(1), pods(notes, fault.nodes().stream().map(workers::get).toList())));
                });
    }

    private static List<String> notesUntilHeal(Facts facts, FaultRecord fault) {
        return Stream.of(RunEvent.Note.Kind.FACT, RunEvent.Note.Kind.CHANGE)
                .flatMap(kind -> SystemNotes.notes(facts, kind))
                .filter(note -> note.cluster().equals(fault.cluster()) && note.t() < fault.healBegun())
                .map(RunEvent.Note::text).toList();
    }

    private static Stream<MatchResult> matches(Stream<String> notes, Pattern pattern) {
        return notes.flatMap(note -> pattern.matcher(note).results());
    }

    /** Returns the pods on some workers, and whether Kubernetes last reported each as ready. */
    private static Map<String, Boolean> pods(List<String> notes, List<String> workers) {
        Map<String, Boolean> ready = new HashMap<>();
        matches(notes.stream().filter(note -> note.startsWith("Pods before the first fault")), PLACED)
                .filter(pod -> workers.contains(pod.group(2))).forEach(pod -> ready.put(pod.group(1), true));
        matches(notes.stream(), POD).forEach(pod -> ready.compute(pod.group(1),
                (name, before) -> workers.contains(pod.group(3)) ? pod.group(2).equals("ready") : null));
        return ready;
    }

    private static Optional<DeadPod> explain(FaultRow trial, List<String> notes, String service,
            Map<String, Boolean> failed) {
        boolean publishes = notes.stream()
                .anyMatch(note -> note.matches("The Service " + service + "(:\\S+)? sets publishNotReadyAddresses.*"));
        String after = "After the " + ServiceText.fault(trial) + ", ";
        Optional<List<String>> endpoints = matches(notes.stream(),
                Pattern.compile("^Service " + service + " (?:leads to |has no endpoint)(.*)"))
                .reduce((earlier, later) -> later).map(last -> List.of(last.group(1).split(", ")));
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
