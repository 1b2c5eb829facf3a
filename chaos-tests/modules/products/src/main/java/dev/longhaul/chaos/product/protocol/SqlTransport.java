package dev.longhaul.chaos.product.protocol;

import dev.longhaul.chaos.client.EventLoopTransport;
import dev.longhaul.chaos.client.Wires;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.request.Dialect;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/**
 * A client's way to nodes that are asked in SQL. Their driver blocks, so each request has a thread while it is under way; all else happens on the
 * client's own.
 */
final class SqlTransport extends EventLoopTransport {
    /** Requests under way to one node at most: a database has a process for each connection. */
    private static final int MOST = 16;

    private final Dialect dialect;
    private final Drivers drivers;
    private final List<Node> nodes = new ArrayList<>();
    private final ExecutorService threads = Executors
            .newCachedThreadPool(new DefaultThreadFactory("longhaul-sql", true));
    private boolean ended;

    private SqlTransport(Wires wires, Dialect dialect, Drivers drivers, List<String> urls) {
        super(wires);
        this.drivers = drivers;
        this.dialect = dialect;
        for (int node = 0; node < urls.size(); node++) {
            nodes.add(new Node(node, urls.get(node)));
        }
    }

    /** @param url of a node, as its JDBC driver takes it */
    static Maker on(Wires wires, Dialect dialect, Drivers drivers, Function<InetSocketAddress, String> url) {
        return (client, idleLost) -> new SqlTransport(wires, dialect, drivers,
                wires.addresses().get(client).stream().map(url).toList());
    }

    /** A client's connections to one node; used on the client's thread. */
    private static final class Node {
        private final int id;
        private final String url;
        private final Deque<Connection> idle = new ArrayDeque<>();
        private final Set<Request> underWay = new HashSet<>();

        Node(int id, String url) {
            this.id = id;
            this.url = url;
        }

        void forget() {
            idle.forEach(SqlConnector::close);
            idle.clear();
        }
    }

    @Override
    public boolean full(int node) {
        return nodes.get(node).underWay.size() >= MOST;
    }

    @Override
    public Handle send(int node, Call call, long patience, Exchange exchange) {
        Node to = nodes.get(node);
        return start(new Request(to, call, exchange, to.idle.pollLast()), patience);
    }

    @Override
    public boolean controlsConnections() {
        return true;
    }

    @Override
    public Handle sendOnNewConnection(int node, Call call, long patience, Exchange exchange) {
        Request request = new Request(nodes.get(node), call, exchange, null);
        request.singleUse = true;
        return start(request, patience);
    }

    private Handle start(Request request, long patience) {
        request.node.underWay.add(request);
        request.patience = schedule(patience, request::giveUp);
        threads.execute(request::run);
        return request::giveUp;
    }

    @Override
    public void end() {
        ended = true;
        nodes.forEach(node -> {
            List.copyOf(node.underWay).forEach(Request::giveUp);
            node.forget();
        });
        threads.shutdown();
    }

    /** One statement. Over as soon as somebody was told what came of it; it is under way until its thread has nothing to do with it any more. */
    private final class Request {
        private final Node node;
        private final Call call;
        private final Exchange exchange;
        private Handle patience;
        private Connection connection;
        private boolean sent;
        private boolean over;
        private boolean singleUse;
        /** Whether the connection opened only after the request was given up, so that it is still unused. */
        private volatile boolean unused;

        Request(Node node, Call call, Exchange exchange, Connection connection) {
            this.node = node;
            this.call = call;
            this.exchange = exchange;
            this.connection = connection;
        }

        /** On a thread of its own. */
        private void run() {
            HttpAnswer answer = null;
            try {
                Connection open = connection();
                if (open != null) {
                    answer = Statements.ask(open, dialect.request(call).path());
                }
            } catch (SQLException lost) {
                // whether it had been sent says all that is known
            }
            HttpAnswer said = answer;
            if (!onLoop(() -> done(said))) {
                SqlConnector.close(opened());
            }
        }

        /** Null if it was given up meanwhile. */
        private Connection connection() throws SQLException {
            Connection open = opened();
            if (open == null) {
                open = drivers.connect(node.url);
            }
            synchronized (this) {
                unused = over && connection == null;
                connection = open;
                sent = !over;
                return sent ? open : null;
            }
        }

        private synchronized Connection opened() {
            return connection;
        }

        private void done(HttpAnswer said) {
            node.underWay.remove(this);
            if (singleUse) {
                SqlConnector.close(opened());
            } else if (unused && !ended) {
                // Closing it would make each request connect again, which keeps a slow server from ever catching up.
                node.idle.addLast(opened());
            } else if (said == null) {
                // whoever ended this connection has ended the others, too
                SqlConnector.close(opened());
                node.forget();
            } else if (ended || isOver()) {
                SqlConnector.close(opened());
            } else {
                node.idle.addLast(opened());
            }
            if (endsNow()) {
                if (said == null) {
                    exchange.failed(sent);
                } else {
                    // The body of an error begins with its SQLSTATE.
                    if (said.body().matches("(?s)[0-9A-Z]{5} .*")) {
                        exchange.explain("SQLSTATE " + said.body().substring(0, said.body().indexOf(' ')));
                    }
                    exchange.answered(dialect.answer(call, node.id, said.status(), said.body()));
                }
            }
        }

        private synchronized boolean isOver() {
            return over;
        }

        private synchronized boolean endsNow() {
            boolean now = !over;
            over = true;
            patience.cancel();
            return now;
        }

        /** Ends its connection; what had been sent may be done all the same. */
        private void giveUp() {
            if (endsNow()) {
                // To abort a running statement, MariaDB's driver opens another connection, which blocks.
                Connection busy = opened();
                threads.execute(() -> SqlConnector.close(busy));
                exchange.failed(wasSent());
            }
        }

        private synchronized boolean wasSent() {
            return sent;
        }
    }
}
