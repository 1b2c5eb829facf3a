package dev.longhaul.chaos.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.HardState;
import dev.longhaul.raft.Recovered;
import dev.longhaul.raft.ServerId;
import dev.longhaul.raft.Write;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SimDiskTest {
    private static final HardState VOTED = new HardState(2, Optional.of(new ServerId(1)));

    private static Entry entry(long index, long term) {
        return new Entry(index, term, Entry.Kind.COMMAND, Bytes.ofUtf8("x" + index));
    }

    private static Write write(long sequence, Optional<HardState> state, OptionalLong truncate, Entry... entries) {
        return new Write(sequence, state, truncate, List.of(entries));
    }

    private static SimDisk disk(long seed) {
        return new SimDisk(0, DiskModel.OFF, new SplittableRandom(seed), List.of());
    }

    @Test
    void whatIsSyncedSurvivesAPowerCut() {
        SimDisk disk = disk(1);
        disk.write(write(1, Optional.of(VOTED), OptionalLong.empty(), entry(1, 1), entry(2, 2)));
        disk.synced();
        disk.powerCut();
        assertEquals(VOTED, disk.recovered().hardState());
        assertEquals(List.of(entry(1, 1), entry(2, 2)), disk.recovered().log());
    }

    @Test
    void aSyncOfTheFirstWritesLeavesTheOthersUnsynced() {
        SimDisk disk = disk(1);
        disk.write(write(1, Optional.of(VOTED), OptionalLong.empty(), entry(1, 1)));
        disk.write(write(2, Optional.empty(), OptionalLong.of(1), entry(1, 2)));
        disk.synced(1);
        assertEquals(List.of(entry(1, 1)), disk.durableLog());
        assertEquals(List.of(entry(1, 2)), disk.log());
        assertTrue(disk.isUnsynced());
    }

    @Test
    void whatItIsGivenToHoldReplacesAllElse() {
        SimDisk disk = disk(1);
        disk.write(write(1, Optional.empty(), OptionalLong.empty(), entry(1, 1), entry(2, 1)));
        disk.hold(new Recovered(VOTED, List.of(entry(1, 2))));
        disk.powerCut();
        assertEquals(new Recovered(VOTED, List.of(entry(1, 2))), disk.recovered());
        assertEquals(List.of(entry(1, 2)), disk.log());
    }

    @Test
    void aKillKeepsWhatWasWritten() {
        SimDisk disk = disk(1);
        disk.write(write(1, Optional.of(VOTED), OptionalLong.empty(), entry(1, 1)));
        disk.kill();
        assertEquals(VOTED, disk.recovered().hardState());
        assertEquals(List.of(entry(1, 1)), disk.recovered().log());
    }

    /** Two entries whose sync fails, of which nothing reached the platter, and a third that is synced by the next process. */
    private static SimDisk afterAFailedSync(boolean anew) {
        for (long seed = 0;; seed++) {
            SimDisk disk = disk(seed);
            disk.write(write(1, Optional.of(VOTED), OptionalLong.empty(), entry(1, 1), entry(2, 2)));
            disk.failing(true);
            disk.failed();
            if (disk.durableLog().isEmpty()) {
                assertEquals(new Recovered(VOTED, List.of(entry(1, 1), entry(2, 2))), disk.recovered());
                if (anew) {
                    disk.writeAnew();
                }
                disk.write(write(1, Optional.empty(), OptionalLong.empty(), entry(3, 2)));
                disk.synced();
                return disk;
            }
        }
    }

    @Test
    void whatAFailedSyncLeftIsReadAgainAndAgainAndGoesWithThePower() {
        SimDisk disk = afterAFailedSync(false);
        disk.kill();
        assertEquals(List.of(entry(1, 1), entry(2, 2), entry(3, 2)), disk.recovered().log());
        disk.powerCut();
        assertEquals(List.of(), disk.recovered().log());
    }

    @Test
    void whatAFailedSyncLeftSurvivesWhenItIsWrittenAnew() {
        SimDisk disk = afterAFailedSync(true);
        disk.powerCut();
        assertEquals(new Recovered(VOTED, List.of(entry(1, 1), entry(2, 2), entry(3, 2))), disk.recovered());
    }

    @Test
    void aPowerCutLeavesAnyBeginningOfWhatWasNotSyncedAndNothingElse() {
        Set<List<Entry>> left = new HashSet<>();
        for (long seed = 0; seed < 300; seed++) {
            SimDisk disk = disk(seed);
            disk.write(write(1, Optional.empty(), OptionalLong.empty(), entry(1, 1), entry(2, 1)));
            disk.synced();
            disk.write(write(2, Optional.of(VOTED), OptionalLong.of(2), entry(2, 2), entry(3, 2)));
            disk.powerCut();
            left.add(disk.recovered().log());
        }
        assertEquals(Set.of(List.of(entry(1, 1), entry(2, 1)), List.of(entry(1, 1)),
                List.of(entry(1, 1), entry(2, 2)), List.of(entry(1, 1), entry(2, 2), entry(3, 2))), left);
    }

    @Test
    void aLogNeverGoesBeyondTheTermThatIsDurable() {
        for (long seed = 0; seed < 300; seed++) {
            SimDisk disk = disk(seed);
            disk.write(write(1, Optional.of(VOTED), OptionalLong.empty(), entry(1, 2)));
            disk.powerCut();
            List<Entry> log = disk.recovered().log();
            assertTrue(log.isEmpty() || disk.recovered().hardState().currentTerm() >= 2, "seed " + seed);
        }
    }

    @Test
    void aVoteForAnotherInALaterTermIsTwoSyncsWhereTheyAreApart() {
        SimDisk disk = new SimDisk(0, new DiskModel(List.of(5L), 0, 0, true, false), new SplittableRandom(1),
                List.of());
        disk.write(state(1, 3, Optional.of(new ServerId(0))));
        assertEquals(5, disk.syncTime(), "a candidate's own");
        disk.synced();
        disk.write(state(2, 4, Optional.of(new ServerId(1))));
        assertEquals(10, disk.syncTime(), "a later term and a vote in it");
        disk.synced();
        disk.write(state(3, 5, Optional.empty()));
        assertEquals(5, disk.syncTime(), "a later term alone");
        disk.synced();
        disk.write(state(4, 5, Optional.of(new ServerId(1))));
        assertEquals(5, disk.syncTime(), "a vote in the term that it is in");
    }

    private static Write state(long sequence, long term, Optional<ServerId> vote) {
        return new Write(sequence, Optional.of(new HardState(term, vote)), OptionalLong.empty(), List.of());
    }
}
