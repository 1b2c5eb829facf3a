package dev.longhaul.results.safety.linearizability;

import dev.longhaul.results.safety.history.Op;
import dev.longhaul.results.safety.history.Op.Function;
import dev.longhaul.results.safety.history.Versioned;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * One value with its version, as the register test of Jepsen's etcd tests models it: at first nil with version 0, and each change makes the version one more.
 * Of a version that is nil nothing is known.
 *
 * @param first the value before the first operation
 */
record VersionedRegister(Object first) implements Model {
    private static final Set<Function> FUNCTIONS = EnumSet.of(Function.READ, Function.WRITE, Function.CAS);

    @Override
    public String name() {
        return "versioned-register";
    }

    @Override
    public Set<Function> functions() {
        return FUNCTIONS;
    }

    @Override
    public String values() {
        return "[version value] pairs, and [version [expected new]] for :cas";
    }

    @Override
    public Optional<Model> beginningWith(Object value) {
        return Optional.of(new VersionedRegister(value));
    }

    @Override
    public Optional<Op> admit(Op op) {
        if (op.function() == Function.READ && op.result() == null) {
            return Optional.of(op.with(null, new Versioned(null, null)));
        }
        Object value = op.function() == Function.READ ? op.result() : op.argument();
        boolean unknown = op.function() == Function.READ && value == Op.UNKNOWN;
        boolean pair = op.function() != Function.CAS || value instanceof Versioned versioned
                && versioned.value() instanceof List<?> values && values.size() == 2;
        return unknown || value instanceof Versioned && pair ? Optional.of(op) : Optional.empty();
    }

    @Override
    public Object initial() {
        return new Versioned(0L, first);
    }

    @Override
    public Object step(Object state, Op op) {
        Versioned now = (Versioned) state;
        if (op.function() == Function.READ) {
            return op.result() == Op.UNKNOWN || reads(now, (Versioned) op.result()) ? now : null;
        }
        Versioned asked = (Versioned) op.argument();
        boolean follows = asked.version() == null || asked.version() == now.version() + 1;
        if (op.function() == Function.WRITE) {
            return follows ? new Versioned(now.version() + 1, asked.value()) : null;
        }
        List<?> pair = (List<?>) asked.value();
        boolean equal = Objects.equals(pair.get(0), now.value());
        if (Boolean.FALSE.equals(op.result())) {
            return equal ? null : now;
        }
        return equal && follows ? new Versioned(now.version() + 1, pair.get(1)) : op.pending() ? now : null;
    }

    private static boolean reads(Versioned state, Versioned read) {
        return (read.version() == null || read.version().equals(state.version()))
                && Objects.equals(read.value(), state.value());
    }

    /** Versions never go back. */
    @Override
    public boolean lost(Object state, Op read) {
        Long version = ((Versioned) read.result()).version();
        long now = ((Versioned) state).version();
        return version != null && (now > version || now == version && step(state, read) == null);
    }

    @Override
    public boolean leadsTo(Op op, Op read) {
        return ((Versioned) read.result()).version() == null;
    }

    @Override
    public String text(Object state) {
        return state.toString();
    }
}
