package io.mpreg.it.probe.carried;

import io.mpreg.api.carrier.Carrier;
import io.mpreg.api.carrier.MpregCarrier;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import org.slf4j.MDC;

/** The carrier of a field of the log context. */
@ApplicationScoped
@MpregCarrier("request")
public class RequestIdCarrier implements Carrier {
    @Override
    public Optional<String> capture() {
        return Optional.ofNullable(MDC.get("request"));
    }

    @Override
    public void restore(Optional<String> id) {
        id.ifPresentOrElse(value -> MDC.put("request", value), () -> MDC.remove("request"));
    }
}
