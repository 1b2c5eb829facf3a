package dev.longhaul.results.page;

import static dev.longhaul.results.figure.Drill.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Every page states the same write downtime, from the same trials. The fault of a drill is at 1000 ms. */
class WriteDowntimeTest {
    @Test
    void writesThatTheClientHeldUntilALeaderAppearedCountAsDowntime() {
        Analysis analysis = Analysis.of(held(kill()));
        assertTrue(title(analysis).endsWith("was 1.16 s, in eu"), title(analysis));
        assertEquals("1.02 s n = 1 not measured with the leader in eu or ap", downtime(analysis));
        assertEquals(Sample.of(LongStream.of(1160 * MS)), analysis.cells().get(0).availability().get(0).outages());
    }

    @Test
    void writesThatALateClientHeldDoNotCountAgainstTheSystem() {
        Analysis analysis = Analysis.of(held(kill().late("eu", 1050, 1980)));
        assertTrue(title(analysis).endsWith("no write gap filled a 100 ms window"),
                title(analysis));
        assertEquals(Sample.EMPTY, analysis.cells().get(0).availability().get(0).outages());
    }

    @Test
    void anOutageThatNeverEndsIsALowerBound() {
        Analysis analysis = Analysis.of(new Drill().trial(TrialKind.KILL).write("eu", 890, 900, Outcome.OK)
                .write("eu", 1100, 11_000, Outcome.UNKNOWN).run());
        assertTrue(title(analysis).endsWith("was over 9.1 s, in eu"), title(analysis));
    }

    /** Each trial partitions the leader of another region, so no single region has a time in both. */
    @Test
    void theDecisionTableCountsTheSameTrialsAsItsChart() {
        Drill drill = new Drill().trial(TrialKind.KILL).write("eu", 1100, 1500, Outcome.OK);
        drill.trial(TrialKind.CUT_OFF, 0).write("eu", 1100, 3000, Outcome.OK).write("us", 1100, 11_000, Outcome.OK);
        drill.trial(TrialKind.CUT_OFF, 1).write("us", 1100, 9000, Outcome.OK).write("eu", 1100, 11_000, Outcome.OK);
        String page = Report.files(Analysis.of(drill.system("other", "Another store").trial(TrialKind.KILL)
                .write("eu", 1100, 1500, Outcome.OK).run())).get("report.html").replace('\u00a0', ' ');
        DecisionPageTest.assertHas(String.join("|", DecisionPageTest.column(page, "Write downtime, leader partition")),
                "2 s to 8 s n = 2");
        DecisionPageTest.assertHas(DecisionPageTest.plain(page), "store site us cut off t2 2 s",
                "store site eu cut off t3 8 s");
    }

    private static Drill kill() {
        Drill drill = new Drill().trial(TrialKind.KILL).write("eu", 850, 860, Outcome.OK);
        for (int due = 1050; due < 2000; due += 100) {
            drill.write("eu", due, 2020, Outcome.OK);
        }
        return drill.write("eu", 2050, 2060, Outcome.OK);
    }

    /** No write reaches a node earlier than 40 ms before its acknowledgement. */
    private static Run held(Drill drill) {
        Run run = drill.run();
        return run.withOperations(run.operations().stream()
                .map(o -> new Operation(o.t(), o.cluster(), o.trial(), o.client(), o.process(), o.op(), o.key(),
                        o.value(), o.outcome(), Math.max(o.t(), o.end() - 40 * MS), o.end(), o.node(), o.term(),
                        o.version(), o.leader()))
                .toList());
    }

    private static String title(Analysis analysis) {
        ReportParts page = ReportParts.of(analysis.run());
        return page.title("timeline-" + Facts.slug(analysis.cells().get(0).cell().world()));
    }

    private static String downtime(Analysis analysis) {
        return ReportParts.of(analysis.run()).part("downtime").visible().rows().get(0).replaceAll(".* \\| ", "");
    }
}
