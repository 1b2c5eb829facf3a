package dev.longhaul.chaos.simulator;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Answer.Kind;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.raft.Sessions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A client that keeps a session (thesis 6.3): a write that gets no answer is asked for again, of one node after the other, until its time is over.
 */
public final class SessionTransport implements Transport {
    private static final long PAUSE = 20_000_000;
    private static final long TRY = 200_000_000;

    private final SimTransport line;
    private final int nodes;
    /** Those that wait for a session. */
    private final Deque<Write> waiting = new ArrayDeque<>();
    private final Set<Write> underWay = new LinkedHashSet<>();
    /** Commands of the session that are under way. */
    private final TreeSet<Long> numbers = new TreeSet<>();
    /** 0: none is open. */
    private long session;
    private long lastNumber;
    private boolean opening;
    private boolean ended;

    /** @param line to {@code nodes} nodes */
    public SessionTransport(SimTransport line, int nodes) {
        this.line = line;
        this.nodes = nodes;
    }

    @Override
    public long now() {
        return line.now();
    }

    @Override
    public Handle schedule(long delay, Runnable action) {
        return line.schedule(delay, action);
    }

    @Override
    public boolean full(int node) {
        return line.full(node);
    }

    @Override
    public Handle send(int node, Call call, long patience, Exchange exchange) {
        if (!(call instanceof Call.Write write)) {
            return line.send(node, call, patience, exchange);
        }
        Write begun = new Write(node, write, now() + patience, exchange);
        underWay.add(begun);
        if (session == 0) {
            waiting.addLast(begun);
            open(node);
        } else {
            begun.begin();
        }
        return begun::giveUp;
    }

    private void open(int node) {
        if (opening || waiting.isEmpty() || ended) {
            return;
        }
        opening = true;
        line.open(node, TRY, new Exchange() {
            @Override
            public void answered(Answer answer) {
                opening = false;
                if (answer.kind() == Kind.DONE) {
                    session = answer.version();
                    lastNumber = 0;
                    numbers.clear();
                    while (!waiting.isEmpty()) {
                        waiting.removeFirst().begin();
                    }
                } else {
                    again();
                }
            }

            @Override
            public void failed(boolean sent) {
                opening = false;
                again();
            }

            private void again() {
                // whoever is told that its time is over may begin another
                List.copyOf(waiting).forEach(Write::isLate);
                waiting.removeIf(one -> one.over);
                schedule(PAUSE, () -> open((node + 1) % nodes));
            }
        });
    }

    @Override
    public void end() {
        ended = true;
        line.end();
        List.copyOf(underWay).forEach(Write::giveUp);
    }

    /** One write, over all its tries. */
    private final class Write implements Exchange {
        private final Call.Write call;
        private final long deadline;
        private final Exchange exchange;
        private int node;
        private Sessions.Once once;
        private boolean maybeDone;
        private boolean over;

        Write(int node, Call.Write call, long deadline, Exchange exchange) {
            this.node = node;
            this.call = call;
            this.deadline = deadline;
            this.exchange = exchange;
        }

        void begin() {
            if (over) {
                return;
            }
            long number = ++lastNumber;
            numbers.add(number);
            long acknowledged = Math.max(numbers.first() - 1, number - Sessions.MOST_OPEN_COMMANDS);
            once = new Sessions.Once(session, number, acknowledged);
            ask();
        }

        private void ask() {
            if (!over && !isLate()) {
                line.send(node, call, once, Math.min(TRY, deadline - now()), this);
            }
        }

        /** Tells, too, that its time is over. */
        boolean isLate() {
            if (now() >= deadline) {
                giveUp();
            }
            return over;
        }

        private void end() {
            over = true;
            underWay.remove(this);
            if (once != null && once.session() == session) {
                numbers.remove(once.number());
            }
        }

        void giveUp() {
            if (!over) {
                end();
                exchange.failed(maybeDone);
            }
        }

        @Override
        public void answered(Answer answer) {
            if (over) {
                return;
            }
            boolean unknown = answer.kind() == Kind.UNKNOWN;
            maybeDone |= unknown;
            if (unknown || answer.kind() == Kind.NOT_LEADER) {
                again();
            } else if (answer.kind() != Kind.REFUSED) {
                end();
                exchange.answered(answer);
            } else if (maybeDone) {
                // the session is closed, and with it the knowledge whether an earlier try was applied
                forget();
                giveUp();
            } else {
                forget();
                waiting.addLast(this);
                open(node);
            }
        }

        private void forget() {
            if (once.session() == session) {
                session = 0;
            }
        }

        @Override
        public void failed(boolean sent) {
            maybeDone |= sent;
            if (!over) {
                again();
            }
        }

        private void again() {
            node = (node + 1) % nodes;
            schedule(PAUSE, this::ask);
        }
    }
}
