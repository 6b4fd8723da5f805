package io.mpreg.ledger.app;

import io.mpreg.api.cache.MpregCached;
import io.mpreg.api.carrier.Carrier;
import io.mpreg.api.carrier.MpregCarrier;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;

/** The carrier of the tenant, and the cached method that needs it. */
@ApplicationScoped
@MpregCarrier(value = "tenant", required = true)
public class TenantCarrier implements Carrier, Tenancy.Cached {

    @Override
    public Optional<String> capture() {
        return Tenancy.current().map(Tenant::name);
    }

    @Override
    public void restore(Optional<String> value) {
        Tenancy.set(value.map(Tenant::valueOf).orElse(null));
    }

    @Override
    @MpregCached(region = "ledger-tenants", key = "{carried.tenant}.{0}", ttl = "20s")
    public String tenant(int partner) {
        return capture().orElse("nobody");
    }
}
