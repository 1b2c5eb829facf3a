package dev.longhaul.results.page.text;

import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.safety.Safety;
import dev.longhaul.results.safety.answer.Violation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The values that reads returned although no client wrote them. Such a value can be an error message or a secret. */
final class ForeignValues {
    /** Each value has a stand-in of its own, so that the safety checks reach the same answers. */
    private final Map<String, String> standIns = new HashMap<>();
    private final List<Violation> violations;

    ForeignValues(Run run, Safety safety) {
        violations = safety.violations();
        if (violations.isEmpty()) {
            return;
        }
        Set<String> written = new HashSet<>();
        run.operations().stream().filter(Operation::writes).forEach(write -> written.add(write.value()));
        run.probes().stream().map(Probe::request).filter(Operation::writes)
                .forEach(write -> written.add(write.value()));
        run.operations().forEach(request -> add(request.value(), written));
        run.probes().forEach(probe -> add(probe.value(), written));
    }

    /** A counter's value is a sum, which no client wrote. */
    private void add(String value, Set<String> written) {
        if (!written.contains(value) && !value.matches("-?\\d{0,9}")) {
            standIns.putIfAbsent(value, "unknown value " + (standIns.size() + 1));
        }
    }

    /** Returns whether a violation can quote such a value, or the error of a read. */
    boolean areQuoted() {
        return !standIns.isEmpty()
                || violations.stream().anyMatch(one -> one.kind() == Violation.Kind.UNREADABLE_VALUE);
    }

    Run replacedIn(Run run) {
        return run.withOperations(run.operations().stream().map(this::replaced).toList(), run.operationLines())
                .withProbes(run.probes().stream().map(probe -> probe.withValue(standIn(probe.value()))).toList());
    }

    private Operation replaced(Operation one) {
        return new Operation(one.t(), one.cluster(), one.trial(), one.client(), one.process(), one.op(), one.key(),
                standIn(one.value()), one.outcome(), one.sent(), one.end(), one.node(), one.term(), one.version(),
                one.leader());
    }

    private String standIn(String value) {
        return standIns.getOrDefault(value, value);
    }
}
