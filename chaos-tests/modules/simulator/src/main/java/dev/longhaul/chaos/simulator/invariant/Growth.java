package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.paxos.Held;

/** What a server holds of a key only grows. */
final class Growth {
    private Growth() {
    }

    /** Whether nothing of what was held before is missing. */
    static boolean covers(Held held, Held before) {
        return held.value().changes() >= before.value().changes()
                && before.value().done().entrySet().stream()
                        .allMatch(done -> held.value().done().getOrDefault(done.getKey(), 0L) >= done.getValue())
                && (held.instance() > before.instance() || held.instance() == before.instance()
                        && held.promised().compareTo(before.promised()) >= 0
                        && held.accepted().ballot().compareTo(before.accepted().ballot()) >= 0);
    }
}
