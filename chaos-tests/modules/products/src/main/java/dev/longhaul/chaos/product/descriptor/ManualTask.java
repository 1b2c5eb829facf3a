package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.results.record.ManualStep.Purpose;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Something that whoever runs a system has to do after a fault, or after its end, since the system does not: a command on one of its machines.
 *
 * @param text what is done, in words for people
 * @param purpose to be served again, or to have all as before
 * @param after the faults that need it
 * @param afterCut whether the cut-off of a whole region, both sides alive, needs it; that of a node is one of {@code after}
 * @param at where the command runs
 * @param kind of processes on whose machine it runs
 * @param most a command that prints a number: of several machines that could be meant, the one with the greatest is; empty: the first
 * @param run program and arguments
 * @param prints stands in what it prints if it was done; empty: its exit status says that
 * @param within nanoseconds
 */
public record ManualTask(String text, Purpose purpose, Set<FaultKind> after, boolean afterCut, At at, String kind,
        List<Template> most, List<Template> run, Optional<Pattern> prints, long within) {
    /** What {@code after} calls the cut-off of a whole region. */
    static final String REGION_CUT_OFF = "region_cut_off";

    /** Whether people have to do it after this fault. */
    public boolean isFor(Fault fault) {
        return after.contains(fault.kind())
                || afterCut && fault.kind() == FaultKind.CUT_OFF && fault.target() instanceof Target.Region;
    }

    /** An operator treats a lost supporting process as after the loss of its region, for example with a promotion. */
    public boolean isForService(Fault fault) {
        return fault.kind() == FaultKind.KILL && after.contains(FaultKind.REGION_LOSS)
                || fault.kind() == FaultKind.CUT_OFF && afterCut;
    }

    /** The faults that need it, as descriptors call them. */
    public List<String> afterWords() {
        return Stream.concat(after.stream().map(FaultKind::text), afterCut ? Stream.of(REGION_CUT_OFF) : Stream.empty())
                .toList();
    }

    /** Where a command runs. */
    public enum At {
        /** On one machine that the fault has left. */
        LEFT,
        /** On all that it has left, one after the other. */
        ALL_LEFT,
        /** On all that it had hit, one after the other. */
        LOST
    }
}
