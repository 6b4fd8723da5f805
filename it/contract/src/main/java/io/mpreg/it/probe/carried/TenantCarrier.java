package io.mpreg.it.probe.carried;

import io.mpreg.api.Headers;
import io.mpreg.api.carrier.Carrier;
import io.mpreg.api.carrier.MpregCarrier;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.Set;

/** The carrier of the tenant. */
@ApplicationScoped
@MpregCarrier(value = "tenant", required = true)
public class TenantCarrier implements Carrier {
    private static final Set<String> KNOWN = Set.of("ACME", "GLOBEX");

    @Inject Tenant tenant;

    @Override
    public Optional<String> capture() {
        return tenant.id();
    }

    @Override
    public void restore(Optional<String> id) {
        tenant.set(id);
    }

    @Override
    public Optional<String> ifMissing(Headers headers) {
        return headers.get("tenant");
    }

    @Override
    public boolean accepts(String id, Optional<String> user, Set<String> roles) {
        return KNOWN.contains(id);
    }
}
