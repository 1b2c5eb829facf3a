package dev.longhaul.chaos.product.protocol;

import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Wires;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.request.Connector;
import dev.longhaul.chaos.product.request.Dialect;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Asks nodes in SQL. Connections are kept for the next call. */
final class SqlConnector implements Connector {
    private static final int MOST_KEPT = 4;
    /** Classes of the states of who is not let in: by user and password, or to the database. */
    private static final List<String> SHUT = List.of("28", "3D");
    private static final String CONNECTION_ERROR = "08";
    /** No SQLSTATE tells a TLS failure from a server that is down. */
    private static final Pattern ABOUT_TLS = Pattern.compile("SSL|(?i:hostnameverifier)");

    private final Drivers drivers;
    private final Function<InetSocketAddress, String> url;
    private final Map<InetSocketAddress, BlockingDeque<Connection>> idle = new ConcurrentHashMap<>();

    /** @param url of a node, as its JDBC driver takes it */
    SqlConnector(Drivers drivers, Function<InetSocketAddress, String> url) {
        this.drivers = drivers;
        this.url = url;
    }

    @Override
    public HttpAnswer ask(InetSocketAddress node, HttpAsked asked, Duration within) throws IOException {
        BlockingDeque<Connection> kept = idle.computeIfAbsent(node, first -> new LinkedBlockingDeque<>(MOST_KEPT));
        Connection connection = kept.pollLast();
        try {
            if (connection == null) {
                connection = drivers.connect(url.apply(node));
            }
            connection.setNetworkTimeout(Runnable::run, (int) Math.max(1, within.toMillis()));
            HttpAnswer answer = Statements.ask(connection, asked.path());
            if (!kept.offerLast(connection)) {
                close(connection);
            }
            return answer;
        } catch (SQLException lost) {
            close(connection);
            throw new IOException(said(lost), lost);
        }
    }

    private static String said(SQLException failure) {
        return String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
    }

    @Override
    public Transport.Maker clients(Wires wires, Dialect dialect) {
        return SqlTransport.on(wires, dialect, drivers, url);
    }

    @Override
    public Optional<String> refusal(InetSocketAddress node) {
        try {
            close(drivers.connect(url.apply(node)));
            return Optional.empty();
        } catch (SQLException refused) {
            if (Statements.state(refused).startsWith(CONNECTION_ERROR) && ABOUT_TLS.matcher(said(refused)).find()) {
                return Optional.of(tlsProblem(node.getHostString() + ":" + node.getPort(), refused));
            }
            return SHUT.stream().anyMatch(Statements.state(refused)::startsWith)
                    ? Optional.of(node.getHostString() + ":" + node.getPort() + " rejected the login: " + said(refused)
                            + ". Check the variable under 'secrets' in the cluster's file, and the user and database under"
                            + " 'connect' in the descriptor that 'like' refers to.")
                    : Optional.empty();
        }
    }

    private static String tlsProblem(String address, SQLException failure) {
        return "the TLS handshake with " + address + " failed: " + said(failure).replaceFirst("\\.$", "")
                + ". Enable TLS on the server, specify its CA certificate (certificate: ca.pem), and use the host name"
                + " that is in its certificate. To allow an unencrypted connection, write tcp://" + address + ".";
    }

    /** Without a word to the server, which may be silent. */
    static void close(Connection connection) {
        try {
            if (connection != null) {
                connection.abort(Runnable::run);
            }
        } catch (SQLException gone) {
            // that is what was wanted
        }
    }

    @Override
    public void close() {
        idle.values().forEach(kept -> kept.forEach(SqlConnector::close));
    }
}
