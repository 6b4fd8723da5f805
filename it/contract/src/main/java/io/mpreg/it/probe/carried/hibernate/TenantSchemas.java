package io.mpreg.it.probe.carried.hibernate;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import javax.sql.DataSource;
import org.hibernate.engine.config.spi.ConfigurationService;
import org.hibernate.engine.jdbc.connections.spi.AbstractDataSourceBasedMultiTenantConnectionProviderImpl;
import org.hibernate.service.spi.ServiceRegistryAwareService;
import org.hibernate.service.spi.ServiceRegistryImplementor;
import org.jspecify.annotations.Nullable;

/**
 * The connections of the persistence unit, switched to a tenant's schema while Hibernate has them.
 */
public class TenantSchemas extends AbstractDataSourceBasedMultiTenantConnectionProviderImpl<String>
        implements ServiceRegistryAwareService {
    private static final long serialVersionUID = 1L;

    private transient @Nullable DataSource source;

    @Override
    public void injectServices(ServiceRegistryImplementor services) {
        Map<String, Object> unit =
                services.requireService(ConfigurationService.class).getSettings();
        source = (DataSource) unit.get("hibernate.connection.datasource");
    }

    @Override
    protected DataSource selectAnyDataSource() {
        return Objects.requireNonNull(source);
    }

    @Override
    protected DataSource selectDataSource(String tenant) {
        return selectAnyDataSource();
    }

    @Override
    public Connection getConnection(String tenant) throws SQLException {
        Connection connection = getAnyConnection();
        try {
            connection.setSchema(tenant);
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    @Override
    public void releaseConnection(String tenant, Connection connection) throws SQLException {
        try (connection) {
            connection.setSchema("PUBLIC");
        }
    }
}
