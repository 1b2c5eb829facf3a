package dev.longhaul.raft;

import static dev.longhaul.raft.Configuration.Kind.LEARNER;
import static dev.longhaul.raft.Configuration.Kind.VOTER;
import static dev.longhaul.raft.Configuration.Kind.WITNESS;
import static dev.longhaul.raft.Scripted.T_MAX;
import static dev.longhaul.raft.Scripted.T_MIN;
import static dev.longhaul.raft.Scripted.append;
import static dev.longhaul.raft.Scripted.from0;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Thesis 4: one server at a time; pitfalls P13 to P19. */
class MembershipTest {
    private static final RequestId CHANGE = new RequestId(70);
    private static final RequestId NEXT = new RequestId(71);

    private static Configuration servers(int from, int to) {
        return Configuration.of(new TreeSet<>(Scripted.ids(from, to)));
    }

    private static Entry configuration(long index, long term, Configuration configuration) {
        return new Entry(index, term, Entry.Kind.CONFIGURATION, configuration.toBytes());
    }

    /** Leads term 1 over a no-op that everybody has and that is applied. */
    private static Scripted leader(int members) {
        Scripted script = elected(members);
        script.persist();
        everybodyHas(script, 1);
        script.step(new Input.Applied(1));
        return script;
    }

    private static Scripted elected(int members) {
        return Scripted.changing(servers(0, members), Scripted.PROTECTED, Recovered.EMPTY).leader(members);
    }

    private static Output everybodyHas(Scripted script, long index) {
        Output last = null;
        for (ServerId peer : script.view().configuration().members().keySet()) {
            if (peer.value() != 0) {
                last = script.acknowledge(peer.value(), index);
            }
        }
        return last;
    }

    private static Input add(RequestId request, int server, Configuration.Kind kind) {
        return new Input.ChangeMembership(request, new ServerId(server),
                Optional.of(new Configuration.Member(kind, "")));
    }

    private static Input remove(RequestId request, int server) {
        return new Input.ChangeMembership(request, new ServerId(server), Optional.empty());
    }

    private static List<Reply> refused(RequestId request, Refusal reason) {
        return List.of(new Reply.Refused(request, reason));
    }

    /** P13: two leaders could each change the same configuration, and both find a majority. */
    @Test
    void noChangeBeforeTheLeadersFirstCommit() {
        Scripted script = elected(3);
        for (Input change : List.of(remove(CHANGE, 2), add(CHANGE, 3, VOTER), add(CHANGE, 3, LEARNER))) {
            assertEquals(refused(CHANGE, Refusal.LEADER_TOO_NEW), script.step(change).replies());
        }
        script.persist();
        script.acknowledge(1, 1);
        assertEquals(List.of(), script.step(remove(CHANGE, 2)).replies());
    }

    @Test
    void oneChangeAtATime() {
        Scripted script = leader(5);
        script.step(remove(CHANGE, 4));
        assertEquals(refused(NEXT, Refusal.CHANGE_UNDER_WAY), script.step(remove(NEXT, 3)).replies());
        script.persist();
        everybodyHas(script, 2);
        assertEquals(List.of(new Reply.Done(CHANGE, 2)), script.step(new Input.Applied(2)).replies());
        assertEquals(List.of(), script.step(remove(NEXT, 3)).replies());
    }

    /** P14: a configuration counts from when it is in the log, and no longer than it is there. */
    @Test
    void aConfigurationThatIsTruncatedGivesWayToTheOneBefore() {
        Scripted script = Scripted.changing(servers(0, 3), Scripted.PLAIN, Recovered.EMPTY);
        script.receive(1, append(1, 0, 0, 0, configuration(1, 1, servers(0, 5))));
        assertEquals(servers(0, 5), script.view().configuration());
        script.receive(2, append(2, 0, 0, 0, Scripted.noOp(1, 2)));
        assertEquals(servers(0, 3), script.view().configuration());
    }

    /** P15: an empty server that counted at once could hold up every commit. */
    @Test
    void aNewServerGetsTheLogBeforeItCounts() {
        Scripted script = leader(3);
        Output output = script.step(add(CHANGE, 3, VOTER));
        assertTrue(output.send().stream().anyMatch(sent -> sent.to().value() == 3
                && sent.message() instanceof Message.AppendEntries first && first.prevLogIndex() == 1
                && first.entries().size() == 1), "nothing else may come for long");
        assertFalse(script.view().configuration().votes(new ServerId(3)));
        script.persist();
        script.acknowledge(1, 2);
        assertFalse(script.view().configuration().votes(new ServerId(3)));
        script.acknowledge(3, 2);
        assertTrue(script.view().configuration().votes(new ServerId(3)));
        script.persist();
        script.acknowledge(1, 3);
        assertEquals(2, script.view().commitIndex(), "three of four are needed now");
        script.acknowledge(3, 3);
        assertEquals(List.of(new Reply.Done(CHANGE, 3)), script.step(new Input.Applied(3)).replies());
    }

    /** Thesis 4.2.1: while a round takes longer than an election, the server would hold up the cluster. */
    @Test
    void aServerThatTakesLongForARoundGetsAnother() {
        Scripted script = leader(3);
        script.step(add(CHANGE, 3, VOTER));
        script.persist();
        script.acknowledge(1, 2);
        script.now += T_MIN - 1;
        script.acknowledge(1, 2);
        script.now += 1;
        script.propose("meanwhile");
        script.persist();
        script.acknowledge(1, 3);
        script.acknowledge(3, 2);
        assertFalse(script.view().configuration().votes(new ServerId(3)));
        script.acknowledge(3, 3);
        assertTrue(script.view().configuration().votes(new ServerId(3)));
    }

    @Test
    void aServerThatNeverAnswersStaysALearner() {
        Scripted script = leader(3);
        script.step(add(CHANGE, 3, VOTER));
        script.persist();
        script.acknowledge(1, 2);
        Output output = null;
        for (long end = script.now + 20 * T_MAX; script.now < end;) {
            output = script.later(Scripted.HEARTBEAT);
            script.acknowledge(1, 2);
        }
        assertEquals(refused(CHANGE, Refusal.TOO_SLOW), output.replies());
        assertFalse(script.view().configuration().votes(new ServerId(3)));
    }

    /** P16: only voters count, for commits and for CheckQuorum. */
    @Test
    void aLeaderWithLearnersAloneStepsDown() {
        Scripted script = leader(3);
        script.step(add(CHANGE, 3, LEARNER));
        script.persist();
        script.acknowledge(3, 2);
        assertEquals(1, script.view().commitIndex());
        for (long end = script.now + T_MIN; script.now < end;) {
            script.later(Scripted.HEARTBEAT);
            script.acknowledge(3, 2);
        }
        assertEquals(RoleName.FOLLOWER, script.view().role());
    }

    /** P17: it may have been promoted without knowing it yet; and whoever asks may be a member of whom it has not heard. */
    @Test
    void aLearnerVotesForWhomeverAsksButDoesNotStand() {
        Configuration others = servers(1, 4);
        Scripted script = Scripted.changing(others, Scripted.PLAIN, Scripted.recovered(1, 1));
        assertEquals(List.of(from0(7, new Message.RequestVoteReply(2, true))),
                script.receive(7, new Message.RequestVote(2, 1, 1)).sendAfterWrite());
        assertEquals(List.of(), script.timeOut().sendAfterWrite());
        assertEquals(RoleName.FOLLOWER, script.view().role());
    }

    /** P15: it may have been a member before, and have lost what it had acknowledged; whoever lacks that, too, could win by its vote. */
    @Test
    void whoJoinsAgainWithoutDataHearsNoOldLeaderAndVotesWhenItHasWhatWasCommitted() {
        Scripted script = Scripted.changing(servers(1, 4), Scripted.PLAIN, Recovered.EMPTY.joining(2, 3));
        assertEquals(List.of(from0(1, new Message.AppendEntriesReply(2, false, 0, 0, 0, 0))),
                script.receive(1, append(1, 0, 0, 0, Scripted.entry(1, 1))).sendAfterWrite());
        script.receive(2, append(2, 0, 0, 2, Scripted.entry(1, 1), configuration(2, 1, servers(0, 4))));
        assertEquals(List.of(from0(1, new Message.RequestVoteReply(3, false))),
                script.receive(1, new Message.RequestVote(3, 2, 1)).sendAfterWrite());
        assertEquals(List.of(), script.timeOut().sendAfterWrite(), "it does not stand either");
        script.receive(2, append(3, 2, 1, 2, Scripted.entry(3, 2)));
        assertEquals(List.of(from0(1, new Message.RequestVoteReply(4, true))),
                script.receive(1, new Message.RequestVote(4, 3, 2)).sendAfterWrite());
    }

    /** P18: it does not know that it was removed, and asks for votes; who hears a leader gives none, and keeps its term. */
    @Test
    void aRemovedServerDeposesNobody() {
        Scripted script = leader(3);
        script.step(remove(CHANGE, 2));
        script.persist();
        script.acknowledge(1, 2);
        script.receive(2, new Message.RequestVote(9, 1, 1));
        assertEquals(RoleName.LEADER, script.view().role());
        assertEquals(1, script.view().currentTerm());
    }

    /** P18: it gets the log until it has answered that it knows; nobody waits for one that is gone. */
    @Test
    void aRemovedServerIsToldSo() {
        for (boolean answers : new boolean[]{true, false}) {
            Scripted script = leader(4);
            assertTrue(script.step(remove(CHANGE, 3)).send().stream().anyMatch(sent -> sent.to().value() == 3));
            script.persist();
            Output committed = script.acknowledge(1, 2);
            assertTrue(committed.send().stream().anyMatch(sent -> sent.to().value() == 3
                    && sent.message() instanceof Message.AppendEntries last && last.leaderCommit() == 2));
            if (answers) {
                script.acknowledge(3, 2);
            }
            assertEquals(answers ? 2 : 3, script.later(Scripted.HEARTBEAT).send().size());
            for (long end = script.now + T_MIN; script.now < end;) {
                script.acknowledge(1, 2);
                script.acknowledge(2, 2);
                script.later(Scripted.HEARTBEAT);
            }
            assertEquals(2, script.last.send().size());
        }
    }

    @Test
    void aServerThatIsToldOfItsRemovalStandsNoMore() {
        Scripted script = Scripted.changing(servers(0, 3), Scripted.PROTECTED, Recovered.EMPTY);
        script.receive(1, append(1, 0, 0, 1, configuration(1, 1, servers(1, 3))));
        script.persist();
        assertEquals(List.of(), script.timeOut().send());
        assertEquals(RoleName.FOLLOWER, script.view().role());
    }

    /** P15: what it had before it was removed may be gone. */
    @Test
    void aServerThatComesBackAtOnceIsNotTakenForOneThatHasTheLog() {
        Scripted script = leader(4);
        script.step(remove(CHANGE, 3));
        script.persist();
        script.acknowledge(1, 2);
        script.acknowledge(2, 2);
        script.step(add(NEXT, 3, VOTER));
        assertEquals(0, script.view().matchIndex().get(new ServerId(3)));
    }

    /** P19: it leads until its removal is committed, without counting itself, and then tells the others and goes. */
    @Test
    void aLeaderThatRemovesItselfLeadsUntilThatIsCommitted() {
        Scripted script = leader(3);
        script.step(remove(CHANGE, 0));
        script.persist();
        script.acknowledge(1, 2);
        assertEquals(RoleName.LEADER, script.view().role(), "both others are needed");
        Output output = script.acknowledge(2, 2);
        assertEquals(RoleName.FOLLOWER, script.view().role());
        assertEquals(2, output.send().stream().filter(envelope -> envelope
                .message() instanceof Message.AppendEntries last && last.leaderCommit() == 2).count());
        assertEquals(1, output.send().stream().filter(e -> e.message() instanceof Message.TimeoutNow).count());
        assertEquals(List.of(new Reply.Done(CHANGE, 2)), script.step(new Input.Applied(2)).replies());
    }

    /** P19: the other has a shorter log, and could not win this server's vote. */
    @Test
    void aLeaderThatRemovesItselfStandsAgainUntilThatIsCommitted() {
        Scripted script = leader(2);
        script.step(remove(CHANGE, 0));
        script.persist();
        script.later(T_MIN);
        assertEquals(RoleName.FOLLOWER, script.view().role());
        script.timeOut();
        script.receive(1, new Message.PreVoteReply(2, 2, true));
        assertEquals(RoleName.CANDIDATE, script.view().role());
        script.persist();
        assertEquals(RoleName.CANDIDATE, script.view().role(), "its own vote does not count");
        script.receive(1, new Message.RequestVoteReply(2, true));
        assertEquals(RoleName.LEADER, script.view().role());
        script.persist();
        script.acknowledge(1, 3);
        assertEquals(RoleName.FOLLOWER, script.view().role());
        script.timeOut();
        assertEquals(RoleName.FOLLOWER, script.view().role(), "for good");
    }

    @Test
    void whatCannotBeIsRefusedWithItsReason() {
        Scripted script = leader(3);
        assertEquals(refused(CHANGE, Refusal.NO_MEMBER), script.step(remove(CHANGE, 7)).replies());
        assertEquals(refused(CHANGE, Refusal.MEMBER_ALREADY), script.step(add(CHANGE, 1, VOTER)).replies());
        assertEquals(refused(CHANGE, Refusal.LEADER_AS_WITNESS), script.step(add(CHANGE, 0, WITNESS)).replies());
        Scripted alone = leader(1);
        assertEquals(refused(CHANGE, Refusal.LAST_VOTER), alone.step(remove(CHANGE, 0)).replies());
        assertThrows(IllegalArgumentException.class, () -> Configuration.of(Bytes.ofUtf8("nonsense")));
    }

    /** Nobody would be left to lead. */
    @Test
    void aWitnessVotesAndLeavesItToOthersToLead() {
        Scripted script = leader(3);
        script.step(add(CHANGE, 2, WITNESS));
        script.persist();
        script.acknowledge(2, 2);
        assertEquals(2, script.view().commitIndex(), "it counts");
        script.step(new Input.Applied(2));
        script.step(remove(NEXT, 1));
        script.persist();
        script.acknowledge(2, 3);
        assertEquals(refused(CHANGE, Refusal.LAST_VOTER), script.step(remove(CHANGE, 0)).replies());
        assertEquals(refused(CHANGE, Refusal.NO_SUCH_TARGET), script
                .step(new Input.TransferLeadership(CHANGE, Optional.of(new ServerId(2)))).replies());

        Configuration witness = servers(0, 3).with(new ServerId(0), new Configuration.Member(WITNESS, ""));
        Scripted itself = Scripted.changing(witness, Scripted.PROTECTED, Recovered.EMPTY);
        assertEquals(List.of(), itself.timeOut().send());
        assertEquals(List.of(from0(1, new Message.RequestVoteReply(1, true))),
                itself.receive(1, new Message.RequestVote(1, 0, 0)).sendAfterWrite());
    }

    /** It alone may have all that is committed: who lags could never win its vote. It takes no requests, brings the other up to date, and goes. */
    @Test
    void aWitnessStandsInWhereNobodyElseCanWin() {
        Configuration witness = servers(0, 3).with(new ServerId(0), new Configuration.Member(WITNESS, ""));
        HardState state = new HardState(1, Optional.empty());
        Scripted script = Scripted.changing(witness, Scripted.PROTECTED, new Recovered(state, Scripted.log(1, 1, 1)));
        assertEquals(List.of(), script.timeOut().send(), "others stand");
        script.receive(1, new Message.PreVote(2, 1, 1));
        assertEquals(2, script.timeOut().send().size());
        script.receive(1, new Message.PreVoteReply(2, 2, true));
        script.persist();
        script.receive(1, new Message.RequestVoteReply(2, true));
        assertEquals(RoleName.LEADER, script.view().role());
        assertEquals(Optional.empty(), script.propose("x").write());
        assertEquals(refused(CHANGE, Refusal.TRANSFER_UNDER_WAY), script.step(remove(CHANGE, 2)).replies());
        script.persist();
        script.acknowledge(1, 3);
        assertEquals(RoleName.LEADER, script.view().role());
        assertTrue(script.acknowledge(1, 4).send().contains(from0(1, new Message.TimeoutNow(2))));
        assertEquals(RoleName.FOLLOWER, script.view().role());
    }

    /** The leader ended before it had its own removal of the witness on its disk, and cannot win the vote of whoever has it. */
    @Test
    void aWitnessWhoseRemovalMayNotBeCommittedStandsInToo() {
        Configuration pair = servers(0, 2).with(new ServerId(0), new Configuration.Member(WITNESS, ""));
        Configuration alone = pair.without(new ServerId(0));
        List<Entry> log = new ArrayList<>(Scripted.log(1, 1));
        log.add(new Entry(3, 1, Entry.Kind.CONFIGURATION, alone.toBytes()));
        Scripted script = Scripted.changing(pair, Scripted.PROTECTED,
                new Recovered(new HardState(1, Optional.empty()), log));
        assertEquals(List.of(), script.timeOut().send(), "others stand");
        script.receive(1, new Message.PreVote(2, 2, 1));
        assertEquals(List.of(from0(1, new Message.PreVote(2, 3, 1))), script.timeOut().send());
        script.receive(1, new Message.PreVoteReply(2, 2, true));
        script.persist();
        script.receive(1, new Message.RequestVoteReply(2, true));
        assertEquals(RoleName.LEADER, script.view().role());
        assertEquals(Optional.empty(), script.propose("x").write(), "it takes no requests");
        script.persist();
        script.acknowledge(1, 4);
        assertEquals(RoleName.FOLLOWER, script.view().role());
        script.receive(1, new Message.PreVote(3, 1, 1));
        assertEquals(List.of(), script.timeOut().send(), "for good");
    }

    @Test
    void aLoneVoterStandsWithoutAskingItsLearners() {
        Configuration two = servers(0, 1).with(new ServerId(1), new Configuration.Member(LEARNER, ""));
        Scripted script = Scripted.changing(two, Scripted.PROTECTED, Recovered.EMPTY);
        assertEquals(List.of(), script.timeOut().send());
        script.persist();
        assertEquals(RoleName.LEADER, script.view().role());
    }

    /** A leader on its way out takes no new entries, for whoever takes over needs all. */
    @Test
    void aNewServerBecomesAVoterOnlyAfterATransfer() {
        Scripted script = leader(3);
        script.step(add(CHANGE, 3, VOTER));
        script.persist();
        script.acknowledge(1, 2);
        script.step(new Input.TransferLeadership(NEXT, Optional.of(new ServerId(1))));
        script.acknowledge(3, 2);
        assertFalse(script.view().configuration().votes(new ServerId(3)));
        for (long end = script.now + T_MAX; script.now < end;) {
            script.later(Scripted.HEARTBEAT);
            script.acknowledge(1, 2);
        }
        script.acknowledge(3, 2);
        assertTrue(script.view().configuration().votes(new ServerId(3)), "the transfer has failed");
    }

    @Test
    void aLeadersSnapshotBringsTheMembers() {
        Scripted script = Scripted.changing(servers(0, 3), Scripted.PLAIN, Recovered.EMPTY);
        Snapshot snapshot = new Snapshot(9, 1, 4, servers(0, 5).toBytes());
        script.receive(1, append(1, 0, 0, 0));
        script.receive(1, new Message.InstallSnapshot(1, new SnapshotChunk(snapshot, 0, Bytes.ofUtf8("abcd"))));
        assertEquals(servers(0, 5), script.view().configuration());
    }

    @Test
    void aServerThatComesBackKnowsTheMembersOfItsLogOrOfItsSnapshot() {
        Entry entry = configuration(1, 1, servers(0, 4));
        HardState state = new HardState(1, Optional.empty());
        assertEquals(servers(0, 4), Scripted.changing(servers(0, 3), Scripted.PLAIN,
                new Recovered(state, List.of(entry))).view().configuration());
        assertEquals(servers(0, 4), Scripted.changing(servers(0, 3), Scripted.PLAIN,
                new Recovered(state, new Snapshot(1, 1, 10, entry.command()), List.of(), 0)).view().configuration());
    }
}
