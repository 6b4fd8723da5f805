package io.mpreg.it.probe.carried.hibernate;

import io.mpreg.it.probe.carried.Tenant;
import jakarta.enterprise.inject.spi.CDI;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;

/** Hibernate's way to the tenant of the request. */
public class CurrentTenant implements CurrentTenantIdentifierResolver<String> {
    @Override
    public String resolveCurrentTenantIdentifier() {
        return CDI.current().select(Tenant.class).get().id().orElseThrow();
    }

    @Override
    public boolean validateExistingCurrentSessions() {
        return true;
    }
}
