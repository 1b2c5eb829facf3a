package dev.longhaul.results.safety.linearizability;

import dev.longhaul.results.safety.history.Op;
import dev.longhaul.results.safety.history.Op.Function;
import java.util.EnumSet;
import java.util.Set;

/** Knossos's mutex: a lock that one at a time acquires, at first free, and that anybody may release. */
record Mutex() implements Model {
    private static final Set<Function> FUNCTIONS = EnumSet.of(Function.ACQUIRE, Function.RELEASE);

    @Override
    public String name() {
        return "mutex";
    }

    @Override
    public Set<Function> functions() {
        return FUNCTIONS;
    }

    @Override
    public Object initial() {
        return false;
    }

    @Override
    public Object step(Object state, Op op) {
        boolean held = (Boolean) state;
        return held == (op.function() == Function.RELEASE) ? (Object) !held : null;
    }

    @Override
    public String text(Object state) {
        return (Boolean) state ? "held" : "free";
    }
}
