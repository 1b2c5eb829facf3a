package dev.longhaul.chaos.product.request;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.Iterator;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.logging.Logger;

/** A database that answers each statement with the next of its answers, and waits where there is none until its connection is closed. */
final class MadeUpDriver implements Driver, AutoCloseable {
    static final String URL = "jdbc:made-up:";

    /** One of these: a value, a failure, or a value with a warning. */
    record Said(String value, SQLException failure, SQLWarning warning) {
        static Said value(String value) {
            return new Said(value, null, null);
        }

        static Said failure(String state, String message) {
            return new Said(null, new SQLException(message, state), null);
        }
    }

    final BlockingQueue<Said> answers = new LinkedBlockingQueue<>();
    final BlockingQueue<String> asked = new LinkedBlockingQueue<>();
    volatile boolean refusing;

    MadeUpDriver() throws SQLException {
        DriverManager.registerDriver(this);
    }

    @SuppressWarnings("unchecked")
    private static <T> T made(Class<T> type, InvocationHandler how) {
        return (T) Proxy.newProxyInstance(MadeUpDriver.class.getClassLoader(), new Class<?>[]{type}, how);
    }

    @Override
    public Connection connect(String url, Properties info) throws SQLException {
        if (!acceptsURL(url)) {
            return null;
        }
        if (refusing) {
            throw new SQLException("the database system is starting up", "57P03");
        }
        CountDownLatch closed = new CountDownLatch(1);
        return made(Connection.class, (connection, method, arguments) -> {
            if (method.getName().equals("createStatement")) {
                return statement(closed);
            }
            if (method.getName().equals("abort")) {
                closed.countDown();
            }
            return null;
        });
    }

    private Statement statement(CountDownLatch closed) {
        Said[] said = new Said[1];
        return made(Statement.class, (statement, method, arguments) -> switch (method.getName()) {
            case "execute" -> {
                asked.add((String) arguments[0]);
                said[0] = answers.poll();
                if (said[0] == null) {
                    closed.await();
                    throw new SQLException("An I/O error occurred while sending to the backend.", "08006");
                }
                if (said[0].failure() != null) {
                    throw said[0].failure();
                }
                yield true;
            }
            case "getWarnings" -> said[0].warning();
            case "getResultSet" -> rows(said[0].value());
            default -> null;
        });
    }

    private static ResultSet rows(String value) {
        Iterator<String> rows = value == null ? List.<String>of().iterator() : List.of(value).iterator();
        ResultSetMetaData columns = made(ResultSetMetaData.class,
                (about, method, arguments) -> method.getName().equals("getColumnCount") ? (Object) 1 : "v");
        return made(ResultSet.class, (found, method, arguments) -> switch (method.getName()) {
            case "next" -> rows.hasNext();
            case "getString" -> rows.next();
            case "getMetaData" -> columns;
            default -> null;
        });
    }

    @Override
    public boolean acceptsURL(String url) {
        return url.startsWith(URL);
    }

    @Override
    public DriverPropertyInfo[] getPropertyInfo(String url, Properties info) {
        return new DriverPropertyInfo[0];
    }

    @Override
    public int getMajorVersion() {
        return 1;
    }

    @Override
    public int getMinorVersion() {
        return 0;
    }

    @Override
    public boolean jdbcCompliant() {
        return false;
    }

    @Override
    public Logger getParentLogger() {
        return Logger.getGlobal();
    }

    @Override
    public void close() throws SQLException {
        DriverManager.deregisterDriver(this);
    }
}
