package dev.longhaul.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.longhaul.node.Slots.Slot;
import dev.longhaul.raft.Bytes;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class SlotsTest {
    /** Each number is a key, and what is done: put, remove, freeze, thaw, settle some. */
    @Property
    void theyHoldWhatAMapHoldsAndShowWhatItHeldWhenTheyWereFrozen(
            @ForAll @Size(max = 200) List<@IntRange(min = 0, max = 59) Integer> steps) {
        Slots slots = new Slots();
        Map<Bytes, Slot> expected = new HashMap<>();
        Map<Bytes, Slot> seen = null;
        Map<Bytes, Slot> then = Map.of();
        for (int i = 0; i < steps.size(); i++) {
            Bytes key = Bytes.of(new byte[]{(byte) (steps.get(i) % 6)});
            switch (steps.get(i) / 6) {
                case 0, 1, 2, 3 -> {
                    Slot slot = new Slot(i, key);
                    slots.put(key, slot);
                    expected.put(key, slot);
                }
                case 4, 5, 6 -> assertEquals(expected.remove(key), slots.remove(key));
                case 7 -> {
                    if (seen == null) {
                        seen = slots.freeze();
                        then = Map.copyOf(expected);
                    }
                }
                case 8 -> {
                    slots.thaw();
                    seen = null;
                }
                default -> slots.settle(1);
            }
            if (seen != null) {
                assertEquals(then, seen);
            }
            assertEquals(expected, slots.copy());
            for (byte any = 0; any < 6; any++) {
                assertEquals(expected.get(Bytes.of(new byte[]{any})), slots.get(Bytes.of(new byte[]{any})));
            }
        }
    }
}
