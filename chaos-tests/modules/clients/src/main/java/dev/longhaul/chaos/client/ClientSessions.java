package dev.longhaul.chaos.client;

import dev.longhaul.results.figure.downtime.LiveProbes;
import dev.longhaul.results.record.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * Makes all clients of a cluster log in again when the system rejects their token, and then repeat the request. They
 * share the token, so one login is open at a time.
 */
public final class ClientSessions {
    private static final long MIN_PAUSE = 1_000_000_000;
    private static final long MAX_PAUSE = 4 * MIN_PAUSE;

    private final Login login;
    private final LoadSite site;
    private final List<Consumer<Boolean>> waiting = new ArrayList<>();
    private boolean open;
    private long renewed = -1;
    private long notBefore;
    /** Grows while new tokens are rejected too. A replica may not know them yet. */
    private long pause = MIN_PAUSE;
    /** The latest login, until a repeated request shows whether it has helped. */
    private Optional<Probe> unconfirmed = Optional.empty();

    public ClientSessions(Login login, LoadSite site) {
        this.login = login;
        this.site = site;
    }

    /** Returns transports whose requests survive the end of a session. */
    public Transport.Maker over(Transport.Maker transports) {
        return (client, idleLost) -> new SessionTransport(transports.of(client, idleLost), client);
    }

    /** Passes to {@code then}, on any thread, whether there is a newer token than at the time {@code sent}. */
    private synchronized void awaitToken(int client, long sent, int status, boolean mayLogIn, Consumer<Boolean> then) {
        long now = site.now().getAsLong();
        if (renewed > sent || !open && (!mayLogIn || now < notBefore)) {
            then.accept(renewed > sent);
            return;
        }
        waiting.add(then);
        if (!open) {
            open = true;
            Probe begun = new Probe(now, site.cluster(), site.trial().get(), site.clients().get(client).region(),
                    Probe.Kind.SESSION, "", false, Probe.Result.FAILED, LiveProbes.OPEN, Belief.NOBODY);
            login.renew(failure -> loggedIn(begun, status, failure.isEmpty()));
        }
    }

    private synchronized void loggedIn(Probe begun, int status, boolean succeeded) {
        long now = site.now().getAsLong();
        open = false;
        notBefore = now + (succeeded ? pause : MIN_PAUSE);
        renewed = succeeded ? now : renewed;
        confirm(false);
        unconfirmed = Optional.of(begun.ended(Probe.Result.FAILED, now, Belief.NOBODY, Integer.toString(status)));
        if (!succeeded) {
            confirm(false);
        }
        waiting.forEach(then -> then.accept(succeeded));
        waiting.clear();
    }

    private synchronized void confirm(boolean helped) {
        unconfirmed.ifPresent(probe -> {
            pause = helped ? MIN_PAUSE : Math.min(MAX_PAUSE, 2 * pause);
            site.checks().accept(helped
                    ? probe.ended(Probe.Result.OK, probe.end(), probe.node(), probe.reason())
                    : probe);
        });
        unconfirmed = Optional.empty();
    }

    private final class SessionTransport extends ForwardingTransport {
        private final int client;
        private boolean ended;

        SessionTransport(Transport next, int client) {
            super(next);
            this.client = client;
        }

        /** Only these requests do no harm if a part of their list is sent twice. */
        @Override
        public Handle intercept(int node, Call call, long patience, Exchange exchange, boolean newConnection) {
            if (!(call instanceof Call.Put || call instanceof Call.Get || call instanceof Call.Delete)) {
                return forward(node, call, patience, exchange, newConnection);
            }
            Request request = new Request(node, call, now() + patience, exchange, newConnection);
            request.send();
            return request;
        }

        @Override
        public void end() {
            ended = true;
            super.end();
        }

        private final class Request implements Exchange, Handle {
            private final int node;
            private final Call call;
            private final long deadline;
            private final Exchange exchange;
            private final boolean newConnection;
            private final long sent = now();
            private Handle attempt = () -> {};
            private boolean repeated;
            /** Set while the request waits for a login. */
            private Optional<Answer> rejection = Optional.empty();

            Request(int node, Call call, long deadline, Exchange exchange, boolean newConnection) {
                this.node = node;
                this.call = call;
                this.deadline = deadline;
                this.exchange = exchange;
                this.newConnection = newConnection;
            }

            void send() {
                attempt = forward(node, call, deadline - now(), this, newConnection);
            }

            @Override
            public void answered(Answer answer) {
                boolean rejected = !answer.ofTheKey() && login.endsSession(answer.httpStatus());
                if (repeated && !rejected) {
                    confirm(true);
                }
                if (repeated || !rejected) {
                    exchange.answered(answer);
                    return;
                }
                rejection = Optional.of(answer);
                attempt = schedule(deadline - now(), () -> resume(false));
                // The token may simply lack the right to delete.
                awaitToken(client, sent, answer.httpStatus(), !(call instanceof Call.Delete), this::resumeLater);
            }

            private void resumeLater(boolean hasToken) {
                try {
                    schedule(0, () -> resume(hasToken));
                } catch (RejectedExecutionException stopped) {
                    // The clients have ended during the login.
                }
            }

            private void resume(boolean hasToken) {
                Optional<Answer> first = rejection;
                rejection = Optional.empty();
                if (first.isEmpty()) {
                    return;
                }
                attempt.cancel();
                if (hasToken && !ended && now() < deadline) {
                    repeated = true;
                    exchange.explain("");
                    send();
                } else {
                    exchange.answered(first.get());
                }
            }

            @Override
            public void failed(boolean reached) {
                exchange.failed(reached || repeated);
            }

            @Override
            public void explain(String reason) {
                exchange.explain(reason);
            }

            @Override
            public void cancel() {
                attempt.cancel();
                resume(false);
            }
        }
    }
}
