package dev.longhaul.results.safety.linearizability;

import dev.longhaul.results.safety.history.Op;
import dev.longhaul.results.safety.history.Op.Function;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * A number to which numbers are added.
 *
 * @param first the number before the first operation
 */
record Counter(long first) implements Model {
    private static final Set<Function> FUNCTIONS = EnumSet.of(Function.READ, Function.ADD);

    /** That begins with 0. */
    Counter() {
        this(0);
    }

    @Override
    public String name() {
        return "counter";
    }

    @Override
    public Set<Function> functions() {
        return FUNCTIONS;
    }

    @Override
    public String values() {
        return "integers";
    }

    @Override
    public Optional<Op> admit(Op op) {
        Long argument = number(op.argument());
        boolean reads = op.readSomething();
        Long result = reads ? number(op.result()) : null;
        return op.function() == Function.ADD && argument == null || reads && result == null
                ? Optional.empty()
                : Optional.of(op.with(argument, reads ? result : op.result()));
    }

    /** A counter that was never written reads nil in some stores: 0. */
    private static Long number(Object value) {
        if (value == null) {
            return 0L;
        }
        if (value instanceof String text && text.matches("-?\\d{1,18}")) {
            return Long.valueOf(text);
        }
        return value instanceof Long number ? number : null;
    }

    @Override
    public Object initial() {
        return first;
    }

    @Override
    public Optional<Model> beginningWith(Object value) {
        return Optional.ofNullable(number(value)).map(Counter::new);
    }

    @Override
    public Object step(Object state, Op op) {
        if (op.function() == Function.ADD) {
            long added = (Long) op.argument();
            return added == 0 ? state : Long.valueOf((Long) state + added);
        }
        return op.result() == Op.UNKNOWN || op.result().equals(state) ? state : null;
    }

    @Override
    public boolean leadsTo(Op op, Op read) {
        return op.function() == Function.ADD && (Long) op.argument() < 0;
    }

    @Override
    public boolean lost(Object state, Op read) {
        return (Long) state > (Long) read.result();
    }

    @Override
    public String text(Object state) {
        return state.toString();
    }
}
