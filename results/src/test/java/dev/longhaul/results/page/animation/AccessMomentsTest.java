package dev.longhaul.results.page.animation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.record.Access;
import dev.longhaul.results.record.Access.Answer;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.testdata.GoldenRuns;
import java.util.List;
import org.junit.jupiter.api.Test;

class AccessMomentsTest {
    private static Access use(long ms, String client, int node, Answer answer) {
        return new Access(ms * 1_000_000, "c1", "t1", "token-t1", client, node, ms * 1_000_000 + 2_000_000, answer);
    }

    @Test
    void whoHonouredItLastAndWhoRefused() throws Exception {
        Run golden = RunReader.read(GoldenRuns.directory());
        List<Access> accesses = List.of(use(1590, "b", 1, Answer.HONOURED), use(1600, "a", 0, Answer.WITHDRAWN),
                use(1610, "b", 1, Answer.HONOURED), use(1652, "b", 1, Answer.HONOURED),
                use(1690, "b", 1, Answer.REFUSED), use(1620, "c", 2, Answer.REFUSED), use(1640, "a", 0, Answer.NONE));
        assertEquals(
                List.of("A client in a revokes a token.",
                        "b accepts the revoked token for the last observed time, 50 ms after the revocation.",
                        "c rejects the revoked token."),
                new AccessMoments(new Scene(golden, golden.trials().get(0)), accesses).tell().stream()
                        .map(FilmMoment::text).toList());
    }
}
