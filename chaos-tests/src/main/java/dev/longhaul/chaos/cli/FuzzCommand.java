package dev.longhaul.chaos.cli;

import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.chaos.runner.host.Optimiser;
import dev.longhaul.chaos.simulator.fuzz.Finding;
import dev.longhaul.chaos.simulator.fuzz.Fuzzer;
import dev.longhaul.chaos.simulator.fuzz.Swarm;
import dev.longhaul.chaos.tool.spark.SparkDriver;
import dev.longhaul.chaos.tool.spark.SparkSwarm;
import dev.longhaul.chaos.tool.spark.SparkTasks;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code longhaul fuzz}: plays simulated clusters under faults drawn from seeds, on all cores, and shrinks what is wrong. */
@Command(name = "fuzz", mixinStandardHelpOptions = true, description = {
        "Searches for safety violations in simulated clusters under random faults.",
        "Each seed defines one test case. Longhaul shrinks a failing case and prints the"
                + " command that replays it."}, footer = {
                        "  longhaul fuzz --for 10m",
                        "  longhaul fuzz --protocol paxos --seeds 1000"})
final class FuzzCommand implements Callable<Integer> {
    /** Up to here a swarm takes less processor time without the optimising compiler. */
    private static final long FEW_SEEDS = 3000;
    private static final long FEW_SEEDS_THRIFTY = 600;

    private static final List<String> PROTOCOLS = List.of("raft", "paxos");

    @Spec
    private CommandSpec spec;

    @Option(names = "--seeds", paramLabel = "N", description = "Maximum number of seeds. Default: no limit")
    private long seeds = Long.MAX_VALUE;

    @Option(names = "--events", paramLabel = "N", description = "Limit on the total number of simulated events. After "
            + "N events, the fuzzer starts no new test case. Default: no limit")
    private long events = Long.MAX_VALUE;

    @Option(names = "--protocol", paramLabel = "NAME", defaultValue = "raft", description = "The consensus protocol: raft or paxos. Default: ${DEFAULT-VALUE}")
    private String protocol;

    @Option(names = "--from", paramLabel = "S", description = "The first seed. Default: "
            + Fuzzer.FIRST_SEED + " for raft, " + Fuzzer.FIRST_PAXOS_SEED + " for paxos")
    private Long given;

    private long from;

    @Option(names = "--for", paramLabel = "TIME", defaultValue = "10m", description = "Time limit, such as 30s, 10m or 2h. Default: ${DEFAULT-VALUE}")
    private Duration length;

    @Option(names = "--threads", paramLabel = "N", description = "Number of seeds to run in parallel. Default: one per core")
    private Integer threads;

    @Override
    public Integer call() throws IOException, InterruptedException {
        from = first();
        atLeastOne("--seeds", seeds);
        atLeastOne("--events", events);
        if (threads != null) {
            atLeastOne("--threads", threads);
        }
        PrintWriter out = spec.commandLine().getOut();
        Swarm.Bounds bounds = new Swarm.Bounds(seeds, events, length.toNanos());
        Swarm swarm = SparkDriver.isHere() ? onSpark(bounds, out) : onThreads(bounds, out);
        // a broken core violates the same in most seeds: the shortest of each kind is told
        for (Finding found : swarm.findings()) {
            Finding least = Fuzzer.shrink(found);
            out.println("SHRUNK    " + least.text());
            out.println("  replay: " + least.reproduce());
            Fuzzer.steps(least.seed(), least.kept()).forEach(step -> out.println("  " + step));
            out.flush();
        }
        out.println(text(swarm));
        if (swarm.undecided() > 0) {
            out.println("The linearizability check ran out of memory for " + swarm.undecided()
                    + " of these seeds. Their other invariants were checked.");
        }
        out.flush();
        return (swarm.findings().isEmpty() ? ExitCode.AS_WANTED : ExitCode.UNSAFE).code();
    }

    /** What the nodes run is told by the seed, so that it can be played again by that alone. */
    private long first() {
        if (!PROTOCOLS.contains(protocol)) {
            throw BadOption.noneOf("--protocol", protocol, PROTOCOLS);
        }
        boolean paxos = protocol.equals("paxos");
        if (given == null) {
            return paxos ? Fuzzer.FIRST_PAXOS_SEED : Fuzzer.FIRST_SEED;
        }
        if (paxos && given < Fuzzer.FIRST_PAXOS_SEED) {
            throw new BadOption("--from", given.toString(),
                    "with --protocol paxos, the first seed must be at least " + Fuzzer.FIRST_PAXOS_SEED + ".");
        }
        return given;
    }

    private Swarm onThreads(Swarm.Bounds bounds, PrintWriter out) throws InterruptedException {
        Optimiser.leaveOutOf(seeds, FEW_SEEDS, FEW_SEEDS_THRIFTY);
        int cores = threads == null ? Runtime.getRuntime().availableProcessors() : threads;
        return Swarm.run(from, bounds, cores, found -> violated(found, out), soFar -> {
            out.println("so far " + text(soFar));
            out.flush();
        });
    }

    private Swarm onSpark(Swarm.Bounds bounds, PrintWriter out) throws IOException, InterruptedException {
        BadOption.refuseThreadsOnSpark(threads);
        try (SparkTasks spark = SparkTasks.open()) {
            return new SparkSwarm(spark, from, bounds, found -> violated(found, out), (soFar, unplayed) -> {
                out.println("so far " + text(soFar) + "; to resume, use --from " + unplayed);
                out.flush();
            }).run();
        }
    }

    private static void violated(Finding found, PrintWriter out) {
        out.println("VIOLATED  " + found.text());
        out.println("  replay: " + found.reproduce());
        out.flush();
    }

    private String text(Swarm swarm) {
        return String.format(Locale.ROOT,
                "%,d seeds from %d, %,d events in %.1f s (%.2f million per second): %s", swarm.played(), from,
                swarm.events(), swarm.nanos() / 1e9, swarm.events() * 1e3 / Math.max(1, swarm.nanos()),
                swarm.violated() == 0 ? "no violation" : swarm.violated() + " with a violation");
    }

    private static void atLeastOne(String option, long value) {
        if (value < 1) {
            throw new BadOption(option, Long.toString(value), "the value must be at least 1.");
        }
    }
}
