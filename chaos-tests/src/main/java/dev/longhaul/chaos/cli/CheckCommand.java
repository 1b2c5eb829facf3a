package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.experiment.ExitCode;
import dev.longhaul.results.check.CheckResult.Answer;
import dev.longhaul.results.check.linearizability.Model;
import dev.longhaul.results.history.History;
import dev.longhaul.results.history.HistoryFormat;
import dev.longhaul.results.history.HistoryFormatException;
import dev.longhaul.results.history.HistoryWriter;
import dev.longhaul.results.record.FileFailure;
import dev.longhaul.text.UserPaths;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code longhaul check FILE...}: whether recorded histories are linearizable; of any system, in any format that is known. A line a file; of an
 * illegal one the piece that explains it. Exit codes: 0 all are, 1 one is not, 2 of one it is not known or it could not be read.
 */
@Command(name = "check", description = "Checks whether histories are linearizable.", mixinStandardHelpOptions = true)
final class CheckCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--format", paramLabel = "FORMAT", description = "longhaul, jepsen, porcupine-etcd or porcupine-kv; told from the file unless given.")
    private String format;

    @Option(names = "--model", paramLabel = "MODEL", description = "register, cas-register, versioned-register, counter, lock, mutex, key-value or list; told from the operations unless given.")
    private String model;

    @Option(names = "--initial", paramLabel = "VALUE", description = "The value before the first operation, such as 42; any: each key began with one of its own; nil: each began empty.")
    private String initial;

    @Option(names = "--assume", paramLabel = "QUESTION=ANSWER", description = "Settles how the file is read, such as write-value=invoked; repeatable. An UNKNOWN verdict names the question that is open.")
    private List<String> assume = new ArrayList<>();

    @Option(names = "--budget", paramLabel = "TIME", defaultValue = "60s", description = "For each file, after which its verdict is UNKNOWN (${DEFAULT-VALUE}).")
    private Duration budget = Duration.ofSeconds(60);

    @Option(names = "--sequential", description = "Tells of an illegal history whether it is sequentially consistent.")
    private boolean sequential;

    @Option(names = "--picture", paramLabel = "FILE.svg", description = "Draws the explaining piece of the first illegal history.")
    private Path picture;

    @Option(names = "--export", paramLabel = "FORMAT:FILE", description = "Writes the history, of one FILE alone, as jepsen, porcupine-etcd or porcupine-kv.")
    private String export;

    @Option(names = "--key", paramLabel = "KEY", description = "Exports what was done to this key alone, values as numbers where the format knows no others.")
    private String key;

    @Parameters(paramLabel = "FILE", arity = "1..*", description = "A history, or a run directory; each is checked by itself, so join the logs of clients of one test.")
    private List<Path> files = List.of();

    @Override
    public Integer call() throws Exception {
        if (picture != null) {
            Writable.file("--picture", picture);
        }
        Reading reading = new Reading(format == null ? null : format(format),
                new ObjectOfHistory(model == null ? null : model(), initial), Reading.assumptions(assume));
        HistoryCheck check = new HistoryCheck(reading, files, budget, sequential, picture,
                spec.commandLine().getOut());
        boolean illegal = false;
        boolean unknown = false;
        if (export != null) {
            export(reading, files.size() == 1 ? files.get(0) : null);
        }
        for (Path file : files) {
            try {
                Answer answer = check.file(file);
                illegal |= answer == Answer.ILLEGAL;
                unknown |= answer == Answer.UNKNOWN;
            } catch (IOException e) {
                spec.commandLine().getOut().flush();
                spec.commandLine().getErr().println("longhaul: " + ErrorLine.of(e));
                unknown = true;
            }
        }
        spec.commandLine().getOut().flush();
        return (illegal ? ExitCode.UNSAFE : unknown ? ExitCode.UNKNOWN : ExitCode.AS_WANTED).code();
    }

    private static HistoryFormat format(String word) {
        return HistoryFormat.of(word)
                .orElseThrow(() -> BadOption.noneOf("--format", word, HistoryFormat.words()));
    }

    private Model model() {
        return Model.of(model).orElseThrow(() -> BadOption.noneOf("--model", model, Model.names()));
    }

    private void export(Reading reading, Path only) throws IOException {
        int colon = export.indexOf(':');
        if (only == null || colon < 1 || colon == export.length() - 1) {
            throw new BadOption("--export", export,
                    "it takes one FILE, and a format and a file such as jepsen:out.edn");
        }
        HistoryFormat as = format(export.substring(0, colon));
        History history = reading.read(only);
        Path file = UserPaths.of(export.substring(colon + 1));
        try (Writer out = Files.newBufferedWriter(file)) {
            HistoryWriter.write(key == null ? history : history.of(key), as, out);
        } catch (HistoryFormatException cannotBeSaid) {
            throw cannotBeSaid;
        } catch (IOException failed) {
            throw FileFailure.at(file, failed);
        }
    }
}
