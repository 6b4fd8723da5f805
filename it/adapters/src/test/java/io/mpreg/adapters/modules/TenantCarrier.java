package io.mpreg.adapters.modules;

import io.mpreg.api.carrier.Carrier;
import io.mpreg.api.carrier.MpregCarrier;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;

/** The carrier in the web module, for a value of the EJB module. */
@ApplicationScoped
@MpregCarrier("tenant")
public class TenantCarrier implements Carrier {
    @Override
    public Optional<String> capture() {
        return Optional.ofNullable(Stock.TENANT.get());
    }

    @Override
    public void restore(Optional<String> value) {
        value.ifPresentOrElse(Stock.TENANT::set, Stock.TENANT::remove);
    }
}
