package dev.longhaul.chaos.tool.sweep;

import dev.longhaul.chaos.input.WorldRecords;
import dev.longhaul.chaos.product.descriptor.ConfigurationFile;
import dev.longhaul.chaos.runner.simulation.Extent;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.SweepReport;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.SweepHeader;
import dev.longhaul.results.record.SweepRecord;
import dev.longhaul.results.record.store.SweepDirectory;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** Measures the cells of a plan, many at a time, and goes on where it was when it was killed. */
public final class SweepRun {
    private static final String USUAL = "A fault without parameters hits the leader for 3 s or 6 × MAX, whichever "
            + "is longer, where MIN and MAX are the election timeouts. Defaults: delay MIN; jitter MIN / 2; period "
            + "MAX; packet loss and resets every 500 ms or MAX; bandwidth 16 kB/s; clock step MAX; clock rate 1.5. "
            + "Each trial continues for 2 s or 4 × MAX after the fault heals.";

    private final SweepPlan plan;
    private final CellRunner runner;
    private final PrintStream out;

    /**
     * @param threads how many cells at once; which figures come out does not depend on it
     * @param out told of each cell
     */
    public SweepRun(SweepPlan plan, int threads, PrintStream out) {
        this(plan, new CellThreads(threads), out);
    }

    /** The same, with cells measured elsewhere. */
    public SweepRun(SweepPlan plan, CellRunner runner, PrintStream out) {
        this.plan = plan;
        this.runner = runner;
        this.out = out;
    }

    /**
     * What came of it.
     *
     * @param page the heat maps and tables
     * @param measured cells that were measured now; the others were there
     * @param safe whether all invariants held in all cells
     */
    public record Finished(Path page, int measured, boolean safe) {}

    /**
     * Runs to the end.
     *
     * @param directory made if need be; one of the same sweep is gone on with
     * @throws dev.longhaul.results.record.RunFormatException if the directory holds another sweep
     * @throws IOException if the directory cannot be written to
     * @throws InterruptedException if this thread is interrupted; the cells that were finished are kept
     */
    public Finished run(Path directory) throws IOException, InterruptedException {
        int measured;
        SweepRecord sweep;
        SweepHeader header = header();
        StoredSweeps.setAside(plan, directory, header.version());
        try (SweepDirectory kept = SweepDirectory.open(directory, header)) {
            Set<Cell> there = new HashSet<>();
            kept.finished().forEach(cell -> there.add(cell.cell()));
            List<Cell> left = new ArrayList<>(plan.cells());
            left.removeAll(there);
            measured = left.size();
            SweepProgress progress = new SweepProgress(plan, left, out);
            progress.say("Longhaul sweep: " + plan.title() + ", " + counted(plan.cells().size(), "configuration") + ", "
                    + (there.isEmpty() ? "" : there.size() + " already finished, ") + runner.text()
                    + ", seed " + plan.seed());
            if (plan.extent().quiet() > 0) {
                progress.say(Words.SIMULATED_RATES);
            }
            // the longest first, so that no thread is left alone with one at the end
            left.sort(Comparator.comparingDouble(progress::cost).reversed());
            runner.run(plan, left, cell -> {
                kept.accept(cell);
                progress.finished(cell);
            });
            sweep = kept.record();
        }
        return report(sweep, measured);
    }

    /** Writes the pages of a stored sweep, finished or not. It simulates nothing, and changes no raw file. */
    public static Finished report(Path directory) throws IOException {
        return report(SweepDirectory.read(directory), 0);
    }

    private static Finished report(SweepRecord sweep, int measured) throws IOException {
        boolean safe = sweep.cells().stream().allMatch(cell -> cell.violations().isEmpty());
        return new Finished(SweepReport.write(sweep), measured, safe);
    }

    /** The version of the simulator, as far as this plan depends on it. */
    static String version(SweepPlan plan) {
        // The fingerprint covers only the reset timer, and earlier versions simulated no leader lease.
        return Fingerprint.taken() + (plan.extent().timer() == ElectionTimer.RESET ? "" : " with leader lease");
    }

    static String counted(int number, String what) {
        return number + " " + what + (number == 1 ? "" : "s");
    }

    private SweepHeader header() {
        Extent extent = plan.extent();
        TreeMap<String, String> settings = new TreeMap<>();
        if (!extent.faults().isEmpty()) {
            settings.put("failovers", String.join("; ", extent.faults()) + ": "
                    + (extent.precision() == 0
                            ? extent.most() + " trials per fault"
                            : extent.least() + " to " + extent.most() + " trials per fault, until the "
                                    + (extent.quantile() == 0.5 ? "median" : "p99")
                                    + " (or the share of trials with an election) is known to within ±"
                                    + Numbers.percent(extent.precision())));
            if (!extent.disturbances().isEmpty()) {
                settings.put("defaults of other faults", USUAL);
            }
            settings.put("clients", extent.clients().name().toLowerCase(java.util.Locale.ROOT));
        }
        if (extent.quiet() > 0) {
            settings.put("steady state", Numbers.duration(extent.quiet()) + "; ends early after " + extent.elections()
                    + " elections or a long period without a leader");
        }
        if (extent.writes() > 0) {
            settings.put("writes", counted(extent.writes(), "measurement window") + " with each node as leader");
        }
        if (extent.timer() != ElectionTimer.RESET) {
            settings.put(SweepHeader.ELECTION_TIMER, extent.timer().text());
        }
        return new SweepHeader(SweepHeader.FORMAT, plan.title(), plan.file(), plan.digest(), version(plan),
                plan.seed(), "longhaul sweep " + ConfigurationFile.word(plan.file().toString()), settings,
                plan.worlds().stream().map(WorldRecords::of).toList(), plan.cells());
    }
}
