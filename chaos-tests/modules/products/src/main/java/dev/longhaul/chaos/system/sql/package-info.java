/** Databases that are asked in SQL, by a JDBC driver. Start reading at {@link dev.longhaul.chaos.system.sql.Sql}. */
package dev.longhaul.chaos.system.sql;
