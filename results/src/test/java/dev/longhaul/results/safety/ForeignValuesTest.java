package dev.longhaul.results.safety;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.safety.answer.CheckResult.Answer;
import dev.longhaul.results.safety.answer.Violation;
import dev.longhaul.results.safety.answer.Violation.Kind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What somebody else had written, at a system that was there before the run and in a cluster that the run made. */
class ForeignValuesTest {
    private final Clients clients = new Clients();

    private Safety at(String backend) {
        return Safety.of(run(backend));
    }

    private Run run(String backend) {
        return clients.run().withHeader(new RunHeader(RunHeader.FORMAT, "r", "2026-01-01T00:00:00Z", "longhaul run", 1,
                backend, "", Map.of(), List.of(), List.of(), List.of(), Map.of(), Map.of(), Map.of(), "complete", 0, 1,
                1));
    }

    private static Set<Kind> kinds(Safety safety) {
        return safety.violations().stream().map(Violation::kind).collect(Collectors.toSet());
    }

    @Test
    void aValueOfAnOlderRunIsToldAndNotJudged() {
        clients.done(1, "get", "older", 0, 10, 4).done(0, "put", "a", 20, 30, 6).done(1, "get", "a", 40, 50, 6);

        Safety installed = at("installation");

        assertEquals(Answer.OK, installed.answer());
        assertTrue(ForeignValues.told(run("installation")).startsWith("1 response was not checked because this run"));
        assertEquals(Set.of(Kind.NOT_LINEARIZABLE), kinds(at("containers")), "nobody else can have written it there");
    }

    /** Both runs write the same values: that of the older one was there before this one wrote its own. */
    @Test
    void aValueThatThisRunWroteLaterIsTheOlderRunsToo() {
        clients.done(1, "get", "a", 0, 10, 4).done(0, "put", "a", 20, 30, 6).done(1, "get", "a", 40, 50, 6);

        assertEquals(Answer.OK, at("installation").answer());
        assertEquals(Answer.ILLEGAL, at("containers").answer());
    }

    @Test
    void aChangeThatRestsOnAForeignValueIsNotJudgedEither() {
        clients.done(1, "get", "older", 0, 10, 4).done(0, "cas", "[\"older\",\"a\"]", 20, 30, 6)
                .done(1, "get", "a", 40, 50, 6);

        assertEquals(Set.of(), kinds(at("installation")));
    }

    @Test
    void aCompareAndSetOfNothingRestsOnNobody() {
        clients.done(0, "cas", "[nil,\"a\"]", 20, 30, 6).done(1, "get", "a", 40, 50, 6);

        assertEquals("", ForeignValues.told(run("installation")));
    }

    @Test
    void whatWasRefusedAndIsThereAllTheSameIsJudged() {
        clients.refused(0, "put", "a", 0).done(1, "get", "a", 40, 50, 6);

        assertEquals(Answer.ILLEGAL, at("installation").answer());
    }

    @Test
    void aLostWriteIsJudgedThoughAnOlderRunLeftAValue() {
        clients.done(1, "get", "older", 0, 10, 4).done(0, "put", "a", 20, 30, 6).done(1, "get", "older", 40, 50, 4);

        assertTrue(kinds(at("installation")).contains(Kind.LOST_WRITE));
    }

    @Test
    void aListWithAnElementOfAnOlderRunIsNotJudged() {
        clients.done(1, "append", "a,", 0, 10).done(0, "get", "older,a,", 20, 30);

        assertEquals(Set.of(), kinds(at("installation")));
        assertEquals(Set.of(Kind.NOT_LINEARIZABLE), kinds(at("containers")));
    }
}
