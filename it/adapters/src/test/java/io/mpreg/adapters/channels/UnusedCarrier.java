package io.mpreg.adapters.channels;

import io.mpreg.api.carrier.Carrier;
import io.mpreg.api.carrier.MpregCarrier;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;

/** A carrier beside channels, which must work as they do without one. */
@ApplicationScoped
@MpregCarrier("tenant")
public class UnusedCarrier implements Carrier {
    @Override
    public Optional<String> capture() {
        return Optional.empty();
    }

    @Override
    public void restore(Optional<String> value) {}
}
