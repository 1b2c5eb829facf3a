package dev.longhaul.chaos.cli;

import dev.longhaul.results.verdict.ExitCode;
import dev.longhaul.results.record.FileFailure;
import dev.longhaul.results.record.store.GeneratedFile;
import dev.longhaul.results.safety.answer.CheckResult.Answer;
import dev.longhaul.results.safety.history.History;
import dev.longhaul.results.safety.history.HistoryFormat;
import dev.longhaul.results.safety.history.HistoryFormatException;
import dev.longhaul.results.safety.history.HistoryWriter;
import dev.longhaul.results.safety.linearizability.Model;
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
@Command(name = "check", mixinStandardHelpOptions = true, description = {
        "Checks whether recorded histories are linearizable.",
        "Exit codes: 0 all histories are linearizable, 1 a history is not, 2 a verdict is"
                + " unknown or a file is unreadable."}, footer = {
                        "  longhaul check history.edn",
                        "  longhaul check --model cas-register --picture violation.svg history.edn"})
final class CheckCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--format", paramLabel = "FORMAT", description = "The file format: longhaul, jepsen, porcupine-etcd or"
            + " porcupine-kv. Default: detected from the file")
    private String format;

    @Option(names = "--model", paramLabel = "MODEL", description = "The data model: register, cas-register, versioned-register, counter, lock,"
            + " mutex, key-value or list. Default: detected from the operations")
    private String model;

    @Option(names = "--initial", paramLabel = "VALUE", description = "The value of each key before the first operation, such as 42. Use 'nil' if"
            + " keys start empty, or 'any' if their initial values are unknown.")
    private String initial;

    @Option(names = "--assume", paramLabel = "QUESTION=ANSWER", description = "Tells the checker how to interpret an "
            + "ambiguous history file. For example, write-value=invoked says that each write stored the value in its "
            + "invocation. Repeatable. If an ambiguity makes the verdict UNKNOWN, the output lists the --assume "
            + "values that resolve it.")
    private List<String> assume = new ArrayList<>();

    @Option(names = "--budget", paramLabel = "TIME", defaultValue = "60s", description = "Time limit per file, after which the verdict is UNKNOWN. Default: ${DEFAULT-VALUE}")
    private Duration budget = Duration.ofSeconds(60);

    @Option(names = "--sequential", description = "Also checks a non-linearizable history for sequential consistency.")
    private boolean sequential;

    @Option(names = "--picture", paramLabel = "FILE.svg", description = "Draws the conflicting operations of the first non-linearizable history.")
    private Path picture;

    @Option(names = "--export", paramLabel = "FORMAT:FILE", description = "Converts a single history to jepsen, "
            + "porcupine-etcd or porcupine-kv format. If the format allows only numeric values, Longhaul replaces "
            + "the history's values with numbers.")
    private String export;

    @Option(names = "--key", paramLabel = "KEY", description = "Exports only this key's operations.")
    private String key;

    @Parameters(paramLabel = "FILE", arity = "1..*", description = "A history file or a run directory. Each file is "
            + "checked separately. If one test wrote a log per client, concatenate the logs first.")
    private List<Path> files = List.of();

    @Override
    public Integer call() throws Exception {
        if (picture != null) {
            Writable.file("--picture", picture);
            GeneratedFile.requireReplaceable(picture);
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
                    "pass exactly one history, and give the target as FORMAT:FILE, such as jepsen:out.edn.");
        }
        HistoryFormat as = format(export.substring(0, colon));
        History history = reading.read(only);
        Path file = UserPaths.of(export.substring(colon + 1));
        GeneratedFile.requireReplaceable(file);
        try (Writer out = Files.newBufferedWriter(file)) {
            HistoryWriter.write(key == null ? history : history.of(key), as, out);
        } catch (HistoryFormatException cannotBeSaid) {
            throw cannotBeSaid;
        } catch (IOException failed) {
            throw FileFailure.at(file, failed);
        }
    }
}
