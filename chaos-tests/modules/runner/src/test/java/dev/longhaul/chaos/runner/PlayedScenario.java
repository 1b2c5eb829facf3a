package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.results.figure.trial.Served;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.answer.CheckResult.Answer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** One of the folder {@code scenarios}, as it was played. */
record PlayedScenario(Run run, Answer answer, List<Served> served, String told) {
    static PlayedScenario played(String name, Path runs, Map<String, String> properties) throws IOException {
        ByteArrayOutputStream told = new ByteArrayOutputStream();
        Finished finished = new Experiment(
                new RunProperties(properties).scenario(Path.of("scenarios", name + ".yaml"), 1),
                new PrintStream(told, true, StandardCharsets.UTF_8)).run(runs);
        Run run = finished.analysis().run();
        return new PlayedScenario(run, finished.analysis().safety().answer(), Served.of(run, run.trials().get(0)),
                told.toString(StandardCharsets.UTF_8));
    }

    TrialRecord trial() {
        return run.trials().get(0);
    }

    /** Median of the writes of a part, ms. */
    static double median(Served part) {
        return part.latency().median().orElseThrow().value() / 1e6;
    }
}
