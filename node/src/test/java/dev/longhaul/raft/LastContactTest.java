package dev.longhaul.raft;

import static dev.longhaul.raft.Scripted.append;
import static dev.longhaul.raft.Scripted.from0;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** {@link ElectionTimer#LAST_CONTACT}: the rule of hashicorp/raft, by which a follower waits up to T_min + T_max for its leader. */
class LastContactTest {
    private static final Options RULE = Scripted.PROTECTED.timedBy(ElectionTimer.LAST_CONTACT);
    private static final Message.PreVote QUESTION = new Message.PreVote(2, 0, 0);

    /** A follower of server 1 in term 1, which it heard at {@code now} alone; its timers take T_min each, the first ends at 100. */
    private static Scripted heard(long now) {
        Scripted script = new Scripted(3, RULE);
        script.now = now;
        script.receive(1, append(1, 0, 0, 0));
        return script;
    }

    @Test
    void heartbeatsDoNotMoveTheTimer() {
        assertEquals(100, heard(50).last.deadline());
    }

    @Test
    void followerWhoseTimerEndsWithinTMinOfTheLastContactGoesOn() {
        Scripted script = heard(1);
        Output output = script.timeOut();
        assertEquals(new Output(Optional.empty(), List.of(), List.of(), List.of(), List.of(), List.of(), 200), output);
        assertEquals(Optional.of(new ServerId(1)), script.view().leader());
    }

    @Test
    void followerStandsWhenItsTimerFindsTheLastContactTMinAgo() {
        Scripted script = heard(1);
        script.timeOut();
        assertEquals(RoleName.FOLLOWER, script.view().role());
        script.timeOut();
        assertEquals(RoleName.PRE_CANDIDATE, script.view().role());
        assertEquals(200, script.now);
    }

    @Test
    void followerRefusesOthersUntilItsOwnTimerHasFoundTheLeaderSilent() {
        Scripted script = heard(1);
        script.timeOut();
        script.now = 199;
        assertEquals(List.of(from0(2, new Message.PreVoteReply(1, 2, false))), script.receive(2, QUESTION).send());
        script.timeOut();
        assertEquals(List.of(from0(2, new Message.PreVoteReply(2, 2, true))), script.receive(2, QUESTION).send());
    }

    @Test
    void aVoteIsAContactToo() {
        Scripted script = new Scripted(3, RULE);
        script.now = 50;
        script.receive(2, new Message.RequestVote(1, 0, 0));
        script.timeOut();
        assertEquals(RoleName.FOLLOWER, script.view().role());
    }

    @Test
    void theTimerBeginsWithTheRole() {
        Scripted script = new Scripted(3, RULE);
        script.timeOut();
        script.now = 150;
        assertEquals(250, script.receive(1, append(1, 0, 0, 0)).deadline());
    }

    @Test
    void leaderStepsDownHalfOfTMinAfterTheLastReplyOfAQuorum() {
        Scripted script = new Scripted(3, RULE).leader(3);
        script.later(30);
        script.acknowledge(1, 1);
        script.later(49);
        assertEquals(RoleName.LEADER, script.view().role());
        assertEquals(script.now + 1, script.last.deadline());
        script.later(1);
        assertEquals(RoleName.FOLLOWER, script.view().role());
    }

    @Test
    void heartbeatIntervalIsAtMostAFifthOfTMin() {
        assertEquals(20, new Options(100, 200, 50, true, true, true, 1, 1).timedBy(ElectionTimer.LAST_CONTACT)
                .heartbeat());
        assertEquals(10, new Options(100, 200, 10, true, true, true, 1, 1).timedBy(ElectionTimer.LAST_CONTACT)
                .heartbeat());
    }

    /** It votes, and would keep the other from leading for ever. */
    @Test
    void aWitnessLetsGoOfASilentLeaderThoughItDoesNotStand() {
        Configuration members = new Configuration(new TreeMap<>(Map.of(new ServerId(0),
                new Configuration.Member(Configuration.Kind.WITNESS, ""), new ServerId(1),
                new Configuration.Member(Configuration.Kind.VOTER, ""), new ServerId(2),
                new Configuration.Member(Configuration.Kind.VOTER, ""))));
        Scripted script = Scripted.changing(members, RULE, Recovered.EMPTY);
        script.receive(1, append(1, 0, 0, 0));
        script.timeOut();
        assertEquals(RoleName.FOLLOWER, script.view().role());
        assertEquals(List.of(from0(2, new Message.PreVoteReply(2, 2, true))), script.receive(2, QUESTION).send());
    }
}
