package io.mpreg.api.cdi.transaction;

import io.mpreg.api.cdi.bean.ServerInternals;
import java.util.Optional;

/**
 * The server's pool behind a data source. JDBC does not tell its size, so it is read from the
 * server's classes.
 *
 * @param identity the same object for all data sources of one pool
 * @param size the most connections
 */
record ConnectionPool(Object identity, int size) {

    private static final ServerInternals INTERNALS = new ServerInternals();

    /** Returns the pool; empty if it has no limit, or is of no known server. */
    static Optional<ConnectionPool> of(Object dataSource) throws ReflectiveOperationException {
        if (ServerInternals.typeOf(dataSource, "com.ibm.ws.rsadapter.jdbc.WSJdbcDataSource")
                != null) {
            Object pool = INTERNALS.read(INTERNALS.read(dataSource, "cm"), "_pm");
            return limited(pool, INTERNALS.read(pool, "maxConnections"));
        }
        if (ServerInternals.typeOf(
                        dataSource,
                        "org.jboss.as.connector.subsystems.datasources.WildFlyDataSource")
                != null) {
            return of(INTERNALS.read(dataSource, "delegate"));
        }
        if (ServerInternals.typeOf(dataSource, "org.jboss.jca.adapters.jdbc.WrapperDataSource")
                != null) {
            Object pool = INTERNALS.read(INTERNALS.read(dataSource, "cm"), "getPool()");
            return limited(
                    pool,
                    INTERNALS.read(INTERNALS.read(pool, "getPoolConfiguration()"), "getMaxSize()"));
        }
        return Optional.empty();
    }

    private static Optional<ConnectionPool> limited(Object pool, Object size) {
        return Optional.of(new ConnectionPool(pool, (Integer) size))
                .filter(found -> found.size > 0);
    }
}
