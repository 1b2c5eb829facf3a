package dev.longhaul.chaos.cost;

import dev.longhaul.chaos.cost.ProcessCosts.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs one command in several built checkouts in turn, and prints what each run cost. It needs an idle Linux host. */
final class CostBenchmark {
    private static final long SAMPLE_SECONDS = 2;

    private record Run(Path checkout, int exit, double seconds, ProcessCosts cpu, TrialTimes times) {
        double total() {
            return Stream.of(Role.values()).mapToDouble(cpu::seconds).sum();
        }

        double overhead() {
            return Stream.of(Role.HARNESS, Role.LINKS, Role.ENGINE).mapToDouble(cpu::seconds).sum()
                    / (total() - cpu.seconds(Role.OTHER));
        }
    }

    private CostBenchmark() {
    }

    /** The arguments are {@code CHECKOUT... -- COMMAND...}. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        List<String> words = List.of(arguments);
        int separator = words.indexOf("--");
        if (separator < 1 || separator == words.size() - 1) {
            throw new IllegalArgumentException("usage: CHECKOUT... -- COMMAND...");
        }
        List<Run> runs = new ArrayList<>();
        for (String checkout : words.subList(0, separator)) {
            runs.add(run(Path.of(checkout).toRealPath(), words.subList(separator + 1, words.size())));
        }
        row(runs, "", run -> run.checkout().getFileName().toString());
        row(runs, "---", run -> "---");
        row(runs, "Exit code", run -> Integer.toString(run.exit()));
        row(runs, "Minutes", run -> String.format(Locale.ROOT, "%.1f", run.seconds() / 60));
        row(runs, "Trials run, discarded, skipped",
                run -> run.times().trials().size() + ", " + run.times().discarded() + ", " + run.times().skipped());
        for (Role role : Role.values()) {
            row(runs, role.label + ", CPU s", run -> Long.toString(Math.round(run.cpu().seconds(role))));
        }
        row(runs, "Share of harness, links and engine", run -> percent(run.overhead()));
        row(runs, "Host busy",
                run -> percent(run.total() / run.seconds() / Runtime.getRuntime().availableProcessors()));
        runs.forEach(run -> System.out.println("\n" + run.checkout().getFileName() + "\n" + run.times().table()));
    }

    private static Run run(Path checkout, List<String> command) throws IOException, InterruptedException {
        ProcessCosts cpu = new ProcessCosts(Path.of("/proc"));
        long start = System.nanoTime();
        Process process = new ProcessBuilder(command).directory(checkout.toFile()).inheritIO().start();
        while (!process.waitFor(SAMPLE_SECONDS, TimeUnit.SECONDS)) {
            cpu.sample();
        }
        cpu.sample();
        double seconds = (System.nanoTime() - start) / 1e9;
        try (Stream<Path> runs = Files.list(checkout.resolve("results/runs"))) {
            return new Run(checkout, process.exitValue(), seconds, cpu, TrialTimes
                    .read(runs.filter(run -> run.getFileName().toString().matches("\\d.*"))
                            .max(Comparator.naturalOrder()).orElseThrow()));
        }
    }

    private static void row(List<Run> runs, String label, Function<Run, String> cell) {
        System.out.println(runs.stream().map(cell).collect(Collectors.joining(" | ", "| " + label + " | ", " |")));
    }

    private static String percent(double share) {
        return Math.round(100 * share) + "%";
    }
}
