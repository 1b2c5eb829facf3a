package dev.longhaul.results.safety.linearizability;

import dev.longhaul.results.safety.history.Op;
import dev.longhaul.results.safety.history.Op.Function;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Linearizes a register whose writes all have different values, in O(n log n). A search needs time exponential in the
 * number of concurrent writes, and a slow leader has dozens.
 *
 * <p>In any valid order, a write is directly followed by the reads of its value, so only these groups need ordering.
 */
final class UniqueWrites {
    /** A write and its reads. It precedes another group if its first return precedes that group's last call. */
    private record Group(long writeCall, long firstReturn, long lastCall) {
        Group with(Op read) {
            return new Group(writeCall, Math.min(firstReturn, read.returned()), Math.max(lastCall, read.invoked()));
        }
    }

    /** If only one of two groups must precede the other, it sorts first. */
    private static final Comparator<Group> ORDER = Comparator
            .<Group>comparingLong(group -> Math.min(group.firstReturn, group.lastCall))
            .thenComparingLong(Group::lastCall);

    private UniqueWrites() {
    }

    /** Returns false for a violation, and also if a value repeats or an operation is neither a read nor a write. */
    static boolean findsOrder(List<Op> operations, Register register) {
        Map<Object, Group> groups = new HashMap<>();
        groups.put(register.first(), new Group(Long.MIN_VALUE, Long.MIN_VALUE, Long.MIN_VALUE));
        for (Op op : operations) {
            if (op.function() != Function.READ && (op.function() != Function.WRITE
                    || groups.put(op.argument(), new Group(op.invoked(), op.returned(), op.invoked())) != null)) {
                return false;
            }
        }
        for (Op op : operations) {
            if (op.readSomething()) {
                Group group = groups.get(op.result());
                if (group == null || op.returned() < group.writeCall) {
                    return false;
                }
                groups.put(op.result(), group.with(op));
            }
        }
        List<Group> order = new ArrayList<>(groups.values());
        order.sort(ORDER);
        long lastCall = Long.MIN_VALUE;
        for (Group group : order) {
            if (group.firstReturn < lastCall) {
                return false;
            }
            lastCall = Math.max(lastCall, group.lastCall);
        }
        return true;
    }
}
