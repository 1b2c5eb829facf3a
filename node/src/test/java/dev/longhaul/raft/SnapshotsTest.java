package dev.longhaul.raft;

import static dev.longhaul.raft.Scripted.PLAIN;
import static dev.longhaul.raft.Scripted.append;
import static dev.longhaul.raft.Scripted.entry;
import static dev.longhaul.raft.Scripted.from0;
import static dev.longhaul.raft.Scripted.noOp;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

/** Section 7 and thesis 5; pitfalls P23 and P24. Snapshots of 10 bytes that end with entry 4 of term 2. */
class SnapshotsTest {
    private static final Snapshot SNAPSHOT = new Snapshot(4, 2, 10);
    private static final Options SMALL_PARTS = new Options(Scripted.T_MIN, Scripted.T_MAX, Scripted.HEARTBEAT, false,
            false,
            false, 4, 4);

    private static SnapshotChunk part(Snapshot snapshot, int offset, int length) {
        return new SnapshotChunk(snapshot, offset, Bytes.of(new byte[length]));
    }

    private static Message.InstallSnapshot install(long term, int offset, int length) {
        return new Message.InstallSnapshot(term, part(SNAPSHOT, offset, length));
    }

    private static List<Envelope> answer(long term, long nextOffset) {
        return List.of(from0(2, new Message.InstallSnapshotReply(term, 4, nextOffset)));
    }

    private static Scripted holding(long... terms) {
        return new Scripted(3, PLAIN, Scripted.recovered(2, terms));
    }

    /** A leader of term 3 over entries 1 to 5, of which its snapshot stands for 4. */
    private static Scripted compactedLeader() {
        Scripted script = new Scripted(3, SMALL_PARTS, Scripted.recovered(2, 1, 2, 2, 2)).leader(3);
        script.persist();
        script.acknowledge(1, 5);
        script.step(new Input.Applied(5));
        script.step(new Input.SnapshotTaken(SNAPSHOT, 5));
        return script;
    }

    private static List<Long> offsets(Output output) {
        return output.send().stream().filter(envelope -> envelope.message() instanceof Message.InstallSnapshot)
                .map(envelope -> ((Message.InstallSnapshot) envelope.message()).chunk().offset()).toList();
    }

    /** P24: what a snapshot stands for was committed, and is not applied again (jraft issue 1092). */
    @Test
    void aServerBeginsWithItsSnapshotAsCommittedAndApplied() {
        Scripted script = new Scripted(3, PLAIN,
                new Recovered(new HardState(2, Optional.empty()), SNAPSHOT, List.of(entry(5, 2), entry(6, 2)), 0));
        assertEquals(4, script.view().commitIndex());
        assertEquals(4, script.view().lastApplied());
        assertEquals(6, script.view().lastLogIndex());
        Output output = script.receive(2, append(2, 6, 2, 5));
        assertEquals(List.of(entry(5, 2)), output.apply());
    }

    @Test
    void aFollowerThatNeedsEntriesThatAreGoneIsSentTheSnapshotAheadOfItsAnswers() {
        Scripted script = compactedLeader();
        Output output = script.receive(2, new Message.AppendEntriesReply(3, false, 0, 1, 0, script.now));
        assertEquals(List.of(0L, 4L, 8L), offsets(output));
        assertEquals(List.of(), offsets(script.receive(2, new Message.InstallSnapshotReply(3, 4, 4))));
        script.receive(2, new Message.InstallSnapshotReply(3, 4, 8));
        Output installed = script.receive(2, new Message.InstallSnapshotReply(3, 4, 10));
        assertEquals(List.of(from0(2, new Message.AppendEntries(3, 4, 2, List.of(noOp(5, 3)), 5, script.now))),
                installed.send());
    }

    @Test
    void aFollowerThatMissedAPartIsSentItAgainOnce() {
        Scripted script = compactedLeader();
        script.receive(2, new Message.AppendEntriesReply(3, false, 0, 1, 0, script.now));
        script.receive(2, new Message.InstallSnapshotReply(3, 4, 4));
        assertEquals(List.of(4L, 8L), offsets(script.receive(2, new Message.InstallSnapshotReply(3, 4, 4))));
        assertEquals(List.of(), offsets(script.receive(2, new Message.InstallSnapshotReply(3, 4, 4))));
    }

    @Test
    void partsThatNobodyAnswersAreSentAgainFromWhereTheFollowerWas() {
        Scripted script = compactedLeader();
        script.receive(2, new Message.AppendEntriesReply(3, false, 0, 1, 0, script.now));
        script.receive(2, new Message.InstallSnapshotReply(3, 4, 4));
        assertEquals(List.of(), offsets(script.later(2 * Scripted.T_MAX - 1)));
        assertEquals(List.of(4L, 8L), offsets(script.later(Scripted.HEARTBEAT)));
        assertTrue(script.server.isSendingSnapshot());
    }

    @Test
    void overStreamsOnlySilenceCausesAResend() {
        Scripted script = compactedLeader();
        script.server.assumeStreams();
        script.receive(2, new Message.AppendEntriesReply(3, false, 0, 1, 0, script.now));
        script.receive(2, new Message.InstallSnapshotReply(3, 4, 4));
        assertEquals(List.of(), offsets(script.receive(2, new Message.InstallSnapshotReply(3, 4, 4))));
        assertEquals(List.of(4L, 8L), offsets(script.later(2 * Scripted.T_MAX)));
    }

    @Test
    void aFollowerThatReconnectsDoesNotWaitForTheBackoff() {
        Scripted script = compactedLeader();
        script.receive(2, new Message.AppendEntriesReply(3, false, 0, 1, 0, script.now));
        assertEquals(List.of(0L, 4L, 8L), offsets(script.later(2 * Scripted.T_MAX)));
        assertEquals(List.of(), offsets(script.later(2 * Scripted.T_MAX)));
        script.server.reconnected(new ServerId(2));
        assertEquals(List.of(0L, 4L, 8L), offsets(script.later(Scripted.HEARTBEAT)));
    }

    /** Late answers must not set off one copy after the other; a follower that was started anew says for good that it has nothing. */
    @Test
    void aLowerOffsetCountsOnlyWhenNothingElseComes() {
        Scripted script = compactedLeader();
        script.receive(2, new Message.AppendEntriesReply(3, false, 0, 1, 0, script.now));
        script.receive(2, new Message.InstallSnapshotReply(3, 4, 8));
        assertEquals(List.of(), offsets(script.receive(2, new Message.InstallSnapshotReply(3, 4, 0))));
        assertEquals(List.of(0L, 4L, 8L), offsets(script.later(2 * Scripted.T_MAX)));
    }

    @Test
    void heartbeatsGoOnForAFollowerWhoseEntriesAreGone() {
        Scripted script = compactedLeader();
        Output output = script.later(Scripted.HEARTBEAT);
        assertTrue(output.send().contains(from0(2, new Message.AppendEntries(3, 0, 0, List.of(), 5, script.now))),
                output::toString);
    }

    @Test
    void aFollowerTakesPartsInOrderAndSaysWhereToGoOn() {
        Scripted script = holding(1);
        Output first = script.receive(2, install(2, 0, 4));
        assertEquals(Optional.of(part(SNAPSHOT, 0, 4).snapshot()),
                first.write().orElseThrow().snapshot().map(SnapshotChunk::snapshot));
        assertEquals(answer(2, 4), first.sendAfterWrite());
        Output gap = script.receive(2, install(2, 8, 2));
        assertEquals(Optional.empty(), gap.write());
        assertEquals(answer(2, 4), gap.sendAfterWrite());
        assertEquals(answer(2, 8), script.receive(2, install(2, 4, 4)).sendAfterWrite());
        assertEquals(1, script.view().lastLogIndex(), "not before it is whole");
        assertEquals(answer(2, 10), script.receive(2, install(2, 8, 2)).sendAfterWrite());
        assertEquals(4, script.view().lastLogIndex());
        assertEquals(4, script.view().commitIndex());
        assertEquals(4, script.view().snapshotIndex());
    }

    /** P23: parts of two leaders' snapshots, which may differ in their bytes, are never put together. */
    @Test
    void partsOfAnotherLeaderBeginAnew() {
        Scripted script = holding(1);
        script.receive(2, install(2, 0, 4));
        assertEquals(List.of(from0(1, new Message.InstallSnapshotReply(3, 4, 0))),
                script.receive(1, install(3, 4, 4)).sendAfterWrite());
        assertEquals(List.of(from0(1, new Message.InstallSnapshotReply(3, 4, 4))),
                script.receive(1, install(3, 0, 4)).sendAfterWrite());
        assertEquals(answer(3, 0), script.receive(2, install(2, 4, 4)).sendAfterWrite(), "its term is over");
    }

    /** P23, Figure 13 rule 6: what follows the very entry that the snapshot ends with stays. */
    @Test
    void entriesBehindTheSnapshotStayIfTheLogHasItsLast() {
        Scripted script = holding(1, 2, 2, 2, 2);
        script.receive(2, install(2, 0, 10));
        assertEquals(5, script.view().lastLogIndex());
        script.persist();
        assertEquals(List.of(entry(5, 2)), script.receive(2, append(2, 5, 2, 5)).apply());
    }

    /** P23, rule 7: an entry that conflicts with the snapshot's last goes, with all after it. */
    @Test
    void aLogThatConflictsWithTheSnapshotGoesWhole() {
        Scripted script = holding(1, 1, 1, 1, 1, 1);
        script.receive(2, install(2, 0, 10));
        assertEquals(4, script.view().lastLogIndex());
        assertEquals(2, script.view().lastLogTerm());
        Output next = script.receive(2, append(2, 4, 2, 5, entry(5, 2)));
        assertEquals(List.of(entry(5, 2)), next.write().orElseThrow().append());
        assertEquals(List.of(), next.apply(), "not before it is durable");
        assertEquals(List.of(entry(5, 2)), script.persist().apply());
    }

    /** P23: a snapshot that comes late does not take the state machine back. */
    @Test
    void aSnapshotOfWhatIsCommittedHereIsNotTaken() {
        Scripted script = holding(1, 2, 2, 2, 2);
        script.receive(2, append(2, 5, 2, 5));
        Output output = script.receive(2, install(2, 0, 4));
        assertEquals(Optional.empty(), output.write());
        assertEquals(answer(2, 10), output.sendAfterWrite(), "it has all that the snapshot stands for");
    }

    @Test
    void lateEntriesThatASnapshotStandsForAreSkipped() {
        Scripted script = holding(1);
        script.receive(2, install(2, 0, 10));
        script.persist();
        Output late = script.receive(2, append(2, 2, 2, 4, entry(3, 2), entry(4, 2), entry(5, 2)));
        assertEquals(List.of(entry(5, 2)), late.write().orElseThrow().append());
        assertEquals(Optional.empty(), script.receive(2, append(2, 1, 1, 4, entry(2, 2), entry(3, 2))).write());
        assertEquals(5, script.view().lastLogIndex());
    }

    @Test
    void requestsWhoseEntriesAreSkippedHaveAnUnknownEnd() {
        Scripted script = new Scripted(3, PLAIN, Scripted.recovered(1, 1)).leader(3);
        script.persist();
        script.acknowledge(1, 2);
        script.propose("a");
        script.persist();
        script.acknowledge(1, 3);
        script.receive(2, append(3, 0, 0, 0));
        Output output = script.receive(2, new Message.InstallSnapshot(3, part(new Snapshot(9, 3, 1), 0, 1)));
        assertEquals(List.of(Reply.Unknown.class), output.replies().stream().map(Object::getClass).toList());
    }

    @Test
    void aSnapshotOfMoreThanWasAppliedIsADefectOfTheDriver() {
        Scripted script = holding(1, 2, 2, 2);
        assertThrows(IllegalArgumentException.class, () -> script.step(new Input.SnapshotTaken(SNAPSHOT, 5)));
    }

    @Test
    void aLogBegunAnewTakesNothingButWhatFollows() {
        Log log = new Log(SNAPSHOT, Stream.of(5L, 6L).map(index -> entry(index, 2)).toList());
        assertEquals(6, log.lastIndex());
        assertEquals(2, log.term(4));
        log.compactTo(5);
        assertEquals(List.of(entry(6, 2)), log.slice(6, 6));
        assertThrows(IllegalArgumentException.class, () -> log.append(entry(8, 2)));
    }
}
