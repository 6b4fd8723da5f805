package io.mpreg.ledger.app;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The tenant of a thread, and the mark that each booking leaves in that tenant's schema. Only the
 * desks and the schedule set a tenant. An edition without {@link TenantCarrier} leaves no marks.
 */
@ApplicationScoped
public class Tenancy {

    private static final ThreadLocal<@Nullable Tenant> CURRENT = new ThreadLocal<>();

    /** A cached method whose result is the tenant for which it has run. */
    public interface Cached {
        String tenant(int partner);
    }

    /** The end of a request. */
    public interface Request extends AutoCloseable {
        @Override
        void close();
    }

    @Inject Instance<Cached> caches;

    private Optional<Cached> cache = Optional.empty();
    private volatile @Nullable Boolean hasSchemas;

    @PostConstruct
    void findCache() {
        cache = caches.stream().findAny();
    }

    static Optional<Tenant> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    static void set(@Nullable Tenant tenant) {
        CURRENT.set(tenant);
    }

    /** Makes the thread work for a tenant, as a login would. */
    static Request enter(Tenant tenant) {
        Tenant before = CURRENT.get();
        CURRENT.set(tenant);
        return () -> CURRENT.set(before);
    }

    /**
     * Inserts a mark in the running transaction, which stays in the tenant's schema until its end.
     *
     * @param owner the tenant that the work has by its id
     */
    public void mark(Connection connection, Kind kind, Entry entry, Tenant owner)
            throws SQLException {
        if (cache.isEmpty()) {
            return;
        }
        String table = current().orElseThrow().place();
        if (hasSchemas(connection)) {
            try (Statement statement = connection.createStatement()) {
                statement.execute("SET LOCAL search_path TO " + table + ", public");
            }
            table = "marks";
        }
        try (PreparedStatement insert =
                connection.prepareStatement("INSERT INTO " + table + " VALUES (?, ?, ?, ?)")) {
            insert.setString(1, kind.name());
            insert.setLong(2, entry.id());
            insert.setString(3, owner.name());
            insert.setString(4, cache.get().tenant(entry.partner()));
            insert.executeUpdate();
        }
    }

    private boolean hasSchemas(Connection connection) throws SQLException {
        Boolean known = hasSchemas;
        if (known == null) {
            try (ResultSet tables =
                    connection.getMetaData().getTables(null, Tenant.ACME.place(), "marks", null)) {
                known = tables.next();
            }
            hasSchemas = known;
        }
        return known;
    }
}
