package dev.longhaul.chaos.cli;

import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.chaos.simulator.fuzz.Finding;
import dev.longhaul.chaos.simulator.fuzz.Fuzzer;
import dev.longhaul.text.WordList;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code longhaul replay SEED}: what the fuzzer's case of a seed does, line by line. */
@Command(name = "replay", mixinStandardHelpOptions = true, description = {
        "Replays one fuzzer seed and prints every event."}, footer = {
                "  longhaul replay SEED --keep 0,3"})
final class ReplayCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "SEED", description = "The seed that the fuzzer printed.")
    private long seed;

    @Option(names = "--keep", paramLabel = "N,N,...", description = "Runs only these steps of the seed's fault schedule, or 'none'.")
    private String kept;

    @Option(names = "--hash", paramLabel = "HASH", description = "The trace hash that the fuzzer printed. The exit"
            + " code is 2 if the replay has another hash.")
    private String hash;

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        Finding found = replay();
        out.println(found.events() + " events, trace " + found.hash());
        out.println(found.clean() ? "no violation" : "VIOLATED  " + found.text());
        if (hash != null && !hash.equals(found.hash())) {
            out.println("NOT THE SAME: the recorded trace was " + hash
                    + ". This version of Longhaul behaves differently with this seed.");
            return ExitCode.UNKNOWN.code();
        }
        return (found.clean() ? ExitCode.AS_WANTED : ExitCode.UNSAFE).code();
    }

    private Finding replay() {
        try {
            return Fuzzer.replay(seed, Optional.ofNullable(kept).map(ReplayCommand::numbers),
                    spec.commandLine().getOut()::println);
        } catch (NumberFormatException wrong) {
            throw new BadOption("--keep", kept, "invalid list. Use step numbers, such as 0,3,4, or 'none'.");
        } catch (IllegalArgumentException wrong) {
            throw new BadOption("--keep", kept, wrong.getMessage());
        }
    }

    private static List<Integer> numbers(String text) {
        return text.equals("none")
                ? List.of()
                : WordList.list(text).stream().filter(word -> !word.isEmpty()).map(Integer::valueOf).toList();
    }
}
