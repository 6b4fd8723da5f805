package io.mpreg.it.probe.carried;

import io.mpreg.api.carrier.Carrier;
import io.mpreg.api.carrier.MpregCarrier;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** The carrier of the tenant. */
@ApplicationScoped
@MpregCarrier(value = "tenant", required = true)
public class TenantCarrier implements Carrier {
    @Inject Tenant tenant;

    @Override
    public Optional<String> capture() {
        return tenant.id();
    }

    @Override
    public void restore(Optional<String> id) {
        tenant.set(id);
    }
}
