package dev.longhaul.chaos.product.protocol;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.product.log.HttpAnswer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;

/**
 * Puts a statement to a database, and what it says into the form in which descriptors speak of answers: 200 with the rows as a JSON list, or 500
 * with SQLSTATE and message.
 */
final class Statements {
    private static final int MOST_ROWS = 1000;
    /** Class of the states of a connection that is lost: what was asked on it may have been done. */
    private static final String CONNECTION = "08";
    /** Class of warnings: done, but not as it should be, such as a commit that waited in vain for its standby. */
    private static final String WARNING = "01";
    private static final int DONE = 200;
    private static final int REFUSED = 500;
    private static final ObjectMapper JSON = new ObjectMapper();

    private Statements() {
    }

    /** @throws SQLException if the connection is lost, so that nobody knows what came of it */
    static HttpAnswer ask(Connection connection, String statement) throws SQLException {
        try (Statement asked = connection.createStatement()) {
            asked.setMaxRows(MOST_ROWS);
            String rows = asked.execute(statement) ? rows(asked.getResultSet()) : "[]";
            SQLWarning warning = asked.getWarnings();
            return warning != null && state(warning).startsWith(WARNING)
                    ? refused(warning)
                    : HttpAnswer.of(DONE, rows);
        } catch (SQLException failure) {
            if (isLost(failure)) {
                throw failure;
            }
            return refused(failure);
        }
    }

    /** A number of its own is a server's answer, also in that class: a node of Galera that is cut off from most others says so. */
    private static boolean isLost(SQLException failure) {
        return state(failure).isEmpty()
                || state(failure).startsWith(CONNECTION) && failure.getErrorCode() <= 0;
    }

    private static HttpAnswer refused(SQLException why) {
        return HttpAnswer.of(REFUSED, state(why) + " " + why.getMessage());
    }

    static String state(SQLException failure) {
        return failure.getSQLState() == null ? "" : failure.getSQLState();
    }

    private static String rows(ResultSet found) throws SQLException {
        ArrayNode rows = JSON.createArrayNode();
        ResultSetMetaData columns = found.getMetaData();
        while (found.next()) {
            ObjectNode row = rows.addObject();
            for (int column = 1; column <= columns.getColumnCount(); column++) {
                row.put(columns.getColumnLabel(column), found.getString(column));
            }
        }
        return rows.toString();
    }
}
