package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.run.RecoveryTimes;
import dev.longhaul.results.figure.run.RecoveryTimes.Stage;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.TrialKind;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A recovery that a good verdict must not hide. No objective covers recovery, so titles and verdicts name it. Like the
 * objectives, it goes by the worst trial of any fault, which a median would hide.
 */
public record SlowRecovery(Facts facts, Cell cell, RecoveryTimes fault, Sample times) {
    /** A recovery of at least this many nanoseconds is slow. */
    public static final long SLOW = 10_000_000_000L;

    /** Returns the longest recovery of these configurations, if it is slow. */
    public static Optional<SlowRecovery> of(Facts facts, Stream<Cell> cells) {
        return cells
                .flatMap(cell -> facts.figures(cell).recoveries().stream().flatMap(fault -> Stream.of(Stage.values())
                        .map(stage -> new SlowRecovery(facts, cell, fault, fault.times(stage)))))
                .filter(one -> one.times.longest() >= SLOW).max(Comparator.comparingLong(one -> one.times.longest()));
    }

    /** Returns a title that recommends these configurations, followed by their slow recovery if they have one. */
    public static String append(String title, Facts facts, Stream<Cell> recommended) {
        return title + of(facts, recommended).map(slow -> ". Slow recovery: "
                + RecoveryText.configuration(facts, slow.cell) + " needed " + slow.text()).orElse("");
    }

    /** All pages share the title that has this, and the decision page does not speak of role faults. */
    private String kind() {
        return fault.kind() == TrialKind.ROLE_FAULT
                ? "fault"
                : Words.kind(fault.kind(), facts.header().leaderless(cell));
    }

    /** Returns "up to 31 s after a 30 s partition was healed", or "over 90 s ..." if a trial ended first. */
    public String text() {
        String name = fault.fixedLength() ? RecoveryText.partition(fault.length()) : kind();
        return RecoveryText.marked((times.n() > 1 && times.censoredCount() == 0 ? "up to " : "") + Words.longest(times)
                + " after a " + name + " was healed", facts.header());
    }
}
