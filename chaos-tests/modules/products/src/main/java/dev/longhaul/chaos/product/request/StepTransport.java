package dev.longhaul.chaos.product.request;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.EventLoopTransport;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Wires;
import dev.longhaul.chaos.product.descriptor.Operation;
import dev.longhaul.chaos.product.descriptor.Protocol;
import java.util.Map;

/** Sends the requests of each operation to one node, one after another, and each in its own protocol. */
final class StepTransport extends EventLoopTransport {
    private final Dialect dialect;
    private final Map<Protocol, Transport> all;
    /** That of the writes, which named operations use too. */
    private final Transport main;
    private boolean ended;

    StepTransport(Wires wires, Dialect dialect, Map<Protocol, Transport> all, Protocol main) {
        super(wires);
        this.dialect = dialect;
        this.all = all;
        this.main = all.get(main);
    }

    @Override
    public boolean full(int node) {
        return all.values().stream().anyMatch(one -> one.full(node));
    }

    @Override
    public Handle send(int node, Call call, long patience, Exchange exchange) {
        return call instanceof Call.Named
                ? main.send(node, call, patience, exchange)
                : new Attempt(node, call, patience, exchange, false).start();
    }

    @Override
    public Handle sendOnNewConnection(int node, Call call, long patience, Exchange exchange) {
        return call instanceof Call.Named
                ? main.sendOnNewConnection(node, call, patience, exchange)
                : new Attempt(node, call, patience, exchange, true).start();
    }

    @Override
    public boolean controlsConnections() {
        return main.controlsConnections();
    }

    @Override
    public boolean connectsEachTime() {
        return main.connectsEachTime();
    }

    @Override
    public void closeIdle(int node) {
        all.values().forEach(one -> one.closeIdle(node));
    }

    @Override
    public void allowForwarding() {
        all.values().forEach(Transport::allowForwarding);
    }

    @Override
    public void prepareForLoad(long lifetime) {
        all.values().forEach(one -> one.prepareForLoad(lifetime));
    }

    @Override
    public void stream(int node, Call call, Exchange exchange) {
        main.stream(node, call, exchange);
    }

    @Override
    public void end() {
        ended = true;
        all.values().forEach(Transport::end);
    }

    /** The requests of one operation share its timeout. */
    private final class Attempt implements Exchange, Handle {
        private final int node;
        private final RequestRun run;
        private final long deadline;
        private final Exchange exchange;
        private final boolean newConnections;
        private Handle current = () -> {};
        private boolean canceled;
        private final Operation.Kind kind;
        /** Why the latest request has failed, without its place. */
        private String reason = "";
        private int place;
        /** The latest failure within the list. That of its first request usually only chooses a branch. */
        private String earlier = "";

        Attempt(int node, Call call, long patience, Exchange exchange, boolean newConnections) {
            this.node = node;
            this.exchange = exchange;
            this.newConnections = newConnections;
            run = dialect.start(call);
            kind = Dialect.kind(call);
            deadline = now() + patience;
        }

        Handle start() {
            answered(run.outcome());
            return this;
        }

        @Override
        public void answered(Answer outcome) {
            long left = deadline - now();
            if (!run.hasNext()) {
                if (!failure(outcome).isEmpty()) {
                    exchange.explain(failure(outcome) + earlier);
                }
                exchange.answered(outcome);
            } else if (canceled || ended || left <= 0) {
                failed(false);
            } else {
                Transport next = all.get(run.step().ask().protocol());
                if (place > 1 && !outcome.done() && !failure(outcome).isEmpty()) {
                    earlier = " after " + failure(outcome);
                }
                place = run.index() + 1;
                reason = "";
                current = newConnections
                        ? next.sendOnNewConnection(node, run, left, this)
                        : next.send(node, run, left, this);
            }
        }

        @Override
        public void explain(String why) {
            reason = why;
        }

        private String failure(Answer outcome) {
            boolean onlyStatus = reason.isEmpty() && outcome.httpStatus() > 0;
            String status = onlyStatus ? Integer.toString(outcome.httpStatus()) : reason;
            return status.isEmpty() ? "" : status + " from " + switch (kind) {
                case GET, STALE_GET -> "read";
                case DELETE -> "delete";
                default -> "write";
            } + "[" + place + "]";
        }

        @Override
        public void failed(boolean sent) {
            exchange.failed(sent || run.hasBegun());
        }

        @Override
        public void cancel() {
            canceled = true;
            current.cancel();
        }
    }
}
