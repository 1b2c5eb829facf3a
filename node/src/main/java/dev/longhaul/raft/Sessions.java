package dev.longhaul.raft;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Thesis 6.3: what a state machine remembers of its clients, so that a command that comes twice is applied once. A client numbers the commands of
 * its session from 1 on; one that was applied before gets its result again. All of it follows from the log, so every server remembers the same,
 * and it belongs into a snapshot.
 *
 * @param <R> what becomes of a command
 */
public final class Sessions<R> {
    /** Most commands of a session whose results its client has not acknowledged. */
    public static final int MOST_OPEN_COMMANDS = 256;

    private static final class Session<R> {
        private long lastUsed;
        private long acknowledged;
        private final SortedMap<Long, R> results = new TreeMap<>();
    }

    /** By id, the one unused for longest first. */
    private final Map<Long, Session<R>> sessions = new LinkedHashMap<>(16, 0.75f, true);
    private final int most;

    /** @param most that are open; for one more the one goes that was unused for longest. The same at every server */
    public Sessions(int most) {
        this.most = most;
    }

    /**
     * A command of a session.
     *
     * @param session its id
     * @param number of the command, from 1
     * @param acknowledged the client has the results of all commands up to this number, or wants them no more
     */
    public record Once(long session, long number, long acknowledged) {
        public Once {
            if (session < 1 || acknowledged < 0 || number <= acknowledged
                    || number > acknowledged + MOST_OPEN_COMMANDS) {
                throw new IllegalArgumentException("command " + number + " of session " + session + " is out of"
                        + " range: it must be one of the " + MOST_OPEN_COMMANDS
                        + " commands after the last acknowledged command, " + acknowledged);
            }
        }
    }

    /**
     * A copy of one session, for a snapshot.
     *
     * @param lastUsed index of the entry that used it last
     * @param results by number of the command
     */
    public record Saved<R>(long id, long lastUsed, long acknowledged, SortedMap<Long, R> results) {}

    /** The entry at {@code index} opens a session, whose id that is. */
    public void open(long index) {
        if (sessions.size() >= most) {
            Iterator<Long> eldest = sessions.keySet().iterator();
            eldest.next();
            eldest.remove();
        }
        Session<R> opened = new Session<>();
        opened.lastUsed = index;
        sessions.put(index, opened);
    }

    /**
     * Applies a command unless it was before.
     *
     * @param index of its entry
     * @param command applies it
     * @param unknown the result where there is no such session any more, or the client has acknowledged the command: nothing is applied then
     */
    public R apply(long index, Once once, Supplier<R> command, R unknown) {
        Session<R> session = sessions.get(once.session());
        if (session == null || once.number() <= session.acknowledged) {
            return unknown;
        }
        session.lastUsed = index;
        if (once.acknowledged() > session.acknowledged) {
            session.acknowledged = once.acknowledged();
            session.results.headMap(once.acknowledged() + 1).clear();
        }
        R known = session.results.get(once.number());
        if (known != null) {
            return known;
        }
        R result = command.get();
        session.results.put(once.number(), result);
        return result;
    }

    /**
     * Closes a session.
     *
     * @param unusedSince only if no later entry has used it; {@link Long#MAX_VALUE}: whatever has
     * @return whether it was open, and is closed
     */
    public boolean close(long session, long unusedSince) {
        Session<R> open = sessions.get(session);
        return open != null && open.lastUsed <= unusedSince && sessions.remove(session) != null;
    }

    /** Index of the entry that used each last, by id, the one unused for longest first. */
    public Map<Long, Long> lastUsed() {
        Map<Long, Long> used = new LinkedHashMap<>();
        sessions.forEach((id, session) -> used.put(id, session.lastUsed));
        return used;
    }

    /** All of them, for a snapshot. */
    public List<Saved<R>> save() {
        List<Saved<R>> all = new ArrayList<>();
        sessions.forEach((id, one) -> all
                .add(new Saved<>(id, one.lastUsed, one.acknowledged, new TreeMap<>(one.results))));
        return all;
    }

    /** Becomes what was saved. */
    public void restore(List<Saved<R>> saved) {
        sessions.clear();
        for (Saved<R> one : saved) {
            Session<R> session = new Session<>();
            session.lastUsed = one.lastUsed();
            session.acknowledged = one.acknowledged();
            session.results.putAll(one.results());
            sessions.put(one.id(), session);
        }
    }
}
