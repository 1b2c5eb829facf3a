package dev.longhaul.results.page;

import static dev.longhaul.results.figure.Drill.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Node 1 receives every request. It is a stale leader from 2300 to 2700 ms, and a follower afterwards. */
class StaleLeaderAnswersTest {
    @Test
    void requestsThatWaitedThroughTheWindowWereNotServedInIt() throws IOException {
        Map<String, String> files = files(partition().write("eu", 1500, 3100, Outcome.OK)
                .write("eu", 2400, 3100, Outcome.REFUSED).read("eu", 2500, 3100, Outcome.OK)
                .readLocally("eu", 2400, 2402).readLocally("eu", 2600, 2602).readLocally("eu", 2800, 2802));
        DecisionPageTest.assertHas(DecisionPageTest.plain(files.get("report.html")),
                "The old leader served 2 local reads");
        JsonNode window = window(files);
        assertEquals(2, window.get("acknowledged").asInt());
        assertEquals("{\"acknowledged\":0,\"refused\":0,\"unknown\":0,\"local\":2,\"writes\":0,\"reads\":0}",
                window.get("atOldLeader").toString());
    }

    @Test
    void answersInsideTheWindowAreCountedByKind() throws IOException {
        Map<String, String> files = files(partition().read("eu", 2310, 2320, Outcome.OK)
                .read("eu", 2330, 2340, Outcome.OK).write("eu", 1500, 2500, Outcome.OK)
                .write("eu", 2400, 2690, Outcome.REFUSED).write("eu", 2400, 7400, Outcome.UNKNOWN));
        // The write may have been committed before the window began.
        assertEquals("{\"acknowledged\":2,\"refused\":1,\"unknown\":1,\"local\":0,\"writes\":0,\"reads\":2}",
                window(files).get("atOldLeader").toString());
    }

    private static Drill partition() {
        return new Drill().trial(TrialKind.CUT_OFF, 1).leads(1);
    }

    private static Map<String, String> files(Drill drill) {
        Run run = drill.system("other", "Another store").trial(TrialKind.KILL).run();
        TrialRecord trial = run.trials().get(0);
        List<RunEvent> events = new ArrayList<>(run.events());
        events.add(new RunEvent.RoleChanged(trial.t() + 2300 * MS, trial.cluster(), "t1", 0, Role.Leader, 2));
        events.add(new RunEvent.RoleChanged(trial.t() + 2700 * MS, trial.cluster(), "t1", 1, Role.Follower, 1));
        return Report.files(Analysis.of(run.withEvents(events)));
    }

    private static JsonNode window(Map<String, String> files) throws IOException {
        return new ObjectMapper().readTree(files.get("metrics.json")).at("/cells/0/splitWindows/0");
    }
}
