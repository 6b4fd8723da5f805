package io.mpreg.network.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import javax.naming.NamingException;
import javax.sql.DataSource;

/**
 * A data source that is looked up for each connection, because the server may bind it after the
 * node has started, or replace it.
 */
public record NamedDataSource(String name, Naming naming) {
    /** The prefixes by which the servers' names and an application's reference differ. */
    private static final Pattern PREFIX = Pattern.compile("^(java:)?/?(comp/env/|jboss/)?");

    /** The look-up of a JNDI name. */
    public interface Naming {
        Object lookup(String name) throws NamingException;
    }

    /** Opens a connection in auto-commit mode. */
    public Connection connect() throws SQLException, NamingException {
        if (!(lookUp() instanceof DataSource source)) {
            throw new NamingException(name + " is not a data source");
        }
        Connection connection = source.getConnection();
        try {
            connection.setAutoCommit(true);
            return connection;
        } catch (SQLException | RuntimeException e) {
            try (connection) {
                throw e;
            }
        }
    }

    private Object lookUp() throws NamingException {
        try {
            return naming.lookup(name);
        } catch (NamingException unknown) {
            String plain = PREFIX.matcher(name).replaceFirst("");
            for (String prefix : List.of("", "java:/", "java:jboss/")) {
                try {
                    return naming.lookup(prefix + plain);
                } catch (NamingException e) {
                    // The error for the name as it was typed says the most.
                }
            }
            throw unknown;
        }
    }
}
