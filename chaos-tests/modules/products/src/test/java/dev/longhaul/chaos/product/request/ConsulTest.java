package dev.longhaul.chaos.product.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.product.cluster.Loopback;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.log.LogReader;
import dev.longhaul.results.record.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Log lines and responses of Consul 1.7.3, as its descriptor reads them. */
class ConsulTest {
    private static final String LINE = "    {\"@level\":\"info\",\"@message\":\"%s\",\"@module\":\"agent.server.raft\","
            + "\"@timestamp\":\"2026-12-27T01:08:02.533164Z\",%s}";

    private final SystemDescriptor consul = SystemFiles.load("consul");
    private final ClusterNames names = new ClusterNames(consul, new Loopback(3), "run", Optional.empty());

    @Test
    void indentedLinesGiveRolesAndTerms() {
        LogReader log = new LogReader(consul.roles().log().orElseThrow(), 1, new HashMap<>(), names::named);

        List<String> read = Stream.of(LINE.formatted("entering candidate state", "\"node\":{},\"term\":4"),
                LINE.formatted("election won", "\"tally\":2"), LINE.formatted("entering leader state", "\"leader\":{}"),
                LINE.formatted("entering follower state", "\"follower\":{},\"leader\":\"\""))
                .flatMap(line -> log.read(line).stream())
                .map(sign -> sign.role().map(Role::name).orElse("") + " " + sign.term().orElse(0)).toList();

        assertEquals(List.of("Candidate 4", "Leader 0", "Follower 0"), read);
    }

    @Test
    void thePollFindsTheLeaderByTheAddressThatIsTheWholeResponse() {
        HttpAnswer response = HttpAnswer.of(200, "\"192.0.2.12:7002\"\n");

        assertEquals(2, names.named(response.text(consul.roles().polls().get(0).leader().orElseThrow())));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            409 | {"Errors":[{"OpIndex":0,"What":"failed to set key \\"k\\", index is stale"}]} | CONFLICT
            500 | No cluster leader                                                             | NOT_LEADER
            500 | leadership lost while committing log                                          | UNKNOWN
            500 | rpc error making call: EOF                                                    | UNKNOWN
            """)
    void aFailedWriteIsCertainOnlyIfNothingWasApplied(int status, String body, Answer.Kind outcome) {
        Dialect dialect = new Dialect(consul.operations(), Map.of(), names::named);

        assertEquals(outcome, dialect.answer(new Call.PutIf("k", 7, "v", 1), 0, status, body).kind());
    }

    /** Current releases log the next term before a pre-vote, which a leadership transfer skips. */
    @Test
    void aFailedPreVoteBeginsNoTerm() {
        AtomicBoolean preVotes = new AtomicBoolean();
        LogReader winner = new LogReader(consul.roles().log().orElseThrow(), 0, Map.of(), names::named)
                .sharing(preVotes);
        LogReader other = new LogReader(consul.roles().log().orElseThrow(), 1, Map.of(), names::named)
                .sharing(preVotes);

        List<String> read = Stream
                .of(winner.read(LINE.formatted("pre-vote successful, starting election", "\"term\":2")),
                        other.read(LINE.formatted("entering candidate state", "\"term\":3")),
                        other.read(LINE.formatted("entering follower state", "\"follower\":{}")),
                        other.read(LINE.formatted("entering candidate state", "\"term\":3")),
                        other.read(LINE.formatted("entering leader state", "\"leader\":{}")))
                .flatMap(List::stream)
                .map(sign -> sign.role().orElseThrow() + " " + sign.term().orElse(0)).toList();

        assertEquals(List.of("Candidate 2", "PreCandidate 0", "Follower 0", "PreCandidate 0", "Leader 3"), read);
    }
}
