package dev.longhaul.results.page.animation;

import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;

/**
 * What is known of a node from {@code t} on.
 *
 * @param leader whom it recognises in {@code leaderTerm}, {@link RunEvent#NO_LEADER} nobody
 * @param since when it came up, or was first heard of; when it went down while it is down
 */
record Standing(long t, Role role, long term, boolean up, boolean paused, int leader, long leaderTerm, long since) {
    /** What a process that was killed may still report, ns: see docs/explanation/methodology.md. */
    private static final long DYING = 50_000_000;

    static Standing first(boolean up) {
        return new Standing(0, Role.Follower, 0, up, false, RunEvent.NO_LEADER, 0, 0);
    }

    boolean leads() {
        return up && role == Role.Leader;
    }

    Standing after(RunEvent event) {
        long now = event.t();
        if (event instanceof RunEvent.Down) {
            return new Standing(now, Role.Follower, term, false, false, RunEvent.NO_LEADER, 0, now);
        } else if (event instanceof RunEvent.Up) {
            return new Standing(now, role, term, true, false, leader, leaderTerm, up ? since : now);
        } else if (event instanceof RunEvent.Paused || event instanceof RunEvent.Resumed) {
            return new Standing(now, role, term, up, event instanceof RunEvent.Paused, leader, leaderTerm, since);
        } else if (!up && now <= since + DYING) {
            return this;
        } else if (event instanceof RunEvent.RoleChanged change) {
            boolean same = change.term() == leaderTerm;
            return new Standing(now, change.role(), change.term(), true, paused, same ? leader : RunEvent.NO_LEADER,
                    same ? leaderTerm : 0, up ? since : now);
        } else if (event instanceof RunEvent.TermChanged change) {
            return new Standing(now, role == Role.Leader ? Role.Follower : role, change.term(), up, paused,
                    RunEvent.NO_LEADER, 0, since);
        } else if (event instanceof RunEvent.LeaderChanged change) {
            return new Standing(now, role, Math.max(term, change.term()), up, paused, change.leader(), change.term(),
                    since);
        }
        return this;
    }
}
