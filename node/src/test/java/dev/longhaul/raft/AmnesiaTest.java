package dev.longhaul.raft;

import static dev.longhaul.raft.Scripted.T_MAX;
import static dev.longhaul.raft.Scripted.T_MIN;
import static dev.longhaul.raft.Scripted.append;
import static dev.longhaul.raft.Scripted.entry;
import static dev.longhaul.raft.Scripted.from0;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Server 0 begins without data, and does not know whether it has lost them. */
class AmnesiaTest {
    private static final Message QUESTION = new Message.PreVote(1, 0, 0);
    private static final Message NOTHING = new Message.PreVoteReply(1, 1, true);

    private final Scripted script = new Scripted(3, Scripted.PROTECTED, Recovered.unsure());

    @Test
    void itAsksTheOthersWhetherTheyHaveAnythingAndAnswersThatItHasNothing() {
        assertEquals(List.of(from0(1, QUESTION), from0(2, QUESTION)), script.last.send());
        assertEquals(List.of(from0(1, NOTHING), from0(1, QUESTION)), script.receive(1, QUESTION).send());
    }

    /** Else two that hear the same leader would refuse and ask each other without end. */
    @Test
    void itAsksNobodyBackWhomItRefuses() {
        script.receive(1, append(3, 9, 3, 9));
        assertEquals(List.of(from0(2, new Message.PreVoteReply(3, 1, false))), script.receive(2, QUESTION).send());
    }

    /** Answers of a term that has passed settle nothing, and a link may double each question. */
    @Test
    void itAsksBackOnlySoOftenUntilItAsksAllAgain() {
        int back = 0;
        for (int i = 0; i < 100; i++) {
            back += script.receive(1, QUESTION).send().size() - 1;
        }
        assertTrue(back > 0 && back < 10, back + " questions back");
        script.timeOut();
        assertEquals(List.of(from0(1, NOTHING), from0(1, QUESTION)), script.receive(1, QUESTION).send());
    }

    @Test
    void itStandsAtItsTimeoutWhenNobodyHasAnything() {
        script.receive(1, NOTHING);
        script.receive(2, NOTHING);
        script.timeOut();
        assertEquals(T_MIN, script.now);
        assertEquals(RoleName.PRE_CANDIDATE, script.view().role());
    }

    @Test
    void itVotesWhenNobodyHasAnything() {
        script.receive(1, NOTHING);
        assertEquals(List.of(), script.receive(2, new Message.RequestVote(1, 0, 0)).sendAfterWrite());
        script.receive(2, NOTHING);
        assertEquals(List.of(from0(2, new Message.RequestVoteReply(1, true))),
                script.receive(2, new Message.RequestVote(1, 0, 0)).sendAfterWrite());
    }

    /** Its majority would be one without data: the third may have what was committed. */
    @Test
    void itDoesNotStandWhileOneIsSilent() {
        script.receive(1, NOTHING);
        for (int timeouts = 0; timeouts < 20; timeouts++) {
            assertEquals(List.of(from0(1, QUESTION), from0(2, QUESTION)), script.timeOut().send());
            script.receive(1, NOTHING);
        }
        assertEquals(RoleName.FOLLOWER, script.view().role());
    }

    @Test
    void whatOneSaidLongAgoDoesNotHold() {
        script.receive(1, NOTHING);
        script.later(3 * T_MAX);
        script.receive(2, NOTHING);
        script.timeOut();
        assertEquals(RoleName.FOLLOWER, script.view().role());
    }

    /** Nobody has anything but a term in which this server may have voted before. */
    @Test
    void itVotesInNoTermThatTheOthersHaveSeen() {
        Message later = new Message.PreVote(5, 0, 0);
        assertEquals(List.of(from0(1, later), from0(2, later)),
                script.receive(1, new Message.PreVoteReply(4, 1, false)).send());
        script.receive(1, new Message.PreVoteReply(5, 5, true));
        script.receive(2, new Message.PreVoteReply(5, 5, true));
        assertEquals(List.of(from0(2, new Message.RequestVoteReply(4, false))),
                script.receive(2, new Message.RequestVote(4, 0, 0)).sendAfterWrite());
        assertEquals(List.of(from0(1, new Message.RequestVoteReply(5, true))),
                script.receive(1, new Message.RequestVote(5, 0, 0)).sendAfterWrite());
    }

    /** A single first member that lost its data must not begin anew while those that joined it go on. */
    @Test
    void dataOfAMemberThatItWasNotToldOfAreDataToo() {
        Scripted single = Scripted.changing(Configuration.of(new TreeSet<>(Scripted.ids(0, 1))),
                Scripted.PLAIN, Recovered.unsure());
        single.receive(1, new Message.RequestVote(7, 3, 6));
        single.timeOut();
        assertEquals(RoleName.FOLLOWER, single.view().role());
    }

    /** It may have voted in a later term; and what it had acknowledged counts with its leader until that hears that it is gone. */
    @Test
    void itFollowsALeaderWithAMajorityAndVotesWithAllThatWasCommitted() {
        Message heartbeat = append(3, 9, 3, 9);
        assertEquals(List.of(), script.receive(1, heartbeat).sendAfterWrite());
        script.now = T_MAX;
        assertEquals(List.of(from0(1, new Message.ReadIndex(3, T_MAX))), script.receive(1, heartbeat).send());
        script.receive(1, new Message.ReadIndexReply(3, T_MAX, 9));
        Write remembered = script.last.write().orElseThrow();
        assertEquals(OptionalLong.of(Recovered.FOLLOWS), remembered.votesFrom());
        assertEquals(Optional.of(new HardState(3, Optional.empty())), remembered.hardState());
        assertEquals(List.of(from0(1, new Message.AppendEntriesReply(3, false, 0, 1, 0, 0))),
                script.receive(1, heartbeat).sendAfterWrite());

        long asked = script.now;
        assertEquals(List.of(from0(1, new Message.ReadIndex(3, asked))),
                script.receive(1, append(3, 0, 0, 9, entry(1, 1))).send());
        script.receive(1, new Message.ReadIndexReply(3, asked, 2));
        assertEquals(OptionalLong.of(2), script.last.write().orElseThrow().votesFrom());
        script.now += T_MIN;
        assertEquals(List.of(from0(2, new Message.RequestVoteReply(4, false))),
                script.receive(2, new Message.RequestVote(4, 9, 3)).sendAfterWrite());
        script.receive(1, append(4, 1, 1, 9, entry(2, 3)));
        script.now += T_MIN;
        assertEquals(List.of(from0(2, new Message.RequestVoteReply(5, true))),
                script.receive(2, new Message.RequestVote(5, 9, 3)).sendAfterWrite());
    }

    /** As from Tokyo at 150-300 ms. The late answer to the next question is none to the second step. */
    @Test
    void anAnswerThatComesAfterTheNextQuestionCounts() {
        Message heartbeat = append(3, 9, 3, 9);
        script.now = T_MAX;
        script.receive(1, heartbeat);
        script.now += T_MIN;
        assertEquals(List.of(from0(1, new Message.ReadIndex(3, T_MAX + T_MIN))), script.receive(1, heartbeat).send());
        script.now += T_MIN / 2;
        script.receive(1, new Message.ReadIndexReply(3, T_MAX, 9));
        assertEquals(OptionalLong.of(Recovered.FOLLOWS), script.last.write().orElseThrow().votesFrom());

        script.receive(1, append(3, 0, 0, 9, entry(1, 1)));
        script.receive(1, new Message.ReadIndexReply(3, T_MAX + T_MIN, 9));
        assertEquals(OptionalLong.empty(), script.view().abstention().orElseThrow().votesFrom());
    }

    @Test
    void itDoesNotTakeWhatItGotBeforeACrashForAll() {
        Recovered part = new Recovered(new HardState(3, Optional.empty()), Snapshot.NONE, Scripted.log(1),
                Recovered.FOLLOWS);
        Scripted again = new Scripted(3, Scripted.PLAIN, part);
        assertEquals(List.of(from0(2, new Message.RequestVoteReply(4, false))),
                again.receive(2, new Message.RequestVote(4, 1, 1)).sendAfterWrite());
        assertEquals(List.of(), again.timeOut().sendAfterWrite());
        again.now = T_MAX;
        assertEquals(List.of(from0(1, new Message.ReadIndex(4, T_MAX))), again.receive(1, append(4, 1, 1, 1)).send());
    }

    @Test
    void anAnswerThatTheLeaderGaveBeforeTheLossIsNone() {
        script.now = T_MAX;
        script.receive(1, append(3, 0, 0, 9));
        script.receive(1, new Message.ReadIndexReply(3, T_MAX - 1, 9));
        assertTrue(script.last.write().isEmpty());
    }
}
