package dev.longhaul.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.HardState;
import dev.longhaul.raft.Recovered;
import dev.longhaul.raft.ServerId;
import dev.longhaul.raft.Snapshot;
import dev.longhaul.raft.SnapshotChunk;
import dev.longhaul.raft.Write;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * All that storage does, one after the other: entries over several segments, a truncation over them, term and vote, a snapshot of its own that takes the
 * place of segments, and a leader's that takes the place of the log. It is cut off everywhere.
 */
class StorageCrashTest {
    private static final ServerId NODE = new ServerId(1);
    private static final long SMALL_SEGMENTS = 200;
    private static final Disk WITHOUT_SYNCS = (channel, metadata) -> {};

    private interface Step {
        void take(FileStorage storage) throws IOException;
    }

    @TempDir
    private Path temporary;
    private final List<Step> steps = new ArrayList<>();
    /** What a start finds before the first step and after each. */
    private final List<Recovered> states = new ArrayList<>();
    private int directories;
    /** How many steps the last run came to the end of. */
    private int done;

    private static Step write(HardState state, long truncateFrom, long from, long to) {
        List<Entry> entries = new ArrayList<>();
        for (long index = from; index <= to; index++) {
            entries.add(new Entry(index, state.currentTerm(), Entry.Kind.COMMAND, Bytes.ofUtf8("entry " + index)));
        }
        OptionalLong truncate = truncateFrom == 0 ? OptionalLong.empty() : OptionalLong.of(truncateFrom);
        return storage -> storage.write(new Write(1, Optional.of(state), truncate, entries));
    }

    private static Snapshot take(FileStorage storage, long index, long term) throws IOException {
        return storage.snapshots().write(index, term, Bytes.EMPTY, out -> out.writeLong(index));
    }

    /** In two parts. */
    private void receive(long index, long term) throws IOException {
        try (FileStorage leader = FileStorage.open(temporary.resolve("leader"), NODE, SMALL_SEGMENTS).storage()) {
            Snapshot snapshot = take(leader, index, term);
            leader.use(snapshot);
            byte[] all = leader.snapshots().read(0, (int) snapshot.size()).array();
            int half = all.length / 2;
            for (int from : new int[]{0, half}) {
                byte[] part = Arrays.copyOfRange(all, from, from == 0 ? half : all.length);
                steps.add(storage -> storage.write(new Write(1, Optional.empty(), OptionalLong.empty(), List.of(),
                        Optional.of(new SnapshotChunk(snapshot, from, Bytes.of(part))), OptionalLong.empty())));
            }
        }
    }

    @BeforeEach
    void learnWhatIsRight() throws IOException {
        steps.add(write(new HardState(1, Optional.of(NODE)), 0, 1, 10));
        steps.add(write(new HardState(2, Optional.empty()), 3, 3, 9));
        steps.add(storage -> storage.use(take(storage, 6, 2)));
        steps.add(write(new HardState(2, Optional.of(new ServerId(0))), 0, 10, 11));
        receive(20, 3);
        steps.add(write(new HardState(3, Optional.empty()), 0, 21, 22));
        for (int count = 0; count <= steps.size(); count++) {
            states.add(recover(run(new CutDisk(WITHOUT_SYNCS), steps.subList(0, count), Long.MAX_VALUE, () -> {})));
        }
        assertEquals(List.of(0, 10, 9, 3, 5, 5, 0, 2), states.stream().map(state -> state.log().size()).toList());
    }

    /** Where all is written that comes before the cut. */
    private Path run(CutDisk disk, List<Step> all, long cutAfter, Runnable atCut) throws IOException {
        Path data = temporary.resolve("data-" + directories++);
        done = 0;
        try (FileStorage storage = FileStorage.open(data, NODE, SMALL_SEGMENTS, disk).storage()) {
            disk.cutAfter(cutAfter);
            try {
                for (Step step : all) {
                    step.take(storage);
                    storage.sync();
                    done++;
                }
            } catch (CutDisk.Cut cut) {
                atCut.run();
            }
        }
        return data;
    }

    private Path run(CutDisk disk) throws IOException {
        return run(disk, steps, Long.MAX_VALUE, () -> {});
    }

    private static Recovered recover(Path data) throws IOException {
        FileStorage.Opened opened = FileStorage.open(data, NODE, SMALL_SEGMENTS, WITHOUT_SYNCS);
        opened.storage().close();
        return opened.recovered();
    }

    /** P11: wherever a truncation is cut off, there is no gap, and nothing of the old end behind the new. */
    @Tag("long")
    @Test
    void aWriteThatIsCutOffAfterAnyByteLeavesTheStateBeforeOrAPartOfTheNext() throws IOException {
        CutDisk whole = new CutDisk(WITHOUT_SYNCS);
        run(whole);
        for (long effects = 0; effects < whole.effects(); effects++) {
            Path data = run(new CutDisk(WITHOUT_SYNCS), steps, effects, () -> {});
            assertBetween(states.get(done), states.get(done + 1), recover(data), "cut after " + effects);
        }
    }

    /** Right before each sync, when the most can be lost. */
    @Test
    void aPowerCutTakesNothingThatWasSynced() throws IOException {
        CutDisk whole = new CutDisk(WITHOUT_SYNCS);
        run(whole);
        for (long effects : List.copyOf(whole.syncs())) {
            FaultyDisk disk = new FaultyDisk(end -> {});
            Path data = run(new CutDisk(disk), steps, effects, () -> disk.powerCut(bound -> 0));
            assertBetween(states.get(done), states.get(done + 1), recover(data), "power cut after " + effects);
        }
    }

    @Test
    void aFlippedBitAnywhereIsRefusedByFileAndOffsetOrMended() throws IOException {
        Path data = run(new CutDisk(WITHOUT_SYNCS));
        List<Path> files;
        try (Stream<Path> all = Files.list(data)) {
            files = all.filter(file -> file.getFileName().toString().matches("(log|snapshot)-.*|hardstate")).toList();
        }
        int refused = 0;
        for (Path file : files) {
            byte[] sound = Files.readAllBytes(file);
            for (int at = 0; at < sound.length; at++) {
                if (at % HardStateFile.PAGE < HardStateFile.LENGTH || !file.endsWith(HardStateFile.NAME)) {
                    byte[] flipped = sound.clone();
                    flipped[at] ^= (byte) (1 << at % 8);
                    Files.write(file, flipped);
                    refused += isRefused(data, file) ? 1 : 0;
                }
            }
            Files.write(file, sound);
        }
        assertTrue(refused > 100, refused + " refused");
    }

    private boolean isRefused(Path data, Path file) throws IOException {
        try {
            assertEquals(states.get(steps.size()), recover(data), file::toString);
            return false;
        } catch (CannotStart refusal) {
            assertTrue(refusal.getMessage().startsWith(file + " at byte "), refusal::getMessage);
            return true;
        }
    }

    private static void assertBetween(Recovered before, Recovered after, Recovered found, String when) {
        String what = when + ": " + found + " is not between " + before + " and " + after;
        assertTrue(found.hardState().equals(before.hardState()) || found.hardState().equals(after.hardState()), what);
        assertTrue(found.snapshot().equals(before.snapshot()) || found.snapshot().equals(after.snapshot()), what);
        assertTrue(begins(before, found) || begins(after, found), what);
        long same = last(found) + 1;
        assertTrue(same > last(before) || same > last(after) || !fits(before, after, same), what);
        assertTrue(found.log().isEmpty() || found.log().get(found.log().size() - 1).term() <= found.hardState()
                .currentTerm(), what);
    }

    private static long last(Recovered state) {
        return state.snapshot().lastIncludedIndex() + state.log().size();
    }

    /** Whether the log found is a beginning of this one. */
    private static boolean begins(Recovered whole, Recovered found) {
        for (long index = 1; index <= last(found); index++) {
            if (index > last(whole) || !fits(whole, found, index)) {
                return false;
            }
        }
        return true;
    }

    /** Whether both have the same entry there, or one a snapshot that stands for it. */
    private static boolean fits(Recovered one, Recovered other, long index) {
        long first = Math.max(one.snapshot().lastIncludedIndex(), other.snapshot().lastIncludedIndex()) + 1;
        return index < first || at(one, index).equals(at(other, index));
    }

    private static Entry at(Recovered state, long index) {
        return state.log().get((int) (index - state.snapshot().lastIncludedIndex()) - 1);
    }
}
